# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the program. `make help` lists the targets, also those of the files included
# at the end: tests, checks, installation and the package.
#
#   make                    build/nines (release)
#   make VARIANT=san ...    debug | san | tsan | cov beside it, in build/<variant>/
#
# Sources are found by wildcard: a new file needs no line here. CPPFLAGS, CFLAGS and
# LDFLAGS come after the flags below, so they win. Building and installing must work
# with what macOS has: make 3.81, bash 3.2 and BSD tools.

SHELL       := /bin/bash
.SHELLFLAGS := -o pipefail -c
VARIANT ?= release
SYSTEM  := $(shell uname -s)
ifeq ($(origin CC),default)
CC      := $(shell configs/package/compiler.sh)
endif
CLANG   := $(shell configs/package/compiler.sh --clang)
TIDY    := $(CLANG:clang-%=clang-tidy-%)
JOBS    ?= $(shell nproc 2>/dev/null || getconf _NPROCESSORS_ONLN)
B       := build/$(VARIANT)

STD     := -std=c23 -D_POSIX_C_SOURCE=200809L -D_DEFAULT_SOURCE
WARN    := -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wdouble-promotion \
           -Wstrict-prototypes -Wmissing-prototypes -Wwrite-strings -Wcast-qual \
           -Wvla -Wundef -Wformat=2 -fno-common -ffp-contract=off $(WERROR)
# Warnings are errors only with WERROR=-Werror, as in CI and `make check`: a newer compiler
# must not stop a user's build. Three warnings of clang are false alarms: on each use of NAN
# and INFINITY, which are floats, on SIM_CHECK(!"what went wrong"), and on counts in an enum.
CLANG_WARN := -Wno-double-promotion -Wno-string-conversion -Wno-enum-float-conversion
WARN    += $(if $(findstring clang,$(CC))$(filter Darwin,$(SYSTEM)),$(CLANG_WARN))
DEFS    := -I. -DHAVE_INLINE -DGSL_RANGE_CHECK_OFF
# -g1 is enough for stack traces. For a debugger, use VARIANT=debug or CFLAGS=-g.
OPT_release := -O2 -g1
# Code that runs at each event gains 5 to 15 % from -O3; the rest gains nothing.
HOT_DIRS    := sim models/infra models/kube models/workloads models/vcluster \
               models/regions
OPT_HOT_release := -O3
# Code that reads, decides, words or asserts runs briefly, so it is compiled quickly instead.
COLD_DIRS   := cli plots tests/unit tests/contract $(addprefix models/,advice analysis \
               answer audit capacity claims design drills host inputs lint readers specs variants \
               wording)
OPT_COLD_release := -Og
OPT_debug   := -O0 -g3 -DSIM_DEBUG
# With sanitizers, -Og compiles in half the time of -O1. For a few short runs, -O0 pays.
SAN_LEVEL   ?= -Og
OPT_HOT_san := -O1
OPT_san     := $(SAN_LEVEL) -g -DSIM_DEBUG -fno-omit-frame-pointer \
               -fsanitize=address,undefined -fno-sanitize-recover=undefined
OPT_tsan    := -O1 -g -DSIM_DEBUG -fsanitize=thread
OPT_cov     := -O0 -g --coverage -DSIM_DEBUG
OPT     := $(OPT_$(VARIANT))
CFLAGS_ALL  = $(STD) $(WARN) $(DEFS) $(OPT) -pthread $(OPT_HOT) $(CPPFLAGS) $(CFLAGS)
SIM_LDLIBS := -lgsl -lgslcblas -lamd -lm -pthread
LDLIBS  := -lyaml -ljansson -lutf8proc -lnettle -lcsv -lsqlite3 $(SIM_LDLIBS)
LDFLAGS_ALL := $(OPT) $(CFLAGS) $(LDFLAGS)

# Homebrew has no formula for Random123, which is only headers: deps-build clones it.
# Apple's ar has no thin archives.
ifeq ($(SYSTEM),Darwin)
BREW_PREFIX ?= $(shell brew --prefix)
RANDOM123   := build/random123
STD         += -D_DARWIN_C_SOURCE
DEFS        += -isystem $(BREW_PREFIX)/include -isystem $(RANDOM123)/include
LDFLAGS_ALL += -L$(BREW_PREFIX)/lib
else
THIN        := T
endif

# $(call find,FOLDERS,PATTERN): files of that name, in any folder below.
find        = $(sort $(shell find $(1) -name '$(2)'))

MAINS      := cli/main.c cli/make_tables.c
LIB_SRC    := $(filter-out $(MAINS),$(call find,sim models plots cli,*.c))
LIB_OBJ    := $(LIB_SRC:%.c=$(B)/%.o)
SIM_OBJ    := $(filter $(B)/sim/%,$(LIB_OBJ))
MODEL_OBJ  := $(filter $(B)/sim/% $(B)/models/%,$(LIB_OBJ))
ASSETS     := $(wildcard configs/catalog/*.yaml configs/products/*.yaml \
                         configs/applications/etcd.yaml \
                         configs/schema/* plots/*.gp cli/formats/page.*)
BUILT_IN   := $(B)/gen/assets.o $(B)/gen/tables.o
ALL_SRC    := $(LIB_SRC) $(MAINS) $(call find,tests,*.c)

.DEFAULT_GOAL := all
.PHONY: all lib help deps deps-build deps-slow deps-bench deps-check demo clean
.SECONDARY:
.DELETE_ON_ERROR:

all: build/nines ## build the program: build/nines

help: ## list the targets
	@grep -hE '^[a-z0-9_.-]+:.*## ' $(MAKEFILE_LIST) | \
	  awk -F':[^#]*## ' '{printf "  %-21s %s\n", $$1, $$2}'

# ---- dependencies -----------------------------------------------------------
DEB_BUILD := $(filter $(CLANG),$(CC)) binutils make libc6-dev libgsl-dev libyaml-dev \
             libjansson-dev librandom123-dev libsuitesparse-dev libsqlite3-dev \
             libutf8proc-dev libcsv-dev nettle-dev
DEB_RUN   := gnuplot-nox fonts-dejavu-core fonts-liberation
DEB_TEST  := libcriterion-dev bats jq python3-jsonschema python3-yaml git groff-base \
             poppler-utils patch curl
DEB_SLOW  := chromium openmpi-bin iproute2
DEB_BENCH := time valgrind
DEB_CHECK := $(CLANG) clang-format $(TIDY) $(CLANG:clang-%=libclang-rt-%-dev) \
             flake8 mypy shellcheck
DEB_ALL   := $(DEB_BUILD) $(DEB_RUN) $(DEB_TEST)
BREW_ALL  := gsl libyaml jansson suite-sparse utf8proc libcsv nettle gnuplot
SUDO      := $(shell [ "$$(id -u)" = 0 ] || echo sudo)

# $(call need,packages): installs those that are missing, and says so. A package that
# provides one will do: gnuplot-qt for gnuplot-nox. Without dpkg it only names them.
define need
	@command -v dpkg-query >/dev/null || \
	  { echo "without dpkg, install the equivalents of: $(1)"; exit 0; }; \
	have=$$(dpkg-query -W -f='$${db:Status-Status} $${Package} $${Provides}\n' | \
	  sed -n 's/^installed//p' | tr ',\n' '  '); \
	missing=""; for p in $(1); do [[ $$have = *" $$p "* ]] || missing+=" $$p"; done; \
	if [ -n "$$missing" ]; then \
	  echo "installing:$$missing"; \
	  $(SUDO) env DEBIAN_FRONTEND=noninteractive apt-get update -qq && \
	  $(SUDO) env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq \
	    --no-install-recommends $$missing >/dev/null; fi
endef

deps: ## install what building, running and the quick tests need (Debian packages)
	$(call need,$(DEB_ALL))

deps-build: ## install only what building and running need
ifeq ($(SYSTEM),Darwin)
	@for formula in $(BREW_ALL); do \
	  [ -d "$(BREW_PREFIX)/opt/$$formula" ] || brew install $$formula || exit 1; done
	@[ -d $(RANDOM123) ] || git -c advice.detachedHead=false clone -q --depth 1 -b v1.14.0 \
	  https://github.com/DEShawResearch/random123 $(RANDOM123)
else
	$(call need,$(DEB_BUILD) $(DEB_RUN))
endif

deps-slow: deps ## also install what the slow tests need
	$(call need,$(DEB_SLOW))

deps-bench: deps ## also install what the benchmarks need
	$(call need,$(DEB_BENCH))

deps-check: deps ## also install clang and the linters
	$(call need,$(DEB_CHECK))

# ---- building ---------------------------------------------------------------
build/nines: build/release/nines
	@ln -sf release/nines $@

$(B)/nines: $(B)/cli/main.o $(LIB_OBJ) $(BUILT_IN)
	@mkdir -p $(@D)
	@echo "LD $@"
	@$(CC) $(LDFLAGS_ALL) -o $@ $^ $(LDLIBS)

lib: build/libsim.a ## build the engine alone as a library; its manual is sim/sim.h

build/libsim.a: build/release/libsim.a
	@ln -sf release/libsim.a $@

$(B)/libsim.a: $(SIM_OBJ)
	@echo "AR $@"
	@rm -f $@ && $(AR) rcs $@ $^

$(foreach d,$(HOT_DIRS),$(B)/$(d)/%.o): OPT_HOT = $(OPT_HOT_$(VARIANT))
$(foreach d,$(COLD_DIRS),$(B)/$(d)/%.o): OPT_HOT = $(OPT_COLD_$(VARIANT))
# Only its static functions pass vectors, so their ABI does not matter.
$(B)/models/scheduler/load_search.o: WARN += -Wno-psabi
$(B)/%.o: %.c Makefile | $(B)/compiler-checked
	@mkdir -p $(@D)
	@echo "CC $<"
	@$(CC) $(CFLAGS_ALL) -MMD -MP -c -o $@ $<

# An old GCC would reject -std=c23 before it reached the hint in this header.
$(B)/compiler-checked:
	@mkdir -p $(@D)
	@$(CC) $(OPT) -E models/text/platform.h >/dev/null && touch $@

compile_commands.json: $(ALL_SRC) Makefile ## the flags of each file, for clangd and editors
	@jq -n --arg dir "$(CURDIR)" --arg cc "$(CC) $(STD) $(WARN) $(DEFS)" \
	  '$$ARGS.positional | map({directory: $$dir, file: ., command: "\($$cc) -c \(.)"})' \
	  --args $(ALL_SRC) > $@

# Built-in files: one array each, and their table (models/text/assets.h).
$(B)/gen/assets.c: $(ASSETS) Makefile
	@mkdir -p $(@D)
	@{ echo '#include "models/text/assets.h"'; i=0; for f in $(ASSETS); do \
	    printf 'static const unsigned char file%d[] = {\n#embed "%s" suffix(,)\n0};\n' \
	      $$((i++)) $$f; done; \
	  echo 'const struct ha_asset ha_assets[] = {'; i=0; for f in $(ASSETS); do \
	    echo "{\"$$f\", (const char *)file$$i, sizeof(file$$i) - 1},"; i=$$((i+1)); done; \
	  echo '{}};'; } > $@

# Tables of delays, made by a program that has none (models/infra/delay_tables.h).
# A table is found by its parameters, so only the code that computes tables can outdate one.
# The file `samplers` keeps its date until one of those objects has other bytes.
SAMPLERS    := $(shell grep -rlsE --include='*.c' 'ha_delay_(sum|sampled)' models) \
               $(wildcard sim/core/dist.c sim/core/hazard.c)

$(B)/gen/samplers: $(B)/gen/samplers.new
	@cmp -s $< $@ || cp $< $@

$(B)/gen/samplers.new: $(sort $(SAMPLERS:%.c=$(B)/%.o)) $(B)/cli/make_tables.o
	@mkdir -p $(@D)
	@cksum $^ > $@

$(B)/gen/make_tables: $(B)/cli/make_tables.o $(B)/gen/models.a $(B)/gen/assets.o \
                      $(B)/gen/no_tables.o
	@$(CC) $(LDFLAGS_ALL) -o $@ $^ $(LDLIBS)

$(B)/gen/models.a: $(MODEL_OBJ)
	@mkdir -p $(@D)
	@rm -f $@ && $(AR) rcs$(THIN) $@ $^

$(B)/gen/no_tables.bin:
	@mkdir -p $(@D)
	@touch $@

# The tables are equal in all variants for one processor, and a sanitized program takes
# minutes to make them.
ifneq ($(filter release arm64 macos,$(VARIANT)),)
$(B)/gen/tables.bin: $(B)/gen/samplers $(wildcard configs/catalog/*.yaml configs/designs/*.yaml) \
                     | $(B)/gen/make_tables
	@echo "GEN $@"
	@$(EMULATOR) $| $(JOBS) $(filter configs/designs/%,$^) > $@
else
$(B)/gen/tables.bin: $(MODEL_OBJ) $(B)/gen/assets.o
	@$(MAKE) --no-print-directory VARIANT=release build/release/gen/tables.bin
	@cp build/release/gen/tables.bin $@
endif

# An empty file stands for a count of no tables.
$(B)/gen/%.c: $(B)/gen/%.bin Makefile
	@printf '%s\n' 'alignas(16) static const unsigned char bytes[] = {' \
	  '#embed "$<" if_empty(0, 0, 0, 0, 0, 0, 0, 0)' '};' \
	  'const void *const ha_built_in_delay_tables = bytes;' > $@

# ccache does not know #embed, and would return an object with outdated bytes.
$(BUILT_IN) $(B)/gen/no_tables.o: %.o: %.c models/text/assets.h
	@echo "CC $<"
	@CCACHE_DISABLE=1 $(CC) $(CFLAGS_ALL) --embed-dir=. -c -o $@ $<

# ---- the main job -----------------------------------------------------------
demo: deps-build ## install what is missing, build, compare 3/5/7 replicas, leave slides and a report
	@$(MAKE) --no-print-directory -j$(JOBS) all
	@mkdir -p build/demo
	build/nines compare configs/designs/guide.yaml --replicas 3,5,7 \
	  --export json=build/demo/result.json --charts build/demo \
	  --report build/demo/report.html
	@echo "Report: build/demo/report.html"

# Building and installing work without tests/.
include configs/package/package.mk \
        $(wildcard tests/tests.mk tests/checks.mk tests/arm64/arm64.mk tests/macos/macos.mk)
-include $(ALL_SRC:%.c=$(B)/%.d)

clean: ## remove build/
	rm -rf build
