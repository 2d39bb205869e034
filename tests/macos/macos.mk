# SPDX-License-Identifier: GPL-3.0-or-later
# Part of the Makefile: compiles and links the program for macOS on arm64, in build/macos/,
# by the Makefile's rules for a Mac. zig brings Apple's headers and the list of what
# Apple's C library exports. The program is not run, so it gets no tables of delays.

.PHONY: check-macos

ZIG        ?= $(or $(shell command -v zig),build/zig/bin/zig)
MACOS_CC    = $(ZIG) cc -target aarch64-macos
MACOS_BREW := build/macos/brew

check-macos: export ZIG_GLOBAL_CACHE_DIR := $(CURDIR)/build/macos/zig-cache
check-macos: export ZIG_LOCAL_CACHE_DIR := $(CURDIR)/build/macos/zig-cache
check-macos: ## compile and link for macOS with zig, which micromamba installs if it is missing
	$(call need,$(DEB_BUILD))
	@[ -x "$(ZIG)" ] || micromamba create -q -y -p "$(CURDIR)/build/zig" -c conda-forge zig || \
	  { echo "check-macos needs zig or micromamba on the PATH"; exit 1; }
	@CC="$(MACOS_CC)" tests/macos/stub_libraries.sh $(MACOS_BREW) $(LDLIBS)
	@$(MAKE) --no-print-directory -j$(JOBS) VARIANT=macos SYSTEM=Darwin BREW_PREFIX=$(MACOS_BREW) \
	  CC="$(MACOS_CC)" AR="$(ZIG) ar" OPT_macos="-O0 -g0 -fno-sanitize=undefined" \
	  WERROR=-Werror LDFLAGS= EMULATOR=true build/macos/nines
	@echo "macos: every file compiles, and the program links"
