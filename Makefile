# raftlab. `make` lists the main targets. Without make, use `npm run test-2a`, `npx raftlab progress` and the like.
#
#   SEED=7            run only this seed
#   SEEDS=grade       quick (default), grade, a number (50) or a range (1..1000)
#   TEST=election     run only tests whose name or title contains this
#   IMPL=dir          test this folder instead of starter
#   PROTOCOL=plain    the protocol of the submission, if it isn't Raft
#   FIRST=1           stop at the first test that fails
#   ALL=1             show all results, and continue after an endless loop
#   BEYOND=1          run only the tests that go beyond your course
#   SHRINK=0          don't look for a smaller failing run
#   VERBOSE=1         also show the servers' output for passing runs
#   GO_ENV="A=1 B=2"  environment variables for make replay; also gets VERBOSE=1
#   TOKEN=2a/x/7      the run for make replay, shrink, fixed or hint

.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory --no-builtin-rules

export SEED SEEDS TEST IMPL PROTOCOL FIRST ALL BEYOND SHRINK VERBOSE
# Other tools also set GO_ENV in the environment, so accept it only on the command line.
GO_ENV :=

IMPL_OPTION = $(if $(IMPL),--impl "$(IMPL)")
PROTOCOL_OPTION = $(if $(PROTOCOL),--protocol "$(PROTOCOL)")

# A stamp file, because npm doesn't touch node_modules if nothing in it changes.
INSTALLED := node_modules/.raftlab-installed
# The lab parts in labs/, plus their labs: 2a, 2b and 2.
PARTS := $(shell ls labs/*/lab.ts | sed -E 's|labs/(.*)/.*|\1|; p; s/([0-9])[a-z]$$|-[0-9]$$/\1/' | sort -u)

.PHONY: help help-more watch test-mine watch-mine packages build clean live progress replay shrink fixed hint list submit-check

# The lab part that students start with.
EXAMPLE := 2a
HELP_ROW := "  make %-15s%s\n"
# A last command for `help`, which the included file may set.
HELP_END :=

# `help` lists the targets whose comment starts with two number signs, and `help-more` those with three.
help:
	@echo 'Work on the labs:'
	@printf $(HELP_ROW) watch 'start here: shows your next step, and tests each save' \
	  test-$(EXAMPLE) 'test a lab part once; add TEST=name to choose tests' \
	  rehearse-$(EXAMPLE) 'try the runs of a grade ten times, on new seeds'
	@awk -F ':.* ## ' '/^##@ / { print "\n" substr($$0, 5) ":" } /^[a-z0-9-]*:.* ## / { printf $(HELP_ROW), $$1, $$2 }' $(MAKEFILE_LIST)
	@echo
	@echo 'make help-more lists the lab parts, the other targets and the variables.'
	@$(HELP_END)

help-more:
	@echo 'Lab parts:'
	@awk 'FNR == 1 { split(FILENAME, path, "/"); printf $(HELP_ROW), "test-" path[2], substr($$0, 3) }' labs/*/README.md
	@$(if $(filter 2,$(PARTS)),printf $(HELP_ROW) test-2 'all parts of Lab 2')
	@printf '\nOther targets:\n'
	@printf $(HELP_ROW) watch-$(EXAMPLE) 'run test-$(EXAMPLE) again after each change'
	@awk -F ':.* ### ' '/^[a-z0-9-]*:.* ### / { printf $(HELP_ROW), $$1, $$2 }' $(MAKEFILE_LIST)
	@printf '\nVariables:\n'
	@sed -n 's/^#   \([A-Z_]*=.*\)/  \1/p' Makefile

watch: packages
	@$(RAFTLAB) test --watch --part-by-part

# Another course may number these labs differently. In that case, raftlab prints the right target.
ANY_PARTS := $(sort $(PARTS) 3 3a 3b 3c 3d 4 4a 4b)

$(ANY_PARTS:%=test-%): test-%: packages
	@$(RAFTLAB) test $* --variables

$(ANY_PARTS:%=rehearse-%): rehearse-%: packages
	@$(RAFTLAB) rehearse $* $(IMPL_OPTION) $(PROTOCOL_OPTION)

test-mine: packages ### run your own tests in my-tests/
	@$(RAFTLAB) test mine --variables

watch-mine: packages
	@$(RAFTLAB) test mine --watch

replay: packages ## repeat the last failure, and show its full report
	@$(RAFTLAB) replay "$(TOKEN)" $(IMPL_OPTION) $(if $(VERBOSE),--verbose --env "VERBOSE=$(VERBOSE)") $(addprefix --env ,$(GO_ENV))

shrink: packages ## find a short run that fails in the same way
	@$(RAFTLAB) shrink "$(TOKEN)" $(IMPL_OPTION)

fixed: packages ## check whether a change fixed the last failure
	@$(RAFTLAB) fixed "$(TOKEN)" $(IMPL_OPTION)

hint: packages ## give one more hint about the last failure
	@$(RAFTLAB) hint "$(TOKEN)" $(IMPL_OPTION)

$(PARTS:%=watch-%): watch-%: packages
	@$(RAFTLAB) test $* --watch

progress: packages ## show your points in all labs so far
	@$(RAFTLAB) progress $(IMPL_OPTION) $(PROTOCOL_OPTION)

list: packages ### list all tests, with points and seeds
	@$(RAFTLAB) list $(IMPL_OPTION)

live: packages ### run your servers as real processes, and use them with curl
	@$(RAFTLAB) live $(IMPL_OPTION) $(PROTOCOL_OPTION)

submit-check: packages ## check that the grader will accept your files
	@$(RAFTLAB) submit-check $(IMPL_OPTION) $(PROTOCOL_OPTION)

clean: ### delete the pages and logs of failed runs
	@rm -rf .raftlab/failures

# The rest defines RAFTLAB, which starts the command, and the targets `packages` and `build`.
include tester/kit.mk
