/** The strategy of `raftlab search`: it follows a guide for a given time, and keeps what it has learned for the next time. */
import { join } from "node:path";
import { BUILT } from "../base/outputs";
import { Guide, walksOf, type Knowledge, type Reached, type Story } from "./guide";
import { projectRoot } from "../base/kit-root";
import { kitIdentity } from "../run/kit-identity";
import { NEVER } from "../run/branch-log";
import type { RunReply, RunRequest } from "../run/child/child-messages";
import { Budget } from "../run/search/budget";
import { search, type Strategy } from "../run/search/search";
import { labPart, scenariosOf } from "../course/registry";
import type { Thoroughness } from "../run/thoroughness";
import type { RunName } from "../course/run-name";
import { Randomness, type Stream } from "../engine/sim/random";
import type { Scenario } from "../course/choose-tests";
import type { Program } from "../engine/realm/program";
import { Checkpoint } from "../base/checkpoint";
import { traceOf } from "../explain/parsed-trace";
import { auditAt, breachesIn, type Suspicion } from "./suspicions";
import { withPool, type PoolOptions } from "../run/child/with-pool";

/** Runs that are drawn at a time. The search learns only between batches, so the number of jobs doesn't change it. */
const BATCH = 16;

/** Of so many runs, one is audited and one is read by the detectors. Each costs about as much as another run or two. */
const LOOKED_AT_IN = 4;

export interface GuidedResult extends Thoroughness {
  failed?: RunReply | undefined;
  unknown: number;
  /** How many branches and functions the program has, and how many of them have run. */
  branches: { all: number; ran: number };
  /** The rules that passing runs of this command broke, each once. */
  suspicions: Suspicion[];
}

interface GuidedOptions extends PoolOptions {
  /** Tells this search from others of the same program. */
  name: string;
  forMs: number;
  /** Ignore what an earlier search has learned. */
  isFresh: boolean;
  progress(spentMs: number): void;
}

export async function searchGuided(
  program: Program,
  chosen: readonly Scenario[],
  options: GuidedOptions,
): Promise<GuidedResult> {
  const file = `${program.hash.slice(0, 12)}-${options.name.replace(/\W/g, "-")}.json`;
  const kept = new Checkpoint<Knowledge>(join(projectRoot(), BUILT, "search", file), kitIdentity().hash);
  const guided = new Guided(chosen, options.isFresh ? undefined : kept.read());
  const { guide } = guided;
  const budget = Budget.ofWallTime(options.forMs);
  const checkpoint = (): void => kept.write(guide.knowledge);
  const progress = (): void => options.progress(budget.spent);
  await withPool(program, options, (run) =>
    search(guided.strategy(), { run, budgets: [budget], checkpoint, progress }),
  );
  const { unknown, failed, suspicions } = guided;
  const branches = { all: program.branches?.length ?? 0, ran: guide.knowledge.branches.length };
  return { ...guide.thoroughness, unknown, failed, branches, suspicions: [...suspicions.values()] };
}

/** An audited run isn't asked for its branches: those of its audits would be among them. */
function requestOf(name: RunName, position: number): RunRequest {
  const turn = position % LOOKED_AT_IN;
  const more = turn === 1 ? ({ followsUp: true } as const) : ({ branches: true } as const);
  return { ...name, trace: turn === 0 ? "always" : "unless passed", situations: true, ...more };
}

class Guided {
  readonly guide: Guide;
  readonly suspicions = new Map<string, Suspicion>();
  failed: RunReply | undefined;
  unknown = 0;
  private readonly dice: Stream;

  constructor(
    private readonly chosen: readonly Scenario[],
    known: Knowledge | undefined,
  ) {
    this.dice = new Randomness(known?.runs ?? 0).stream("search");
    this.guide = new Guide(groupsOf(chosen), this.dice, known);
  }

  *strategy(): Strategy {
    // Each test runs once first: its failure is easier to read than a walk's.
    const seed = 1 + this.guide.knowledge.runs;
    let requests = this.chosen.map(({ lab, name }, i) => requestOf({ lab, scenario: name, seed, edits: "" }, i));
    for (;;) {
      const replies = yield requests;
      const audits = replies.flatMap((reply, i) => (reply === undefined ? [] : this.learn(requests[i], reply)));
      if (this.failed !== undefined) return;
      requests = [...audits, ...Array.from({ length: BATCH }, (_, i) => requestOf(this.guide.next(), i))];
    }
  }

  /** Tells the guide what a run has met. @returns an audit for each rule that the run broke */
  private learn({ lab, scenario, seed, edits }: RunRequest, reply: RunReply): RunRequest[] {
    const { outcome, trace, situations = [], branches: times = [], faultsAtUs = [] } = reply;
    if (outcome.verdict === "unknown") this.unknown++;
    else if (outcome.verdict !== "pass") this.failed ??= reply;
    const at = (id: Reached["id"], atUs: number): Reached => ({
      id,
      fault: faultsAtUs.filter((beganAtUs) => beganAtUs < atUs).length,
    });
    const events = outcome.verdict === "pass" && trace !== undefined ? traceOf(outcome, trace).events : undefined;
    const breaches = events === undefined ? [] : breachesIn(events);
    const name = { lab, scenario, seed, edits };
    this.guide.learn(name, situations, {
      branches: times.flatMap((atUs, branch) => (atUs === NEVER ? [] : [at(branch, atUs)])),
      rules: breaches.map(({ rule, atUs }) => at(rule, atUs)),
    });
    for (const { rule, words, source, what } of breaches)
      if (!this.suspicions.has(rule)) this.suspicions.set(rule, { rule, words, source, what, token: outcome.token });
    if (!labPart(lab).isAudited) return [];
    return breaches.map((each) => ({ ...name, edits: auditAt(each, events!, this.dice), trace: "unless passed" }));
  }
}

/** The tests, and the walks of lab parts that were chosen as a whole. */
function groupsOf(chosen: readonly Scenario[]): Story[][] {
  const labs = [...new Set(chosen.map(({ lab }) => lab))];
  const walks = labs.filter((lab) => scenariosOf(lab).every((test) => chosen.includes(test))).flatMap(walksOf);
  const tests = chosen.map(({ lab, name: scenario }) => ({ lab, scenario }));
  return walks.length === 0 ? [tests] : [tests, walks];
}
