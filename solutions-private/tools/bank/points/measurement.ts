/** Measures the CPU time of a protocol's tests and which buggy programs they catch. */
import { join } from "node:path";
import pLimit from "p-limit";
import { Journal } from "../../../../tester/base/journal";
import { kitRoot } from "../../../../tester/base/kit-root";
import { interruptSignal } from "../../../../tester/cli/interrupt";
import { labsAbout, protocolOfLab, scenariosOf } from "../../../../tester/course/registry";
import { progressOn } from "../../../../tester/report/terminal/progress";
import { SpareChildren } from "../../../../tester/run/child/spare-children";
import { labHashes } from "../../../../tester/run/kit-identity";
import type { RunOutcome } from "../../../../tester/run/outcome";
import { UNCONFINED } from "../../../../tester/run/sandbox/sandbox";
import { bankOf } from "../../../programs/bank";
import { RESULTS } from "../../commands";
import { subjectOf } from "../../mutate/bank-programs";
import { hashOf } from "../../mutate/study";
import { Trial } from "../../mutate/trial";
import { chancesIn, type Chances } from "./catches";
import type { Evidence } from "./seed-counts";
import { wrongInBank, type WrongProgram } from "./wrong-programs";

/** The number of seeds over which a test's cost is averaged. */
const COST_SEEDS = 3;

/** A journal entry: either the costs of a lab part's tests, or the tests' probabilities of catching one program. */
interface Measured {
  key: string;
  byTest: Readonly<Record<string, number>>;
}

function testsOf(lab: string): { test: string; points: number }[] {
  return scenariosOf(lab).map(({ name, points }) => ({ test: `${lab}/${name}`, points }));
}

async function outcomeOf(trial: Trial, test: string, seed: number): Promise<RunOutcome> {
  const [lab, scenario] = test.split("/");
  return (await trial.run({ lab, scenario, seed, edits: "", trace: "never", followsUp: true })).outcome;
}

async function costsIn(lab: string, trial: Trial): Promise<Measured["byTest"]> {
  const costs: Record<string, number> = {};
  for (const { test } of testsOf(lab)) {
    const before = trial.cpuMs;
    for (let seed = 1; seed <= COST_SEEDS; seed++) await outcomeOf(trial, test, seed);
    costs[test] = Math.ceil((trial.cpuMs - before) / COST_SEEDS);
  }
  return costs;
}

/** Measures each test's chance of catching a program. The best bets go first: the tests with the most points per CPU time. */
function catchesIn(lab: string, cpuMs: Evidence["cpuMs"], trial: Trial): Promise<Chances> {
  const tests = testsOf(lab).sort((a, b) => b.points / cpuMs[b.test] - a.points / cpuMs[a.test]);
  const fails = async (test: string, seed: number): Promise<boolean> =>
    (await outcomeOf(trial, test, seed)).verdict === "fail";
  return chancesIn(
    tests.map(({ test }) => test),
    fails,
  );
}

/** A measurement that resumes from its journal. */
export class Measurement {
  private readonly children = new SpareChildren(UNCONFINED);
  private readonly signal = interruptSignal();
  private readonly journal = new Journal<Measured>(join(kitRoot(), RESULTS, "seeds.jsonl"), {
    // These hashes don't cover the table of seed counts, so writing that table keeps the journal valid.
    head: labHashes("graded"),
    keyOf: ({ key }) => key,
    read: (value) => value as Measured,
  });

  constructor(private readonly jobs: number) {}

  /** @throws GivenUp after Ctrl-C */
  async evidenceOf(protocol: string, mutants: readonly WrongProgram[]): Promise<Evidence> {
    const labs = labsAbout(protocol).filter((lab) => protocolOfLab(lab) === protocol);
    const subject = subjectOf(bankOf(protocol).variants[0]);
    const cpuMs: Record<string, number> = {};
    for (const lab of labs)
      Object.assign(cpuMs, await this.once({ name: lab, subject }, (trial) => costsIn(lab, trial)));
    const wrong = [...wrongInBank(protocol), ...mutants].filter(({ lab }) => labs.includes(lab));
    const [limit, progress] = [pLimit(this.jobs), progressOn(process.stderr, `programs of ${protocol}`)];
    let done = 0;
    const measure = async (program: WrongProgram): Promise<[string, Chances]> => {
      const chances = await this.once(program, (trial) => catchesIn(program.lab, cpuMs, trial));
      progress.update(++done, wrong.length);
      return [program.name, chances];
    };
    const programs = await Promise.all(wrong.map((each) => limit(measure, each))).finally(() => progress.clear());
    return { cpuMs, programs: Object.fromEntries(programs) };
  }

  close(): void {
    this.children.close();
  }

  private async once(
    { name, subject }: Omit<WrongProgram, "lab">,
    measure: (trial: Trial) => Promise<Measured["byTest"]>,
  ): Promise<Measured["byTest"]> {
    const key = `${subject.protocol} ${name} ${hashOf(subject.files)}`;
    if (this.journal.get(key) === undefined)
      this.journal.add({ key, byTest: await measure(new Trial(subject, this.children, this.signal)) });
    return this.journal.get(key)!.byTest;
  }
}
