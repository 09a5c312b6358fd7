/**
 * Executes single seeds of a suite's tests. It builds each run's request, and adds up the runs' coverage.
 *
 * A seed has an ordinary run and, if that passes, follow-ups: audits and walks, which are extra runs with injected
 * faults. A `Tally` tracks one test's seeds, and its "twin" asks for the ordinary runs alone, to find a failure early.
 * So a seed may be asked for twice: first by the twin, and later by the test itself, for the follow-ups
 * (order/run-order.ts).
 */
import { GivenUp } from "../../base/fault";
import { getOrInsert } from "../../base/get-or-insert";
import { findScenario } from "../../course/registry";
import { mayHaveFollowUps } from "../../course/scenario";
import { passesCheckedLaws, isOrdinaryFailure } from "../../score/run";
import { languageOf } from "../../submission/languages";
import type { FollowUpPlan, RunReply, RunRequest } from "../child/child-messages";
import { addRun, emptyCoverage, type Coverage } from "../coverage";
import type { Runnable } from "./inspector";
import type { PlannedScenario, Tally } from "../order/tally";
import { isQuick, needsOnlyCounts, type RoleJob } from "./options";

type Replies = Map<PlannedScenario, Map<number, Promise<RunReply | undefined>>>;

function hasFollowUps({ lab, name }: PlannedScenario): boolean {
  const test = findScenario(lab, name);
  return test === undefined || mayHaveFollowUps(test);
}

export class SeedRuns {
  coverage: Coverage | undefined;
  /** The twins' runs, by test and seed. A test asks for one again only to follow it up. */
  private readonly twinRuns: Replies = new Map();
  /** The follow-ups that were started before their test asked for them. */
  private readonly startedAhead: Replies = new Map();
  /** The lab parts in which a twin's run has failed. */
  private readonly failedLabs = new Set<string>();

  /** @param hasLostPoints returns whether a test of a lab part is known to lose points */
  constructor(
    private readonly runnable: Runnable,
    private readonly options: RoleJob,
    private readonly hasLostPoints: (lab: string) => boolean,
  ) {}

  /** Executes one seed. Returns undefined if the suite was canceled. */
  run(tally: Tally, seed: number): Promise<RunReply | undefined> {
    if (!tally.isTwin) return this.runInFull(tally, seed);
    const runs = getOrInsert(this.twinRuns, tally.scenario, () => new Map());
    return getOrInsert(runs, seed, () => this.runOrdinary(tally.original!, seed));
  }

  /**
   * Plays the follow-ups of a twin's passing run before its test asks for them, unless an ordinary run has failed. The
   * reply counts only if the test does ask, so no result depends on this. Never rejects.
   */
  async runAhead(tally: Tally, seed: number): Promise<void> {
    if (this.failedLabs.has(tally.scenario.lab)) return;
    const runs = getOrInsert(this.startedAhead, tally.scenario, () => new Map());
    await Promise.allSettled([getOrInsert(runs, seed, () => this.execute(tally, this.buildRequest(tally, seed)))]);
  }

  /**
   * Plays a seed without its follow-ups, and asks the child process to cache the run for them.
   *
   * @param tally the test's own tally, not its twin. It shapes the request and counts the time, since it takes over the
   *   run.
   */
  private async runOrdinary(tally: Tally, seed: number): Promise<RunReply | undefined> {
    const awaitsFollowUps = hasFollowUps(tally.scenario) || undefined;
    const request = { ...this.buildRequest(tally, seed), followUpPlan: undefined, awaitsFollowUps };
    const reply = await this.execute(tally, request);
    if (reply?.outcome.verdict === "fail" && isOrdinaryFailure(reply.outcome)) this.failedLabs.add(tally.scenario.lab);
    return reply;
  }

  /**
   * Plays a seed with its follow-ups. If the twin has played the seed, and there is nothing to follow up, returns the
   * twin's reply.
   */
  private async runInFull(tally: Tally, seed: number): Promise<RunReply | undefined> {
    const { lab, name: scenario } = tally.scenario;
    if (this.skipsFollowUps(lab)) tally.isUnaudited = true;
    const request = this.buildRequest(tally, seed);
    const twinRun = this.twinRuns.get(tally.scenario)?.get(seed);
    const twinReply = twinRun && (await twinRun);
    const followsUp = request.followUpPlan !== undefined && hasFollowUps(tally.scenario);
    const canReuseTwinReply = twinReply !== undefined && (!followsUp || !passesCheckedLaws(twinReply.outcome));
    const reply = canReuseTwinReply
      ? twinReply
      : await (this.startedAhead.get(tally.scenario)?.get(seed) ?? this.execute(tally, request));
    if (reply?.branches !== undefined)
      addRun((this.coverage ??= emptyCoverage(this.runnable.program)), `${lab}/${scenario}`, reply.branches);
    return reply;
  }

  private async execute(tally: Tally, request: RunRequest): Promise<RunReply | undefined> {
    let hasBegun = false;
    const onStart = (): void => {
      hasBegun = true;
      tally.begin();
    };
    try {
      return await this.runnable.runner.run(request, onStart);
    } catch (error) {
      if (error instanceof GivenUp) return undefined;
      throw error;
    } finally {
      if (hasBegun) tally.stop();
    }
  }

  /**
   * Whether a lab part's audits and walks can be skipped. There are two cases, both in a student's quick command. An
   * ordinary run has already failed and the screen has room for only one failure. Or a failure has been shown, and no
   * audit could change the score.
   */
  private skipsFollowUps(lab: string): boolean {
    const { options } = this;
    const isMoot = options.isOneScreen && this.failedLabs.has(lab);
    return (isMoot && isQuick(options)) || (needsOnlyCounts(options) && this.hasLostPoints(lab));
  }

  private skipsHash(scenario: string, seed: number): true | undefined {
    const { traceAlways, needsHash } = this.options;
    return (!traceAlways && needsHash?.(scenario, seed) === false) || undefined;
  }

  private followUpPlan(tally: Tally, seed: number): FollowUpPlan | undefined {
    const { edits, seeds, walksLess, takesSpares } = this.options;
    if (edits !== undefined || !tally.shouldFollowUp) return undefined;
    const isGrade = seeds.kind === "tier" && seeds.tier === "grade" && !walksLess;
    return {
      audits: takesSpares ? "all" : "until one fails",
      walks: isGrade && tally.hasLargerWalkBudget(seed) ? "grade" : "quick",
      checksWarnings: !isGrade,
      ...(tally.scenario.beyond !== undefined && { goesBeyond: true }),
    };
  }

  private needsNoTrace(tally: Tally): boolean {
    return tally.isOnlyCounted || this.options.needsOnlyScore?.() === true;
  }

  private buildRequest(tally: Tally, seed: number): RunRequest {
    const { edits, traceAlways, notesAbstractStates, notesBranches: branches } = this.options;
    const { lab, name: scenario } = tally.scenario;
    const run = {
      lab,
      scenario,
      seed,
      edits: edits ?? "",
      followUpPlan: this.followUpPlan(tally, seed),
      branches,
      skipsHash: this.skipsHash(scenario, seed),
    };
    if (this.needsNoTrace(tally)) return { ...run, trace: "never" };
    const abstractStates = (notesAbstractStates && tally.needsAbstractStates) || undefined;
    const traceMax = this.options.traceMax ?? languageOf(this.runnable.program)?.traceMax;
    return { ...run, abstractStates, ...(traceAlways ? { trace: "always" } : { trace: "unless passed", traceMax }) };
  }
}
