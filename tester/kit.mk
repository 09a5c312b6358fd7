# Targets for people who change the kit or grade with it. The Makefile of a handout doesn't have them.

RAFTLAB := node tester/build/raftlab.cjs
REFRESH := node tester/build/fresh.cjs
JEST := npm run --silent jest:kit --
TOOLS := $(REFRESH) tools.js && node .raftlab/tools.js
# $(call option,--runs,$(RUNS)) is the option with its value, or nothing if the variable is empty.
option = $(if $(2),$(1) "$(2)")

.PHONY: help-kit demo handout site site-serve check test test-all test-long check-judge golden budgets mutate-judge types lint format-check \
  format docs trust mutate bench tools

packages: $(INSTALLED)

$(INSTALLED): package-lock.json
	@node tester/build/install.cjs
	@touch $@

build: packages
	@$(REFRESH)

##@ Run a course

demo: packages ## grade a sample class, and show a failure and the report
	@$(TOOLS) demo

handout: packages ## write the repository for students: OUT=dir LABS=2a,2b
	@$(RAFTLAB) handout "$(OUT)" $(call option,--labs,$(LABS))

site: packages ## write the browser playground to .raftlab/site
	@$(REFRESH) site.js && node .raftlab/site.js

site-serve: site
	@node node_modules/ts-node/dist/bin.js --transpile-only tester/build/serve-site.ts

# The targets below are for maintainers. `help-kit` lists those whose comment starts with four number signs.
HELP_END = echo 'make help-kit lists the targets for people who change the kit.'

help-kit:
	@echo 'Change the kit (see CONTRIBUTING.md):'
	@awk -F ':.* #### ' '/^[a-z0-9-]*:.* #### / { printf $(HELP_ROW), $$1, $$2 }' $(MAKEFILE_LIST)

# By default, the type checker and the linter collect garbage too often.
check test test-all types lint: export GOGC ?= 400

check: packages #### check types, lint and format, and run the fast tests
	@npm run --silent check -- $(ARGS)

test: packages #### run make check, and the main tasks end to end
	@npm run --silent test -- $(ARGS)

test-all: packages #### run make test and the slow tests, as CI does
	@npm run --silent test -- $(ARGS) --selectProjects slow

# The long suites, and those of which CI runs only a sample. Many of them wait, so there is one more worker than cores.
test-long: export NODE_COMPILE_CACHE = $(CURDIR)/.raftlab/compile-cache
test-long: build #### run all tests that CI omits
	@node .raftlab/prepare-site.js
	@LONG_TESTS=1 $(JEST) --maxWorkers=$$(node -p 'os.availableParallelism() + 1') $(ARGS) --findRelatedTests tester/dev/sample.fixture.ts \
	  $$(find tester solutions-private -name '*.long.test.ts')

check-judge: build #### run the fast tests of the code that decides a grade
	@$(JEST) 'tester/(score|engine|laws|protocols|course|submission|run|extra-runs|go|grade)/' \
	  'solutions-private/(laws|tools/judge)/' --selectProjects fast

golden: build #### rewrite the trace hashes that check-judge compares
	@GOLDEN=write $(JEST) tools/judge/golden

budgets: build #### rewrite the budgets of turns and boots: LAB=2b
	@GOLDEN=write $(JEST) tools/budgets/

mutate-judge: packages #### list faults that the judge's tests miss: ONLY=network
	@$(TOOLS) mutate-judge $(ONLY) $(ARGS)

types lint: build
	@npm run --silent $@

format: packages #### format all files
	@npm run --silent format

format-check: packages
	@npm run --silent format:check

docs: build #### regenerate the generated pages of the manual
	@GOLDEN=write LONG_TESTS=1 $(JEST) tester/dev/docs/generated tester/build/handout/quoted-limits give-away/our-starter features/table \
	  check-off/page

trust: packages #### measure the tests for the trust page: MINUTES=100
	@$(TOOLS) trust $(call option,--minutes,$(MINUTES)) $(call option,--only,$(ONLY))

mutate: packages #### score the diagnosis on generated mutants: IMPL=DIR
	@$(TOOLS) mutate "$(or $(IMPL),solutions-private/reference)" $(call option,--labs,$(LAB)) $(call option,--minutes,$(MINUTES)) $(ARGS)

bench: packages
	@$(TOOLS) $(if $(AGAINST),bench --against "$(AGAINST)" $(call option,--only,$(LAB)),waiting $(ROWS) $(call option,--old,$(OLD)) $(call option,--impl,$(IMPL)) $(call option,--go,$(GO_IMPL)) $(ARGS))

tools: packages #### list the other measurements and generators
	@$(TOOLS) $(ARGS)
