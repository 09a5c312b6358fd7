# The labs. `make` lists all targets. Without make, use commands such as `npm run test-2a` and `npx raftlab progress`.
#
#   SEED=7            run only this seed
#   SEEDS=grade       quick (default), grade, a number (50) or a range (1..1000)
#   TEST=election     run only tests whose name contains this
#   IMPL=dir          test this folder instead of starter
#   PROTOCOL=plain    the protocol of the submission, if it isn't Raft
#   FIRST=1           stop at the first test that fails
#   ALL=1             show all results, and continue after an endless loop
#   BEYOND=1          run only the tests that go beyond your course
#   SHRINK=0          don't look for a smaller failing run
#   VERBOSE=1         also show the servers' output for passing runs
#   GO_ENV="A=1 B=2"  environment for replaying Go code; also gets VERBOSE=1
#   TOKEN=2a/x/7      the run for make replay, make fixed or make hint

.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory

export SEED SEEDS TEST IMPL PROTOCOL FIRST ALL BEYOND SHRINK VERBOSE
# Other tools also set GO_ENV in the environment, so accept it only on the command line.
GO_ENV :=

RAFTLAB := node --require=./node_modules/raftlab/.raftlab/cached-start.js node_modules/raftlab/.raftlab/cli.js
IMPL_OPTION = $(if $(IMPL),--impl "$(IMPL)")
PROTOCOL_OPTION = $(if $(PROTOCOL),--protocol "$(PROTOCOL)")
INSTALLED := node_modules/.raftlab-installed
NPM_CI := npm ci --ignore-scripts --no-audit --no-fund
# The lab parts in labs/, plus their labs: 2a, 2b and 2.
PARTS := $(shell ls labs/*/README.md | sed -E 's|labs/(.*)/.*|\1|; p; s/([0-9])[a-z]$$|-[0-9]$$/\1/' | sort -u)

.PHONY: help test test-mine watch-mine check live progress replay fixed hint list submit-check clean

help: ## show this list
	@awk 'FNR == 1 { split(FILENAME, path, "/"); sub("# ", ""); print "  make test-" path[2] "\t" $$0 }' \
	  labs/*/README.md | expand -t 22
	@$(if $(filter 2,$(PARTS)),echo '  make test-2         all parts of Lab 2')
	@echo '  make watch-PART     run test-PART again after each change'
	@sed -n 's/^\([a-z0-9-]*\):.*## \(.*\)/  make \1	\2/p' $(MAKEFILE_LIST) | expand -t 22
	@echo
	@echo 'Variables:'
	@sed -n 's/^#   \([A-Z]*=.*\)/  \1/p' Makefile

# Another course may number these labs differently. In that case, raftlab prints the right target.
$(addprefix test-,$(sort $(PARTS) 3 3a 3b 3c 3d 4 4a 4b)): test-%: $(INSTALLED)
	@$(RAFTLAB) test $* --variables

$(PARTS:%=watch-%): watch-%: $(INSTALLED)
	@$(RAFTLAB) test $* --watch

test: $(INSTALLED) ## test the lab parts in order, until one fails
	@$(RAFTLAB) test --part-by-part --variables

test-mine: $(INSTALLED) ## run your own tests in my-tests/
	@$(RAFTLAB) test mine --variables

watch-mine: $(INSTALLED)
	@$(RAFTLAB) test mine --watch

replay: $(INSTALLED) ## repeat a run exactly: TOKEN=2a/x/7
	@$(RAFTLAB) replay "$(TOKEN)" $(IMPL_OPTION) $(if $(VERBOSE),--verbose --env "VERBOSE=$(VERBOSE)") $(addprefix --env ,$(GO_ENV))

fixed: $(INSTALLED) ## check whether a change fixed the last failure
	@$(RAFTLAB) fixed "$(TOKEN)" $(IMPL_OPTION)

hint: $(INSTALLED) ## give one more hint about the last failure
	@$(RAFTLAB) hint "$(TOKEN)" $(IMPL_OPTION)

progress: $(INSTALLED) ## show your points in all labs so far
	@$(RAFTLAB) progress $(IMPL_OPTION) $(PROTOCOL_OPTION)

list: $(INSTALLED) ## list all tests, with points and seeds
	@$(RAFTLAB) list $(IMPL_OPTION)

live: $(INSTALLED) ## run your servers as real processes, and use them with curl
	@$(RAFTLAB) live $(IMPL_OPTION) $(PROTOCOL_OPTION)

submit-check: $(INSTALLED) ## check that the grader will accept your files
	@$(RAFTLAB) submit-check $(IMPL_OPTION) $(PROTOCOL_OPTION)

check: $(INSTALLED) ## type-check starter/, and check that the grader accepts it
	@$(RAFTLAB) submit-check
	@node node_modules/typescript/bin/tsc --noEmit -p starter

clean: ## delete the pages and logs of failed runs
	@rm -rf .raftlab/failures

# Uses a stamp file, because npm doesn't touch node_modules if nothing in it changes. The first attempt uses npm's cache,
# which is much faster. If the cache is stale, the second attempt asks the registry.
$(INSTALLED): package-lock.json
	@echo 'Installing the packages in package-lock.json ...' >&2
	@$(NPM_CI) --prefer-offline --loglevel=silent >/dev/null || $(NPM_CI) --loglevel=error >/dev/null
	@touch $@
