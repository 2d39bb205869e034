# SPDX-License-Identifier: GPL-3.0-or-later
# Part of the Makefile: installation, and the Debian package.

.PHONY: install uninstall deb test-deb

# The scripts take both from the environment, so that any character may be in them.
PREFIX ?= /usr/local
export PREFIX DESTDIR

DEB_PACKAGE      := build-essential dpkg-dev debhelper
DEB_PACKAGE_TEST := lintian debootstrap git

# Whoever stages files in DESTDIR has a package manager for the dependencies. Whoever may
# not install packages can still have the libraries elsewhere, and can do without charts.
install: ## build, and copy program, samples and manual to DESTDIR/PREFIX (/usr/local)
	@[ -n "$$DESTDIR" ] || $(MAKE) --no-print-directory deps-build || \
	  echo "going on without these packages"
	@$(MAKE) --no-print-directory $(if $(filter -j%,$(MAKEFLAGS)),,-j$(JOBS)) all
	@configs/package/install.sh install build/release/nines

uninstall: ## remove what `make install` has put there
	@configs/package/install.sh uninstall

deb: ## the Debian package: build/nines_VERSION_ARCH.deb
	$(call need,$(DEB_BUILD) $(DEB_PACKAGE))
	@JOBS=$(JOBS) configs/package/make_deb.sh

test-deb: deb ## lintian; package and `make install` in a fresh Debian 12 (needs root)
	$(call need,$(DEB_PACKAGE_TEST))
	@$(SUDO) tests/package/fresh_debian.sh "$$(configs/package/make_deb.sh --name)"
