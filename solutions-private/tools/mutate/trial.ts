/** Runs a program's tests until it is clear which failure a student would be shown. */
import { everyTestOf, findScenario, labPart } from "../../../tester/course/registry";
import type { Scenario } from "../../../tester/course/scenario";
import { seedsFor, type SeedChoice } from "../../../tester/course/tiers";
import type { RunName } from "../../../tester/course/run-name";
import { withRunReport, type ExplainedResult } from "../../../tester/explain/explain";
import { firstToFix } from "../../../tester/explain/first-to-fix";
import { QUICK_FOLLOW_UPS, type RunReply, type RunRequest } from "../../../tester/run/child/child-messages";
import { Pool } from "../../../tester/run/child/pool";
import { SpareChildren } from "../../../tester/run/child/spare-children";
import { Tally } from "../../../tester/run/order/tally";
import { UNCONFINED } from "../../../tester/run/sandbox/sandbox";
import type { Subject } from "./subject";

/**
 * The CPU time that later tests get to prove the first failure's cause. Only programs that flood the network use all of
 * it.
 */
const LOOKAHEAD_MS = 3_000;

export function runsOf(tests: readonly Scenario[], seeds: SeedChoice, base: number, followsUp: boolean): RunRequest[] {
  return tests.flatMap((test) =>
    seedsFor(seeds, base, test).map((seed) => {
      const run = { lab: test.lab, scenario: test.name, seed, edits: "" };
      return { ...run, trace: "unless passed" as const, followUpPlan: followsUp ? QUICK_FOLLOW_UPS : undefined };
    }),
  );
}

/** Executes the runs of one program. Trials can share their child processes, which then stay warm. */
export class Trial {
  /** The number of runs so far, and their total CPU time. */
  runs = 0;
  cpuMs = 0;
  private readonly failures = new Map<RunRequest, ExplainedResult | undefined>();
  private readonly pools = new Map<string, Pool>();

  constructor(
    readonly subject: Subject,
    private readonly children: SpareChildren,
    private readonly signal: AbortSignal,
  ) {}

  /** Returns the runner for a lab part. The runner kills a run that uses too much time or memory. */
  private async runner(lab: string): Promise<Pool> {
    const { role } = labPart(lab);
    const program = await this.subject.program(role);
    if (!this.pools.has(role)) this.pools.set(role, new Pool(program, 1, UNCONFINED, undefined, this.children));
    return this.pools.get(role)!;
  }

  /** @throws GivenUp after Ctrl-C */
  async run(request: RunRequest): Promise<RunReply> {
    const runner = await this.runner(request.lab);
    const stop = (): void => runner.close();
    if (this.signal.aborted) stop();
    this.signal.addEventListener("abort", stop);
    const reply = await runner.run(request).finally(() => this.signal.removeEventListener("abort", stop));
    this.runs++;
    this.cpuMs += reply.outcome.cpuMs;
    return reply;
  }

  /** Returns the token of the first of these runs that fails. */
  async firstToken(runs: readonly RunRequest[]): Promise<string | undefined> {
    for (const run of runs) {
      const { outcome } = await this.run({ ...run, trace: "never" });
      if (outcome.verdict === "fail") return outcome.token;
    }
    return undefined;
  }

  async failureOf(run: RunName | RunRequest): Promise<ExplainedResult | undefined> {
    const reply = await this.run({ ...run, trace: "unless passed" });
    if (reply.outcome.verdict !== "fail") return undefined;
    const tally = new Tally(findScenario(run.lab, run.scenario)!, { seeds: [run.seed] }, { stopsAt: "any failure" });
    return withRunReport(tally.resultOf(reply));
  }

  /** Repeats a failed run and adds the data that shows which lines were executed. */
  async inspected(result: ExplainedResult): Promise<ExplainedResult> {
    const { lab, scenario, seed, edits } = result.shown!;
    const { states } = await this.run({ lab, scenario, seed, edits, trace: "never", inspects: true });
    return { ...result, states, code: await this.subject.program(labPart(lab).role) };
  }

  /**
   * Runs the probes until one fails. Then runs that lab part's tests in order, until the kit picks a failure to report.
   *
   * @param probes a subset of `runs`, in the same order
   */
  async firstFailure(runs: readonly RunRequest[], probes = runs): Promise<ExplainedResult | undefined> {
    const { lab } = (await this.firstOf(probes)) ?? {};
    if (lab === undefined) return undefined;
    const results: ExplainedResult[] = [];
    let capMs = Infinity;
    for (const test of everyTestOf(lab)) {
      if (firstToFix(results, false) !== undefined || this.cpuMs > capMs) break;
      const failure = await this.firstOf(runs.filter((run) => run.lab === lab && run.scenario === test.name));
      if (failure !== undefined) capMs = Math.min(capMs, this.cpuMs + LOOKAHEAD_MS);
      // `firstToFix` counts the tests after the first failure, so passing tests must be in the list too.
      results.push(failure ?? withRunReport(new Tally(test, { seeds: [] }, { stopsAt: "any failure" }).result()));
    }
    return firstToFix(results);
  }

  /** Returns the first failure among these runs. No run is executed twice. */
  private async firstOf(runs: readonly RunRequest[]): Promise<ExplainedResult | undefined> {
    for (const run of runs) {
      if (!this.failures.has(run)) this.failures.set(run, await this.failureOf(run));
      if (this.failures.get(run) !== undefined) return this.failures.get(run);
    }
    return undefined;
  }
}

export function withTrial<T>(subject: Subject, signal: AbortSignal, use: (trial: Trial) => Promise<T>): Promise<T> {
  const children = new SpareChildren(UNCONFINED);
  return use(new Trial(subject, children, signal)).finally(() => children.close());
}
