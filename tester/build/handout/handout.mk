RAFTLAB := node tester/package/tester/build/raftlab.cjs

# Tells the tester to suggest make targets instead of npx commands.
export RAFTLAB_MAKE := 1

# Accept this variable only on the command line.
FROM :=

.PHONY: update test check

HELP_END = echo 'If your course collects git repositories, make submit-$(EXAMPLE) hands in your commit.'

$(PARTS:%=submit-%): submit-%: packages
	@$(RAFTLAB) submit-check $* --push

update: ## get new labs; in a fork or a copy, add FROM=URL once
	@node tester/package/update.cjs "$(FROM)"

test: packages ### test the lab parts in order, until one fails
	@$(RAFTLAB) test --part-by-part --variables

check: packages ### type-check starter/, and check that the grader accepts it
	@$(RAFTLAB) submit-check
	@node node_modules/typescript/bin/tsc --noEmit -p starter

# The tester is already built. Only handouts with its sources have this script.
build: packages
	@npm run --silent --if-present build

packages: $(INSTALLED)

$(INSTALLED): package-lock.json
	@node tester/package/install.cjs
	@touch $@
