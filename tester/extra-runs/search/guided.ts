/**
 * The strategy of `raftlab search`. For a given time, it plays the runs that guide.ts picks to reach rarely seen
 * behavior, and saves what it has learned for the next search.
 */
import { join } from "node:path";
import { BUILT } from "../../base/outputs";
import { Checkpoint } from "../../base/checkpoint";
import { projectRoot } from "../../base/kit-root";
import { Guide, walksOf, type Knowledge, type Reached, type GuidedTest } from "./guide";
import { kitIdentity } from "../../run/kit-identity";
import { NEVER } from "../../run/branch-log";
import { search, type Strategy } from "./search";
import { SearchBudget } from "./budget";
import { withPool, type PoolOptions } from "../../run/child/with-pool";
import { QUICK_FOLLOW_UPS, type RunReply, type RunRequest } from "../../run/child/child-messages";
import type { Thoroughness } from "../../run/thoroughness";
import { findScenario, scenariosOf } from "../../course/registry";
import { labsIn, type ListedScenario } from "../../course/choose-tests";
import type { RunName } from "../../course/run-name";
import { Randomness, type Stream } from "../../engine/sim/random";
import type { Program } from "../../engine/runtime/program";
import { traceOf } from "../../explain/parsed-trace";
import { buildAuditEdits, findBrokenRules, type Suspicion } from "./suspicions";

/**
 * The number of runs in a batch. The search learns only between batches, so its result doesn't depend on the number of
 * jobs.
 */
const BATCH = 16;

/**
 * In every group of this many runs, one is audited (replayed with extra faults), and one is diagnosed (its trace is
 * checked against the protocol's rules). Each of those costs as much as one or two more runs.
 */
const INSPECT_EVERY = 4;

export interface GuidedResult extends Thoroughness {
  failed?: RunReply | undefined;
  unknown: number;
  /** The number of branches and functions in the program, and the number that have run. */
  branches: { all: number; ran: number };
  /** The diagnosis rules that were broken in this command's passing runs, without duplicates. */
  suspicions: Suspicion[];
}

interface GuidedOptions extends PoolOptions {
  /** Distinguishes this search from other searches of the same program. */
  name: string;
  forMs: number;
  /** Ignore what an earlier search has learned. */
  isFresh: boolean;
  progress(spentMs: number): void;
}

export async function searchGuided(
  program: Program,
  chosen: readonly ListedScenario[],
  options: GuidedOptions,
): Promise<GuidedResult> {
  const file = `${program.hash.slice(0, 12)}-${options.name.replace(/\W/g, "-")}.json`;
  const savedState = new Checkpoint<Knowledge>(join(projectRoot(), BUILT, "search", file), kitIdentity().hash);
  const guided = new GuidedSearch(chosen, options.isFresh ? undefined : savedState.read());
  const { guide } = guided;
  const budget = SearchBudget.ofWallTime(options.forMs);
  const checkpoint = (): void => savedState.write(guide.knowledge);
  const progress = (): void => options.progress(budget.spent);
  await withPool(program, options, (run) =>
    search(guided.strategy(), { run, budgets: [budget], checkpoint, progress }),
  );
  const { unknown, failed, suspicions } = guided;
  const branches = { all: program.branches?.length ?? 0, ran: guide.knowledge.branches.length };
  return { ...guide.thoroughness, unknown, failed, branches, suspicions: [...suspicions.values()] };
}

/** Builds a request. An audited run doesn't record branches, because its audits' branches would be mixed in. */
function buildRequest(name: RunName, position: number): RunRequest {
  // Slot 0 gets a trace for the diagnosis, and slot 1 gets audits.
  const slot = position % INSPECT_EVERY;
  const extraOptions = slot === 1 ? ({ followUpPlan: QUICK_FOLLOW_UPS } as const) : ({ branches: true } as const);
  return { ...name, trace: slot === 0 ? "always" : "unless passed", abstractStates: true, ...extraOptions };
}

class GuidedSearch {
  readonly guide: Guide;
  readonly suspicions = new Map<string, Suspicion>();
  failed: RunReply | undefined;
  unknown = 0;
  private readonly rng: Stream;

  constructor(
    private readonly chosen: readonly ListedScenario[],
    known: Knowledge | undefined,
  ) {
    this.rng = new Randomness(known?.runs ?? 0).stream("search");
    this.guide = new Guide(groupsOf(chosen), this.rng, known);
  }

  *strategy(): Strategy {
    // Run each test once first, because a test's failure is easier to read than a walk's.
    const seed = 1 + this.guide.knowledge.runs;
    let requests = this.chosen.map(({ lab, name }, i) => buildRequest({ lab, scenario: name, seed, edits: "" }, i));
    for (;;) {
      const replies = yield requests;
      const audits = replies.flatMap((reply, i) => (reply === undefined ? [] : this.learn(requests[i], reply)));
      if (this.failed !== undefined) return;
      requests = [...audits, ...Array.from({ length: BATCH }, (_, i) => buildRequest(this.guide.next(), i))];
    }
  }

  /** Reports to the guide what a run has reached. Returns an audit for each diagnosis rule that the run broke. */
  private learn({ lab, scenario, seed, edits }: RunRequest, reply: RunReply): RunRequest[] {
    const { outcome, trace, abstractStates = [], branches: times = [], faultsAtUs = [] } = reply;
    if (outcome.verdict === "unknown") this.unknown++;
    else if (outcome.verdict !== "pass") this.failed ??= reply;
    const reachedAt = (id: Reached["id"], atUs: number): Reached => ({
      id,
      fault: faultsAtUs.filter((beganAtUs) => beganAtUs < atUs).length,
    });
    const events = outcome.verdict === "pass" && trace !== undefined ? traceOf(outcome, trace).events : undefined;
    const brokenRules = events === undefined ? [] : findBrokenRules(events);
    const name = { lab, scenario, seed, edits };
    this.guide.learn(name, {
      met: abstractStates,
      branches: times.flatMap((atUs, branch) => (atUs === NEVER ? [] : [reachedAt(branch, atUs)])),
      rules: brokenRules.map(({ rule, atUs }) => reachedAt(rule, atUs)),
    });
    for (const { rule, words, source, what } of brokenRules)
      if (!this.suspicions.has(rule)) this.suspicions.set(rule, { rule, words, source, what, token: outcome.token });
    if (!findScenario(lab, scenario)?.abilities?.isAudited) return [];
    return brokenRules.map((each) => ({
      ...name,
      edits: buildAuditEdits(each, events!, this.rng),
      trace: "unless passed",
    }));
  }
}

/** Returns the chosen tests, and the walks of each lab part whose tests were all chosen. */
function groupsOf(chosen: readonly ListedScenario[]): GuidedTest[][] {
  const labs = labsIn(chosen);
  const walks = labs.filter((lab) => scenariosOf(lab).every((test) => chosen.includes(test))).flatMap(walksOf);
  const tests = chosen.map(({ lab, name: scenario }) => ({ lab, scenario }));
  return walks.length === 0 ? [tests] : [tests, walks];
}
