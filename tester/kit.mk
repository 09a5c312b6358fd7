# Targets for people who change the kit or grade with it. The Makefile of a handout doesn't have them.

# Delays V8's optimizing compiler, which is mostly wasted on test files and costs a fifth of the CPU time. Only Node 20 has
# this option.
OPTIMIZING_LATE = $(shell node --interrupt-budget=700000 -p '"--interrupt-budget=700000"' 2>/dev/null)
# By default V8 collects garbage often and on several threads, and drops bytecode that the next suite needs again.
# The young generation needs both options, because V8 lowers its minimum size to the maximum.
COLLECTING_LATE := --min-semi-space-size=64 --max-semi-space-size=64 --initial-old-space-size=1024 --single-threaded-gc --no-flush-bytecode
# Optimizes only the hottest functions of a Go module, as the child processes for runs do.
FOR_GO := --wasm-tiering-budget=30000000
# The tests only use loopback, and loading extra certificates would add 150 ms to every process that they start.
# Some tests run make, which must not act as a sub-make of this one.
KIT = env -u NODE_EXTRA_CA_CERTS -u MAKEFLAGS -u MAKELEVEL node $(OPTIMIZING_LATE) $(COLLECTING_LATE) $(FOR_GO) \
  $(BIN)/jest/bin/jest.js --config $(CONFIG) --watchman=false $(if $(CI),--reporters default --reporters jest-junit)
CONFIG = tester/jest.config.json
TUNED = NODE_OPTIONS="$$NODE_OPTIONS --max-semi-space-size=64 --require=./tester/dev/tuned-v8.cjs"
BUILDER := node $(BIN)/ts-node/dist/bin.js --transpile-only tester/build/build.ts
# The same as `npm run build`, without npm's startup time.
BUILD := $(BUILDER) kit
TOOLS := $(BUILDER) tools.js && node .raftlab/tools.js
# $(call option,--runs,$(RUNS)) is the option with its value, or nothing if the variable is empty.
option = $(if $(2),$(1) "$(2)")
MUTANTS = $(RAFTLAB) mutants --base $(or $(BASE),1)

PARTS_HELP = printf '  %-20s%s\n' 'make test-2a' 'test a lab part, or with test-2 a whole lab'

.PHONY: demo handout site site-serve check check-judge golden mutate-judge test test-all fast-suites everyday-suites other-suites suites sources types lint format-check test-long format docs messages trust mutate tools

# In a new clone, the labs and the demo install only what they need. Every other target installs all packages.
FIRST_INSTALLED := node_modules/.raftlab-first
FIRST_GOALS := $(PARTS:%=test-%) test-mine watch-% demo replay fixed hint progress list submit-check help clean
HAS_OTHERS := $(if $(wildcard $(FIRST_INSTALLED)),,$(wildcard node_modules))

$(BUILT): $(if $(HAS_OTHERS)$(filter-out $(FIRST_GOALS),$(MAKECMDGOALS)),$(INSTALLED),$(FIRST_INSTALLED))

$(FIRST_INSTALLED): package-lock.json
	@node tester/build/install.cjs first

##@ Run a course

demo: build ## grade a sample class, and show a failure and the report
	@$(TOOLS) demo

handout: build ## write the repository for students: OUT=dir LABS=2a,2b
	@$(RAFTLAB) handout "$(OUT)" $(if $(LABS),--labs "$(LABS)")

site: build ## write the browser playground to .raftlab/site
	@npm run --silent build -- site.js && node .raftlab/site.js

site-serve: site
	@node $(BIN)/ts-node/dist/bin.js --transpile-only tester/build/serve-site.ts

##@ Change the kit

# esbuild and the type checker are Go programs, which by default collect garbage too often.
fast-suites everyday-suites other-suites suites test-long sources: export GOGC ?= 400

# The linter uses only one core, so the tests run beside it.
check: build ## check types, lint and format, and run the fast tests
	@$(MAKE) -j2 fast-suites sources

test: build ## run make check, and the main tasks end to end
	@$(MAKE) -j2 everyday-suites sources

test-all: build ## run make test and the other slow tests, as CI does
	@$(MAKE) -j2 suites sources

check-judge: CONFIG = solutions-private/tools/judge/jest.config.cjs
check-judge: build ## run the fast tests of the code that decides a grade
	@$(KIT) --maxWorkers=2

golden: build ## rewrite the trace hashes that check-judge compares
	@GOLDEN=write $(KIT) tools/judge/golden

mutate-judge: build ## list faults that the judge's tests miss: ONLY=network
	@$(TOOLS) mutate-judge $(ONLY) $(ARGS)

fast-suites: build
	@$(KIT) --maxWorkers=2 --testPathIgnorePatterns '\.(slow|long)\.test\.ts$$'

everyday-suites: CONFIG = tester/dev/suites/everyday.config.cjs
other-suites: CONFIG = tester/dev/suites/rest.config.cjs
other-suites: export JEST_JUNIT_OUTPUT_NAME = junit-other.xml
other-suites: RESULTS = other-tests
everyday-suites suites: RESULTS = kit-tests
everyday-suites other-suites suites: build
	@$(KIT) --maxWorkers=3 --testSequencer ./.raftlab/slow-first.js --json --outputFile .raftlab/$(RESULTS).json

# Some slow tests run only a sample in CI (tester/dev/sample.fixture.ts). Here they run everything. Many of these suites wait
# for timeouts, so three workers keep two cores busy.
test-long: build ## run the tests that are too slow for CI
	@WHOLE=1 $(KIT) --maxWorkers=3 --testSequencer ./.raftlab/slow-first.js --testPathIgnorePatterns /node_modules/ \
	  --testPathPatterns '\.long\.test\.ts$$' $$(grep -rlE --include='*.test.ts' 'sample.fixture|env.WHOLE' tester solutions-private)

sources: types lint format-check

types: build
	@npm run --silent types

lint: build
	@$(TUNED) npm run --silent lint

format-check: $(INSTALLED)
	@npm run --silent format:check

format: $(INSTALLED)
	@npm run --silent format

docs: build
	@GOLDEN=write $(KIT) tester/dev/docs/generated tester/build/handout/quoted-limits

messages: build
	@MESSAGES=.raftlab/messages.md $(KIT) tester/dev/docs/messages

# ONLY also accepts the campaign names of versions 0.1 and 0.2, and maps each to the closest series.
OLD_WRONG := grade% quick matrix classic% gain search vr% px%
SERIES = $(patsubst right%,correct,$(if $(filter $(OLD_WRONG),$(ONLY)),wrong,$(ONLY)))

trust: build ## measure the tests for the trust page: MINUTES=100
	@$(if $(filter oracle engines,$(ONLY)),$(TOOLS) $(ONLY),$(TOOLS) trust $(call option,--minutes,$(MINUTES)) $(call option,--only,$(SERIES)))

mutate: build ## score the diagnosis on generated mutants: IMPL=DIR
	@$(TOOLS) mutate "$(or $(IMPL),solutions-private/reference)" $(call option,--labs,$(LAB)) $(call option,--minutes,$(MINUTES)) $(ARGS)

tools: build ## list the other measurements and generators
	@$(TOOLS) $(ARGS)

# Short forms of `raftlab mutants` and of the tools. Released versions had these targets, so they stay, unlisted.

.PHONY: mutants matrix fakes variants weights seeds zoo pictures reading compare oracle diagnosis engines bench-site class systems windows fuzz bench

mutants: build
	@$(MUTANTS) --no-variants --until first --seeds $(or $(SEEDS),grade)

matrix: build
	@$(MUTANTS) --seeds $(or $(SEEDS),quick) --html .raftlab/matrix.html --json .raftlab/matrix.json

fakes variants: build
	@$(MUTANTS) --$@ --seeds $(or $(SEEDS),grade)

weights seeds zoo pictures reading: build
	@$(TOOLS) $@

compare: build
	@$(TOOLS) compare $(if $(AGAINST),"$(AGAINST)")

oracle: build
	@$(TOOLS) oracle $(call option,--runs,$(RUNS))

diagnosis: build
	@$(TOOLS) diagnosis $(call option,--sample,$(SAMPLE))

engines: build
	@$(TOOLS) engines $(call option,--runs,$(filter-out all,$(RUNS)))

bench-site: build
	@$(TOOLS) bench-site

class: build
	@$(TOOLS) class "$(OUT)"

systems windows: build
	@$(TOOLS) $@ $(if $(filter windows,$@),$(call option,--node,$(NODE_MAJOR))) $(ARGS)

fuzz: build
	@$(TOOLS) fuzz $(call option,--cases,$(CASES)) $(call option,--seed,$(SEED)) $(call option,--only,$(ONLY)) $(if $(FRESH),--fresh)

bench: build
	@$(TOOLS) $(if $(AGAINST),bench --against "$(AGAINST)" $(call option,--only,$(LAB)),waiting $(ROWS) $(call option,--old,$(OLD)) $(call option,--impl,$(IMPL)) $(call option,--go,$(GO_IMPL)) $(ARGS))

# Targets from earlier releases whose measurement was removed. Each prints the closest command and runs it.

.PHONY: trust-right trust-left trust-page trust-bases trust-classic trust-weekend shrink-bank live-bank search-bank search-gain fixed-bank

as_tool = echo 'make $@ is an old name of: npm run tools -- $(strip $(1))' >&2; $(TOOLS) $(1)
as_mutants = echo 'make $@ is an old name of: npx raftlab mutants $(1)' >&2; $(RAFTLAB) mutants $(1)
SOME = $(call option,--count,$(COUNT))

trust-right: build
	@$(call as_tool,trust --only correct $(call option,--minutes,$(MINUTES)))

trust-left: build
	@$(call as_tool,trust --status)

trust-page: build
	@$(call as_tool,trust --page)

trust-bases: build
	@$(call as_tool,margins)

trust-classic: build
	@$(call as_mutants,--no-variants --owed --classic --until first --seeds 1000)

trust-weekend: build
	@$(call as_mutants,--variants --seeds 2000)

shrink-bank: build
	@$(call as_tool,try shrink $(SOME))

live-bank: build
	@$(call as_tool,try live $(SOME))

search-bank: build
	@$(call as_tool,try explore $(SOME))

search-gain: build
	@$(call as_tool,try search $(SOME))

fixed-bank: build
	@echo 'make $@ is an old name of: WHOLE=1 npm run jest:kit -- bank/patched' >&2
	@WHOLE=1 $(KIT) bank/patched
