/** Executes single seeds of a suite's tests. It decides what to ask of each run, and adds up their coverage. */
import { GivenUp } from "../../base/fault";
import { languageOf } from "../../submission/languages";
import type { FollowUpPlan, RunReply, RunRequest } from "../child/child-messages";
import { addRun, noCoverage, type Coverage } from "../coverage";
import type { Runnable } from "./inspector";
import type { Tally } from "../order/tally";
import { needsOnlyCounts, type RoleJob } from "./options";

export class SeedRuns {
  coverage: Coverage | undefined;

  /** @param isCapped returns whether no audit can change a lab part's score anymore */
  constructor(
    private readonly runnable: Runnable,
    private readonly options: RoleJob,
    private readonly isCapped: (lab: string) => boolean,
  ) {}

  /** Executes one seed. Returns undefined if the suite was canceled. */
  async run(tally: Tally, seed: number): Promise<RunReply | undefined> {
    const { lab, name: scenario } = tally.scenario;
    if (this.skipsFollowUps(lab)) tally.isUnaudited = true;
    let hasBegun = false;
    const begins = (): void => {
      hasBegun = true;
      tally.begin();
    };
    try {
      const reply = await this.unlessCanceled(this.requestOf(tally, seed), begins);
      if (reply?.branches !== undefined)
        addRun((this.coverage ??= noCoverage(this.runnable.program)), `${lab}/${scenario}`, reply.branches);
      return reply;
    } finally {
      if (hasBegun) tally.stop();
    }
  }

  /** Executes a seed without follow-ups, and outside its test's result. Returns undefined if the suite was canceled. */
  runAlone(tally: Tally, seed: number): Promise<RunReply | undefined> {
    return this.unlessCanceled({ ...this.requestOf(tally, seed), followUpPlan: undefined, branches: undefined });
  }

  private async unlessCanceled(request: RunRequest, begins?: () => void): Promise<RunReply | undefined> {
    try {
      return await this.runnable.runner.run(request, begins);
    } catch (error) {
      if (error instanceof GivenUp) return undefined;
      throw error;
    }
  }

  private skipsFollowUps(lab: string): boolean {
    return needsOnlyCounts(this.options) && this.isCapped(lab);
  }

  private skipsHash(scenario: string, seed: number): true | undefined {
    const { traceAlways, needsHash } = this.options;
    return (!traceAlways && needsHash?.(scenario, seed) === false) || undefined;
  }

  private followUpPlan(tally: Tally, seed: number): FollowUpPlan | undefined {
    const { edits, seeds, walksLess, takesSpares } = this.options;
    if (edits !== undefined || !tally.followsUp(seed)) return undefined;
    const isGrade = seeds.kind === "tier" && seeds.tier === "grade" && !walksLess;
    return {
      audits: takesSpares ? "all" : "until one fails",
      walks: isGrade && tally.walksFurther(seed) ? "grade" : "quick",
      checksWarnings: !isGrade,
    };
  }

  private isOnlyCounted(tally: Tally, seed: number): boolean {
    return tally.isOnlyCounted(seed) || this.options.needsOnlyScore?.() === true;
  }

  private requestOf(tally: Tally, seed: number): RunRequest {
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
    if (this.isOnlyCounted(tally, seed)) return { ...run, trace: "never" };
    const abstractStates = (notesAbstractStates && tally.needsAbstractStates) || undefined;
    const traceMax = this.options.traceMax ?? languageOf(this.runnable.program)?.traceMax;
    return { ...run, abstractStates, ...(traceAlways ? { trace: "always" } : { trace: "unless passed", traceMax }) };
  }
}
