# Targets for people who change the kit or grade with it. The Makefile of a handout doesn't have them.

# V8 optimizes functions that have run for a while. In a test file that is mostly wasted, and took a fifth of the CPU time. Only
# Node 20 knows this option.
OPTIMIZING_LATE = $(shell node --interrupt-budget=700000 -p '"--interrupt-budget=700000"' 2>/dev/null)
# The tests talk to this machine alone, and reading extra certificates would cost every process that they start 150 ms.
KIT = env -u NODE_EXTRA_CA_CERTS node $(OPTIMIZING_LATE) $(BIN)/jest/bin/jest.js --config tester/jest.config.json --watchman=false \
  $(if $(CI),--reporters default --reporters jest-junit)
TRUST := .raftlab/trust
BUILD := node $(BIN)/ts-node/dist/bin.js --transpile-only tester/build/build.ts
BUILD_BANK := $(BUILD) trust.js seeds.js search-bank.js shrink-bank.js fixed-bank.js live-bank.js oracle.js

.PHONY: demo systems windows check test fast-suites suites sources test-long oracle search-gain engines bench-site diagnosis shrink-bank fixed-bank live-bank class pictures reading site site-serve mutants matrix compare weights seeds fakes variants zoo fuzz docs messages trust trust-bases trust-left search-bank trust-classic trust-weekend trust-page bench format types lint format-check handout

demo: build ## grade a class of three, and show a failure and the report
	@$(BUILD) demo.js
	@node .raftlab/demo.js

# The linter has work for one core only, so the tests run beside it.
check: build ## check types, lint and format, and run the fast tests of the kit
	@$(MAKE) -j2 fast-suites sources

test: build ## do the same, and run the slow tests too, as CI does
	@$(MAKE) -j2 suites sources

fast-suites: build
	@$(KIT) --maxWorkers=2 --testPathIgnorePatterns '\.(slow|long)\.test\.ts$$'

suites: build
	@$(KIT) --maxWorkers=3 --testSequencer ./.raftlab/slow-first.js --json --outputFile .raftlab/kit-tests.json

# Some slow tests run only a sample in CI (tester/dev/sample.fixture.ts). Here they run everything.
test-long: build ## run the tests that take minutes each: the whole bank, endless loops, and all of what CI samples
	@WHOLE=1 $(KIT) --testPathIgnorePatterns /node_modules/ --testPathPatterns '\.long\.test\.ts$$' \
	  $$(grep -rl --include='*.slow.test.ts' sample.fixture tester solutions-private)

mutants: build ## run the wrong Rafts that the tests must catch, at the grade tier (BASE=1001 for other seeds)
	@$(RAFTLAB) mutants --no-variants --until first --seeds $(or $(SEEDS),grade) --base $(or $(BASE),1)

matrix: build ## show which test catches which wrong Raft, and after how many seeds, in .raftlab/matrix.html
	@$(RAFTLAB) mutants --seeds $(or $(SEEDS),quick) --base $(or $(BASE),1) --html .raftlab/matrix.html --json .raftlab/matrix.json

weights: build ## measure what only one test catches, for its points: solutions-private/evidence/credits.json (it resumes)
	@$(RAFTLAB) mutants --no-variants --owed --tier quick --weights solutions-private/evidence/credits.json

# What the quick tier catches seldom meets more seeds.
seeds: build ## measure which seeds catch wrong programs, and write how many each test has for a grade (half an hour; it resumes)
	@mkdir -p $(TRUST) && $(BUILD_BANK)
	@for protocol in raft vr px; do kills=$(TRUST)/kills-$$protocol; \
	  measure="$(RAFTLAB) mutants --protocol $$protocol --no-variants --until cell-third --weights $(TRUST)/credits-$$protocol.json"; \
	  $$measure --owed --tier quick --json $$kills.json > $$kills.txt || exit 2; \
	  seldom=$$(node .raftlab/seeds.js --seldom $$kills.json); [ -z "$$seldom" ] && continue; \
	  $$measure $$seldom --seeds 9..50 --json $$kills-seldom.json > $$kills-seldom.txt || exit 2; done
	@node .raftlab/seeds.js $(TRUST)/kills-*.json
	@node $(BIN)/prettier/bin/prettier.cjs --write --log-level warn solutions-private/evidence

# The reference alone runs with many seeds: it fails less often than any other program.
compare: build ## say which verdicts, first failing seeds and laws differ in another built checkout: AGAINST=dir (it resumes)
	@for what in "--no-variants --owed --until first --tier grade" "--variants --tier quick" "reference --variants --seeds 200"; do \
	  $(RAFTLAB) mutants $$what --against "$(AGAINST)"; [ $$? -le 1 ] || exit 2; done

fakes: build ## show the points of programs that only imitate a Raft, at the grade tier
	@$(RAFTLAB) mutants --fakes --seeds $(or $(SEEDS),grade) --base $(or $(BASE),1)

variants: build ## run the correct Rafts that must pass, at the grade tier
	@$(RAFTLAB) mutants --variants --seeds $(or $(SEEDS),grade) --base $(or $(BASE),1)

shrink-bank: build ## measure how small the failing runs of wrong Rafts become: .raftlab/trust/shrunk.json (it resumes)
	@mkdir -p $(TRUST)
	@$(RAFTLAB) mutants --no-variants --until first --tier grade --json $(TRUST)/grade-1.json > $(TRUST)/grade-1.txt; true
	@$(BUILD_BANK) && node .raftlab/shrink-bank.js $(TRUST)/grade-1.json $(TRUST)/shrunk.json

fixed-bank: build ## measure how often `raftlab fixed` is right: .raftlab/trust/fixed.json (COUNT=60; it resumes)
	@mkdir -p $(TRUST) && $(BUILD_BANK) && node .raftlab/fixed-bank.js $(TRUST)/fixed.json $(COUNT)

live-bank: build ## run wrong programs as real processes until they are caught, for a minute at most: .raftlab/trust/live.json (it resumes)
	@mkdir -p $(TRUST) && $(BUILD_BANK) && node .raftlab/live-bank.js $(TRUST)/live.json $(COUNT)

oracle: build ## compare the laws with an independent specification of Raft's safety, over RUNS=10000 runs (it resumes)
	@mkdir -p $(TRUST) && $(BUILD_BANK) && node .raftlab/oracle.js $(TRUST)/oracle.json $(RUNS)

search-gain: build ## measure how much sooner `raftlab search` finds bugs than more seeds do, in EVENTS=3000000 each (it resumes)
	@[ -f $(TRUST)/matrix.json ] || $(MAKE) trust ONLY=matrix
	@$(BUILD) search-gain.js && node .raftlab/search-gain.js $(TRUST)/gain.json $(TRUST)/matrix.json $(EVENTS)

engines: site ## compare traces under Node 20, 22 and 24, QuickJS, Chromium and Firefox (RUNS=20 for each program, or all; it resumes)
	@mkdir -p $(TRUST) && $(BUILD) engines.js && node .raftlab/engines.js $(TRUST)/engines.json $(RUNS)

bench-site: site ## measure how long people wait for the playground, and what a run costs in each engine
	@$(BUILD) bench-site.js && node .raftlab/bench-site.js

diagnosis: build ## measure the diagnosis with wrong and correct Rafts, and write docs/diagnosis.md (SAMPLE=15 for fewer; it resumes)
	@mkdir -p $(TRUST)
	@$(RAFTLAB) mutants --diagnose all --tier grade --json $(TRUST)/diagnosis.json --write-page docs/diagnosis.md
	@node $(BIN)/prettier/bin/prettier.cjs --write --log-level warn docs/diagnosis.md
	@$(RAFTLAB) mutants --diagnose --styles $(if $(SAMPLE),--sample $(SAMPLE)) --json $(TRUST)/styles.json

docs: build ## write the parts of the docs that come from the code: arrows, commands, and the handouts' limits
	@GOLDEN=write $(KIT) tester/dev/docs/generated tester/build/handout/promises

messages: build ## write every sentence that the kit can print to .raftlab/messages.md, so that you can read them through
	@MESSAGES=.raftlab/messages.md $(KIT) tester/dev/docs/messages

trust: build ## run all campaigns of docs/instructors/trust.md that this kit lacks, or ONLY=grade (most of a day; it resumes)
	@mkdir -p $(TRUST) && $(BUILD_BANK)
	@node .raftlab/trust.js run $(ONLY); code=$$?; $(MAKE) trust-page; exit $$code

trust-bases: build ## run the wrong Rafts at the grade tier on ten bases, until three runs catch each (it resumes)
	@[ -f $(TRUST)/matrix.json ] || $(MAKE) trust ONLY=matrix
	@$(BUILD) bases.js && node .raftlab/bases.js $(TRUST)

# Version 0.1 had this target, so it stays, unlisted.
.PHONY: trust-right
trust-right:
	@echo 'make trust-right is the old name of make trust ONLY=right.' >&2
	@$(MAKE) trust ONLY=right

trust-left: build ## list these campaigns, and how long they take
	@$(BUILD) trust.js && node .raftlab/trust.js left $(ONLY)

search-bank: build ## search all schedules near a quiet run for the wrong Rafts of 2A and 2B
	@mkdir -p $(TRUST) && $(BUILD_BANK) && node .raftlab/search-bank.js $(TRUST)/search.json

# A hundred seeds at a time, for the programs that passed with the seeds before. Each step takes 15 minutes or more.
trust-classic: build ## run the wrong Rafts with only the classic tests, with up to a thousand seeds each (hours; it resumes)
	@mkdir -p $(TRUST) && $(BUILD_BANK)
	@while next=$$(node .raftlab/trust.js next classic) && [ -n "$$next" ]; do \
	  set -- $$next; seeds=$$1; shift; json=$(TRUST)/classic-$${seeds%%..*}.json; rm -f $$json; \
	  $(RAFTLAB) mutants "$$@" --no-variants --owed --classic --until first --seeds $$seeds --json $$json; \
	  [ -f $$json ] && $(MAKE) trust-page || exit 2; done

# Fifty seeds at a time, which take an hour or more. It stops if a correct program fails.
trust-weekend: build ## run the correct Rafts with more and more seeds until Ctrl-C (it resumes)
	@mkdir -p $(TRUST) && $(BUILD_BANK)
	@while seeds=$$(node .raftlab/trust.js next weekend); do \
	  $(RAFTLAB) mutants --variants --seeds $$seeds --json $(TRUST)/right-from-$${seeds%%..*}.json; code=$$?; \
	  [ $$code -le 1 ] && $(MAKE) trust-page; [ $$code -eq 0 ] || exit $$code; done

trust-page: build ## write docs/instructors/trust.md from the evidence so far
	@mkdir -p $(TRUST) && $(BUILD_BANK) && node .raftlab/trust.js page
	@node $(BIN)/prettier/bin/prettier.cjs --write --log-level warn docs/instructors/trust.md solutions-private/evidence

class: build ## write a class of about 300 submissions to grade, with wrong, correct, hostile and unfinished programs: OUT=...
	@$(BUILD) classroom.js
	@node .raftlab/classroom.js "$(OUT)"

pictures: build ## draw the pictures of the handouts again, from runs of the reference
	@$(BUILD) pictures.js
	@node .raftlab/pictures.js

reading: build ## write docs/students/reading-a-failure.md and its pictures again, from runs of the bank
	@$(BUILD) reading.js
	@node .raftlab/reading.js

site: build ## write the playground, a page that tests a Raft in the browser, to .raftlab/site (EXAMPLES=dir for a lecture)
	@node $(BIN)/ts-node/dist/bin.js --transpile-only tester/build/site.ts

site-serve: site ## write the playground and show it on this machine (PORT=4174)
	@node $(BIN)/ts-node/dist/bin.js --transpile-only tester/build/serve-site.ts

zoo: build ## run the cheats and bombs in every sandbox, under every Node that `npm run nodes` installs (half an hour)
	@code=0; for node in node $(wildcard $(CURDIR)/.raftlab/nodes/node_modules/node2*/bin/node); do \
	  for sandbox in none process strict; do \
	    echo "$$($$node --version), $$sandbox"; \
	    WHOLE=1 SANDBOX=$$sandbox $$node $(BIN)/jest/bin/jest.js --config tester/jest.config.json --watchman=false \
	      --testPathIgnorePatterns /node_modules/ --testPathPatterns 'hostile/zoo\..*test' || code=1; \
	  done; done; exit $$code

systems: build ## try test, watch, replay, submit-check, handout, live and grade on this machine (ARGS="grade --copies 12")
	@$(BUILD) systems.js && node .raftlab/systems.js $(ARGS)

windows: build ## do the same with Node for Windows, under Wine (NODE_MAJOR=22)
	@$(BUILD) systems.js && bash solutions-private/tools/systems/wine.sh $(or $(NODE_MAJOR),22) .raftlab/systems.js $(ARGS)

fuzz: build ## send forged and damaged input to every boundary: CASES=100000, SEED=1, ONLY=effects, FRESH=1 (it resumes)
	@$(BUILD) fuzz.js
	@CASES="$(CASES)" ONLY="$(ONLY)" FRESH="$(FRESH)" node .raftlab/fuzz.js

bench: build ## measure how fast the simulator is, or compare it with another built checkout: AGAINST=dir (LAB=2a for one lab part)
	@$(BUILD) bench.js
	@node .raftlab/bench.js $(if $(AGAINST),--against "$(AGAINST)" $(if $(LAB),--only $(LAB)))

format: $(INSTALLED) ## format all sources
	@npm run --silent format

sources: types lint format-check

types: build
	@npm run --silent types

lint: build
	@npm run --silent lint

format-check: $(INSTALLED)
	@npm run --silent format:check

handout: build ## write the repository for students to an empty folder: OUT=...
	@$(RAFTLAB) handout "$(OUT)"
