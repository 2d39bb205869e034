# SPDX-License-Identifier: GPL-3.0-or-later
# One Makefile, not recursive. `make help` lists the targets.
#
#   make                    build/nines (release)
#   make VARIANT=san ...    debug | san | tsan | cov beside it, in build/<variant>/
#
# Sources are found by wildcard: a new file needs no line here.

SHELL       := /bin/bash
.SHELLFLAGS := -o pipefail -c
VARIANT ?= release
CC      ?= gcc
ifeq ($(origin CC),default)
CC      := gcc
endif
PREFIX  ?= /usr/local
B       := build/$(VARIANT)

STD     := -std=c17 -D_POSIX_C_SOURCE=200809L -D_DEFAULT_SOURCE
WARN    := -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wdouble-promotion \
           -Wstrict-prototypes -Wmissing-prototypes -Wwrite-strings -Wcast-qual \
           -Wvla -Wundef -Wformat=2 -fno-common -ffp-contract=off $(WERROR)
# Warnings are errors only with WERROR=-Werror, as in CI and `make check`: a newer compiler
# must not stop a user's build. Two warnings of clang are false alarms: on each use of NAN
# and INFINITY, which are floats, and on SIM_CHECK(!"what went wrong").
CLANG_WARN := -Wno-double-promotion -Wno-string-conversion
WARN    += $(if $(findstring clang,$(CC)),$(CLANG_WARN))
DEFS    := -I. -DHAVE_INLINE -DGSL_RANGE_CHECK_OFF
OPT_release := -O2 -g
# Code that runs at each event gains 5 to 15 % from -O3; the rest gains nothing.
HOT_DIRS    := sim models/infra models/kube models/workloads models/vcluster
OPT_HOT_release := -O3
OPT_debug   := -O0 -g3 -DSIM_DEBUG
OPT_san     := -O1 -g -DSIM_DEBUG -fno-omit-frame-pointer \
               -fsanitize=address,undefined -fno-sanitize-recover=undefined
OPT_tsan    := -O1 -g -DSIM_DEBUG -fsanitize=thread
OPT_cov     := -O0 -g --coverage -DSIM_DEBUG
OPT     := $(OPT_$(VARIANT))
CFLAGS_ALL := $(STD) $(WARN) $(DEFS) $(OPT) -pthread $(CFLAGS)
SIM_LDLIBS := -lgsl -lgslcblas -lamd -lm -pthread
LDLIBS  := -lyaml -ljansson -lutf8proc -lsqlite3 $(SIM_LDLIBS)
LDFLAGS_ALL := $(OPT) $(LDFLAGS)

# $(call find,FOLDERS,PATTERN): files of that name, in any folder below.
find        = $(sort $(shell find $(1) -name '$(2)'))

MAINS      := cli/main.c cli/make_tables.c
LIB_SRC    := $(filter-out $(MAINS),$(call find,sim models plots cli,*.c))
LIB_OBJ    := $(LIB_SRC:%.c=$(B)/%.o)
SIM_OBJ    := $(filter $(B)/sim/%,$(LIB_OBJ))
ASSETS     := $(wildcard configs/catalog/*.yaml configs/schema/* plots/*.gp \
                         cli/formats/page.*)
BUILT_IN   := $(B)/gen/assets.o $(B)/gen/tables.o
ALL_SRC    := $(LIB_SRC) $(MAINS) $(call find,tests,*.c)
HEADERS    := $(call find,sim models plots cli tests,*.h)
DEF_FILES  := $(call find,sim models plots cli,*.def)

.DEFAULT_GOAL := all
.PHONY: all lib help deps deps-check demo test check soak soak-advice validation references settings \
        bench fuzz mutation long-tests layers shape outputs \
        format format-check tidy tidy-files shellcheck cppcheck test-unit test-rows test-cli \
        test-library test-san test-tsan install clean check-new check-changed check-clang \
        sanitize
.SECONDARY:
.DELETE_ON_ERROR:

all: build/nines ## build the program: build/nines

help: ## list the targets
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/:[^#]*## /\t/' | \
	  awk -F'\t' '{printf "  %-14s %s\n", $$1, $$2}'

# ---- dependencies -----------------------------------------------------------
DEB_BUILD := gcc make libc6-dev libgsl-dev libyaml-dev libjansson-dev librandom123-dev \
             libsuitesparse-dev libsqlite3-dev libutf8proc-dev
DEB_RUN   := gnuplot-nox fonts-dejavu-core
DEB_TEST  := libcriterion-dev bats jq python3-jsonschema python3-yaml shellcheck git \
             groff-base chromium poppler-utils
DEB_CHECK := clang clang-format clang-tidy cppcheck libclang-rt-14-dev flake8 mypy
DEB_ALL   := $(DEB_BUILD) $(DEB_RUN) $(DEB_TEST)
SUDO      := $(shell [ "$$(id -u)" = 0 ] || echo sudo)

# $(call need,packages): installs those that are missing, and says so.
define need
	@missing=""; for p in $(1); do \
	  dpkg-query -W -f='$${Status}' $$p 2>/dev/null | grep -q 'ok installed' || \
	  missing="$$missing $$p"; done; \
	if [ -n "$$missing" ]; then \
	  echo "installing:$$missing"; \
	  $(SUDO) env DEBIAN_FRONTEND=noninteractive apt-get update -qq && \
	  $(SUDO) env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq \
	    --no-install-recommends $$missing >/dev/null; fi
endef

deps: ## install what building, running and testing need (Debian packages)
	$(call need,$(DEB_ALL))

deps-check: deps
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

$(foreach d,$(HOT_DIRS),$(B)/$(d)/%.o): CFLAGS_ALL += $(OPT_HOT_$(VARIANT))
$(B)/%.o: %.c Makefile
	@mkdir -p $(@D)
	@echo "CC $<"
	@$(CC) $(CFLAGS_ALL) -MMD -MP -c -o $@ $<

# Built-in files: one .incbin each and a table of (name, start, end).
$(B)/gen/assets.S: $(ASSETS) Makefile
	@mkdir -p $(@D)
	@{ echo '.section .rodata'; i=0; for f in $(ASSETS); do \
	    printf '.L_n%d: .asciz "%s"\n.balign 16\n.L_s%d: .incbin "%s"\n.L_e%d: .byte 0\n' \
	      $$i $$f $$i $$f $$i; i=$$((i+1)); done; \
	  echo '.section .data.rel.ro,"aw"'; echo '.balign 16'; \
	  echo '.globl ha_raw_assets'; \
	  echo 'ha_raw_assets:'; i=0; for f in $(ASSETS); do \
	    printf '.quad .L_n%d, .L_s%d, .L_e%d\n' $$i $$i $$i; i=$$((i+1)); done; \
	  echo '.quad 0, 0, 0'; echo '.section .note.GNU-stack,"",@progbits'; } > $@

# Tables of delays, made by a program that has none (models/infra/delay_tables.h).
$(B)/gen/make_tables: $(B)/cli/make_tables.o $(LIB_OBJ) $(B)/gen/assets.o $(B)/gen/no_tables.o
	@$(CC) $(LDFLAGS_ALL) -o $@ $^ $(LDLIBS)

$(B)/gen/no_tables.bin:
	@mkdir -p $(@D)
	@head -c 8 /dev/zero > $@

# The tables are equal in all variants, and a sanitized program takes minutes to make them.
ifeq ($(VARIANT),release)
$(B)/gen/tables.bin: $(B)/gen/make_tables $(wildcard configs/designs/*.yaml)
	@echo "GEN $@"
	@$^ > $@
else
$(B)/gen/tables.bin: $(LIB_OBJ) $(B)/gen/assets.o
	@$(MAKE) --no-print-directory VARIANT=release build/release/gen/tables.bin
	@cp build/release/gen/tables.bin $@
endif

$(B)/gen/%.S: $(B)/gen/%.bin
	@printf '%s\n' '.section .rodata' '.balign 16' '.globl ha_raw_delay_tables' \
	  'ha_raw_delay_tables: .incbin "$<"' '.section .note.GNU-stack,"",@progbits' > $@

$(B)/gen/%.o: $(B)/gen/%.S
	@echo "AS $<"
	@$(CC) -c -o $@ $<

# ---- tests ------------------------------------------------------------------
# One Criterion program per folder; each test runs in a process of its own.
TEST_DIRS := unit contract oracle
TEST_BINS := $(TEST_DIRS:%=$(B)/test-%)

define test_program
$(B)/test-$(1): $$(patsubst %.c,$(B)/%.o,$$(call find,$(2) tests/support,*.c)) \
                $$(LIB_OBJ) $(BUILT_IN)
	@echo "LD $$@"
	@$$(CC) $$(LDFLAGS_ALL) -o $$@ $$^ $$(LDLIBS) -lcriterion
endef
$(foreach d,$(TEST_DIRS),$(eval $(call test_program,$(d),tests/$(d))))
# The unit tests of all code that reads users' files, for `make sanitize`.
READER_TESTS := $(wildcard $(addprefix tests/unit/,text readers design objects inputs))
$(eval $(call test_program,readers,$(READER_TESTS)))

test: deps ## quick tests: units, contracts, oracles, command line
	@$(MAKE) --no-print-directory -j$(JOBS) all $(TEST_BINS)
	@$(MAKE) --no-print-directory test-unit
	@$(MAKE) --no-print-directory test-rows
	@$(MAKE) --no-print-directory test-library
	@$(MAKE) --no-print-directory test-cli

JOBS ?= $(shell nproc)

test-unit: $(TEST_BINS)
	@set -e; for t in $(TEST_BINS); do echo "== $$t"; ./$$t -j$(JOBS); done

# A failure mode, a service and a store are added by one row each.
test-rows: build/release/nines
	@tests/contract/one_row.sh

# A program that uses the engine as others would: its header, libsim.a, nothing else.
$(B)/two_of_three: tests/library/two_of_three.c $(B)/libsim.a
	@echo "LD $@"
	@$(CC) $(STD) -Wall -I. $(LDFLAGS_ALL) -o $@ $^ $(SIM_LDLIBS)

test-library: $(B)/two_of_three
	@tests/library/check.sh $<

test-cli: $(B)/nines
	@NINES="$(CURDIR)/$(B)/nines" JOBS=$(JOBS) tests/cli/all.sh

# The long statistical test. Shorter: make soak SOAK_SEEDS=100 SOAK_PARTS=designs
SOAK_SEEDS ?= 1000
SOAK_PARTS ?= exact traps small drills designs idle inputs plans published
SOAK = failed=0; for part in $(SOAK_PARTS); do $(B)/soak $$part $(SOAK_SEEDS) || failed=1; done; \
       echo; [ $$failed = 0 ] && echo 'Every row passes.' || { echo '**Some rows fail.**'; false; }

$(B)/soak: $(patsubst %.c,$(B)/%.o,$(wildcard tests/soak/*.c)) \
           $(addprefix $(B)/tests/support/,problem.o idle_cases.o drill_timing.o samples.o \
                                    plan_cases.o published_rows.o) \
           $(LIB_OBJ) $(BUILT_IN)
	@echo "LD $@"
	@$(CC) $(LDFLAGS_ALL) -o $@ $^ $(LDLIBS) -lcriterion

# What takes too long to be run for each change must at least be built.
long-tests: $(B)/soak $(B)/bench

soak: $(B)/soak ## long statistical tests: coverage over 1,000 seeds (3 CPU hours)
	@$(SOAK)

soak-advice: build/nines ## follow the advice for 100 random designs and hosts (5 CPU minutes)
	@tests/cli/followed_advice.py build/nines 1 100

validation: $(B)/soak ## the same, written to docs/validation.md
	@{ $(SOAK); } > $(B)/validation.md; held=$$?; \
	  cp $(B)/validation.md docs/validation.md; exit $$held

references: $(B)/soak ## the plain runs that the soak compares with; after a change of the model
	@$(B)/soak references > $(B)/designs.tsv && cp $(B)/designs.tsv tests/data/plain/

settings: build/nines ## measure what each setting changes, for docs/settings.md (10 min)
	@tests/bench/settings.py > $(B)/settings.md && cp $(B)/settings.md docs/settings.md

# ---- checks -----------------------------------------------------------------
check: export WERROR := -Werror
check: export TIDY_NODES := 225000
check: deps-check ## everything before a release: style, analysers, sanitizers, fuzzing
	@$(MAKE) --no-print-directory -j$(JOBS) all test-unit
	@$(MAKE) --no-print-directory layers shape format-check shellcheck
	@$(MAKE) --no-print-directory long-tests mutation
	@$(MAKE) --no-print-directory check-new check-clang tidy cppcheck sanitize
	@$(MAKE) --no-print-directory -j$(JOBS) test-san
	@$(MAKE) --no-print-directory -j$(JOBS) test-tsan
	@$(MAKE) --no-print-directory fuzz FUZZ_S=60

CODE_DIRS   = .ci $(filter-out build/,$(wildcard */))
# Steps that the analyser takes in one function. `make check` takes clang's own limit.
TIDY_NODES ?= 20000
TIDY_DEPTH  = -Xclang -analyzer-config -Xclang max-nodes=$(TIDY_NODES)
CHECK_FILES = TIDY_FLAGS='$(STD) $(DEFS) $(TIDY_DEPTH)' JOBS=$(JOBS) tests/style/check_files.sh

check-new: ## format and linters over all files that tests/style/exempt.txt does not name
	@$(CHECK_FILES) $$(find $(CODE_DIRS) -type f)

check-changed: ## the same over FILES="...", else over what differs from SINCE (origin/main)
	@set -e; files="$(FILES)"; [ -n "$$files" ] || \
	  files=$$(git diff --name-only --merge-base $(or $(SINCE),origin/main) && \
	           git ls-files --others --exclude-standard); $(CHECK_FILES) $$files

check-clang: ## clang compiles the program without a warning
	@printf '%s\n' $(LIB_SRC) $(MAINS) | xargs -P $(JOBS) -n 20 clang -fsyntax-only \
	  $(STD) $(WARN) $(CLANG_WARN) -Werror $(DEFS) && echo "clang: clean"

sanitize: ## address and undefined sanitizers on the samples and on every reader
	@$(MAKE) --no-print-directory -j$(JOBS) VARIANT=san build/san/nines build/san/test-readers
	@build/san/test-readers -j$(JOBS)
	@JOBS=$(JOBS) tests/style/sanitize.sh build/san/nines

outputs: build/nines ## hashes of what some 130 commands print: equal before and after a move
	@tests/style/outputs.sh

layers: build/nines ## direction of includes, prefixes of names
	@tests/style/layers.sh build/release

shape: ## length of lines, functions and files
	@tests/style/shape.sh

format: ## rewrite sources in house style
	@clang-format -i $(FORMAT_FILES)

format-check:
	@clang-format --dry-run -Werror $(FORMAT_FILES) && echo "format: clean"

FORMAT_FILES = $(call find,sim models plots cli tests,*.[ch])

# One stamp per source file, later than its object file: so a file is analysed again when
# it or a header that it includes has changed. SINCE=main takes only the files changed
# since that commit. Headers are left to check-new, which knows the exempt ones.
TIDY_SRC    := $(LIB_SRC) cli/main.c
ifneq ($(SINCE),)
TIDY_SRC    := $(filter $(TIDY_SRC),$(shell git diff --name-only $(SINCE)))
endif
TIDY_STAMPS := $(patsubst %.c,build/tidy/%.ok,$(TIDY_SRC))

tidy: ## clang-tidy over changed files, in parallel; SINCE=COMMIT narrows it
	@$(MAKE) --no-print-directory -j$(JOBS) tidy-files
	@echo "tidy: clean"

tidy-files: $(TIDY_STAMPS)

build/tidy/%.ok: %.c build/release/%.o .clang-tidy
	@mkdir -p $(@D)
	@clang-tidy --quiet --header-filter='^$$' $< -- $(STD) $(DEFS) 2>/dev/null && touch $@

SHELL_FILES = .ci/run $(foreach e,sh bash bats,$(call find,$(CODE_DIRS),*.$(e)))

shellcheck: ## shellcheck over scripts and command-line tests
	@shellcheck $(SHELL_FILES) && echo "shellcheck: clean"

cppcheck:
	@cppcheck --quiet --std=c11 --enable=warning,performance,portability \
	  --inline-suppr --suppressions-list=tests/style/cppcheck.txt --error-exitcode=1 \
	  -I. sim models plots cli && echo "cppcheck: clean"

# All tests again under address and undefined sanitizers, the command line included.
test-san:
	@$(MAKE) --no-print-directory VARIANT=san test-unit test-cli

# The thread sanitizer cannot run Criterion, so it watches the program itself.
test-tsan:
	@$(MAKE) --no-print-directory VARIANT=tsan build/tsan/nines
	@NINES=build/tsan/nines tests/cli/threads.sh

# ---- fuzzing ----------------------------------------------------------------
FUZZ_S    ?= 60
FUZZERS   := $(patsubst tests/fuzz/%.c,build/fuzz/%,$(wildcard tests/fuzz/fuzz_*.c))
FUZZ_CC   := $(filter ccache,$(CC)) clang
FUZZ_OPT  := -O1 -g -DSIM_DEBUG -fsanitize=fuzzer,address,undefined \
             -fno-sanitize-recover=undefined

# Inputs of findings are kept in build/fuzz/found.
fuzz: $(FUZZERS) ## fuzz each reader, the model and the whole program, FUZZ_S seconds each
	@$(MAKE) --no-print-directory VARIANT=san build/san/nines
	@mkdir -p build/fuzz/found; failed=0; for f in $(FUZZERS); do n=$$(basename $$f); \
	  mkdir -p build/fuzz/corpus/$$n; seeds=tests/fuzz/corpus/$${n#fuzz_}; \
	  [ -d $$seeds ] || seeds=tests/fuzz/corpus/design; echo "== $$n, $(FUZZ_S) s"; \
	  $$f -max_total_time=$(FUZZ_S) -timeout=10 -rss_limit_mb=4096 -verbosity=0 \
	    -artifact_prefix=build/fuzz/found/ -print_final_stats=1 \
	    build/fuzz/corpus/$$n $$seeds tests/data/readers 2>&1 | \
	    sed -n -E '/ERROR|SUMMARY|Test unit|number_of_executed_units/p' || failed=1; \
	done; echo "== whole program, $(FUZZ_S) s"; \
	tests/fuzz/mutate_program.py build/san/nines --seconds $(FUZZ_S) --seed $$RANDOM || \
	  failed=1; exit $$failed

FUZZ_OBJ := $(LIB_SRC:%.c=build/fuzz/obj/%.o)

build/fuzz/obj/%.o: %.c $(HEADERS) $(DEF_FILES)
	@mkdir -p $(@D)
	@$(FUZZ_CC) $(STD) $(DEFS) $(subst =fuzzer,=fuzzer-no-link,$(FUZZ_OPT)) -c -o $@ $<

build/fuzz/%: tests/fuzz/%.c tests/fuzz/merged_design.c $(FUZZ_OBJ) $(subst $(B),build/release,$(BUILT_IN))
	@echo "FUZZ $@"
	@$(FUZZ_CC) $(STD) $(DEFS) $(FUZZ_OPT) -o $@ $^ $(LDLIBS)

$(B)/all.a: $(LIB_OBJ) $(BUILT_IN)
	@rm -f $@ && ar rcs $@ $^

mutation: deps $(TEST_BINS) $(B)/all.a ## break placement in 73 ways; the tests must notice each
	@JOBS=$(JOBS) CC="$(CC)" tests/mutation/run.sh $(B)

# ---- the main job -----------------------------------------------------------
demo: ## install what is missing, build, compare 3/5/7 replicas, leave a report and charts
	$(call need,$(DEB_BUILD) $(DEB_RUN))
	@$(MAKE) --no-print-directory -j$(JOBS) all
	@mkdir -p build/demo
	build/nines compare -f configs/designs/guide.yaml \
	  --replicas 3,5,7 --slo 99.99 --fail-on never \
	  --export json=build/demo/result.json --charts build/demo \
	  --report build/demo/report.html
	@ls build/demo

install: build/nines ## copy the program, its manual and configurations below PREFIX
	install -D -m 755 build/release/nines $(DESTDIR)$(PREFIX)/bin/nines
	@mkdir -p build/share
	@build/nines help --man > build/share/nines.1
	@for s in bash zsh fish; do build/nines completion $$s > build/share/$$s; done
	install -D -m 644 build/share/nines.1 $(DESTDIR)$(PREFIX)/share/man/man1/nines.1
	install -D -m 644 build/share/bash \
	  $(DESTDIR)$(PREFIX)/share/bash-completion/completions/nines
	install -D -m 644 build/share/zsh \
	  $(DESTDIR)$(PREFIX)/share/zsh/site-functions/_nines
	install -D -m 644 build/share/fish \
	  $(DESTDIR)$(PREFIX)/share/fish/vendor_completions.d/nines.fish
	@for f in $(wildcard configs/designs/* configs/hosts/* configs/catalog/* \
              configs/incidents/*); do \
	  install -D -m 644 $$f $(DESTDIR)$(PREFIX)/share/nines/$${f#configs/}; done

# ---- bench ------------------------------------------------------------------
$(B)/bench: $(patsubst %.c,$(B)/%.o,$(wildcard tests/bench/*.c) tests/support/kofn.c \
              tests/support/problem.c) \
            $(LIB_OBJ) $(BUILT_IN)
	@echo "LD $@"
	@$(CC) $(LDFLAGS_ALL) -o $@ $^ $(LDLIBS)

bench: $(B)/bench build/nines ## speed of the engine and of answers, as ratios
	@./$<
	@tests/bench/answers.sh
	@tests/bench/advice.sh
	@tests/bench/dumps.sh
	@tests/bench/capacity.sh

-include $(ALL_SRC:%.c=$(B)/%.d)

clean: ## remove build/
	rm -rf build
