# The targets of earlier releases, each with the command that replaces it. The help doesn't list them.

MUTANTS = npx raftlab mutants --base $(or $(BASE),1)
TOOL = npm run tools --

old.mutants         = $(MUTANTS) --no-variants --until first --seeds $(or $(SEEDS),grade)
old.matrix          = $(MUTANTS) --seeds $(or $(SEEDS),quick) --html .raftlab/matrix.html --json .raftlab/matrix.json
old.fakes           = $(MUTANTS) --fakes --seeds $(or $(SEEDS),grade)
old.variants        = $(MUTANTS) --variants --seeds $(or $(SEEDS),grade)
old.trust-classic   = npx raftlab mutants --no-variants --owed --classic --until first --seeds 1000
old.trust-weekend   = npx raftlab mutants --variants --seeds 2000
old.diagnosis       = npx raftlab mutants --diagnose $(call option,--sample,$(SAMPLE))
old.trust-right     = $(TOOL) trust --only correct $(call option,--minutes,$(MINUTES))
old.trust-left      = $(TOOL) trust --status
old.trust-page      = $(TOOL) trust --page
old.trust-bases     = $(TOOL) margins
old.shrink-bank     = $(TOOL) try shrink $(call option,--count,$(COUNT))
old.live-bank       = $(TOOL) try live $(call option,--count,$(COUNT))
old.search-bank     = $(TOOL) try explore $(call option,--count,$(COUNT))
old.search-gain     = $(TOOL) try search $(call option,--count,$(COUNT))
old.weights         = $(TOOL) weights
old.seeds           = $(TOOL) seeds
old.zoo             = $(TOOL) zoo
old.pictures        = $(TOOL) reading
old.reading         = $(TOOL) reading
old.compare         = $(TOOL) compare $(if $(AGAINST),"$(AGAINST)")
old.oracle          = $(TOOL) oracle $(call option,--runs,$(RUNS))
old.engines         = $(TOOL) engines $(call option,--runs,$(filter-out all,$(RUNS)))
old.bench-site      = $(TOOL) bench-site
old.class           = $(TOOL) class "$(OUT)"
old.systems         = $(TOOL) systems $(ARGS)
old.windows         = $(TOOL) windows $(call option,--node,$(NODE_MAJOR)) $(ARGS)
old.fuzz            = $(TOOL) fuzz $(call option,--cases,$(CASES)) $(call option,--seed,$(SEED)) $(call option,--only,$(ONLY)) $(if $(FRESH),--fresh)
old.fixed-bank      = LONG_TESTS=1 $(JEST) bank/patched
old.fast-suites     = $(JEST) --selectProjects fast
old.other-suites    = $(JEST) --selectProjects slow
old.everyday-suites = make test
old.suites          = make test-all
old.sources         = make types lint format-check

OLD_TARGETS := $(patsubst old.%,%,$(filter old.%,$(.VARIABLES)))

.PHONY: $(OLD_TARGETS)

# Prints the command, and then runs it without the detour through npm.
$(OLD_TARGETS): export REPLACEMENT = $(strip $(old.$@))
$(OLD_TARGETS): build
	@printf 'make %s is an old name of: %s\n' $@ "$$REPLACEMENT" >&2
	@$(subst npx raftlab,$(RAFTLAB),$(subst $(TOOL),$(TOOLS),$(old.$@)))
