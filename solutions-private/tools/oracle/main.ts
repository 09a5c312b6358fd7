/** Compares the laws with the specification on runs of the bank's programs, and prints the disagreements. */
import { EXIT } from "../../../tester/run/outcome";
import { sampleOf } from "../../../tester/grade/execute/grader";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { findScenario, labPart } from "../../../tester/course/registry";
import { runOnce } from "../../../tester/run/run-once";
import type { Scenario } from "../../../tester/course/scenario";
import { bankOf, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";
import { ownRunsOf } from "../bank/matrix/part";
import { thousands } from "../bank/markdown";
import { aligned } from "../bank/matrix/table";
import { resumed, writeReport } from "../bank/resumed";
import { say } from "../commands";
import { compare, SPECIFIED_LAWS } from "./comparison";
import { schedulesOf, type Schedule } from "./model";
import { staged } from "./staged";
import { sumBy } from "../../../tester/base/sum";

/** The maximum length of a model schedule. The reference runs every schedule; other Rafts run only `SCHEDULES_EACH`. */
const DEPTH = 8;
const SCHEDULES_EACH = 4;

interface Tally {
  runs: number;
  failing: number;
  /** The number of runs that break a law that the specification covers. */
  unsafe: number;
  /** A line for each run on which the laws and the specification disagree. */
  differing: string[];
}

/** One program's runs. They run in this process, because the bank's programs always terminate. */
class Judged {
  readonly tally: Tally = { runs: 0, failing: 0, unsafe: 0, differing: [] };
  private readonly programs = new Map<string, LoadedProgram>();

  constructor(private readonly changed: Changed) {}

  async run(scenario: Scenario, seed: number): Promise<void> {
    const { changed, programs, tally } = this;
    const { role } = labPart(scenario.lab);
    if (!programs.has(role)) programs.set(role, new LoadedProgram(await buildProgram(changed, role)));
    const { outcome, trace } = await runOnce(programs.get(role)!, scenario, seed, "");
    const { law, difference } = compare(outcome, trace.events);
    tally.runs++;
    if (law !== undefined) tally.failing++;
    if (law !== undefined && SPECIFIED_LAWS.has(law)) tally.unsafe++;
    if (difference !== undefined) tally.differing.push(`${changed.name} ${outcome.token}: ${difference}`);
    if (law !== undefined && "way" in changed)
      tally.differing.push(`${changed.name} ${outcome.token}: a correct program fails`);
  }

  async play(schedule: Schedule): Promise<void> {
    const scenario = staged(schedule, () => {
      if (this.changed === REFERENCE)
        this.tally.differing.push(`the reference departs from the model in ${scenario.name}`);
    });
    await this.run(scenario, 1);
  }
}

function sumOf(tallies: readonly Tally[]): Tally {
  const sum = (field: "runs" | "failing" | "unsafe"): number => sumBy(tallies, (each) => each[field]);
  const differing = tallies.flatMap((tally) => tally.differing);
  return { runs: sum("runs"), failing: sum("failing"), unsafe: sum("unsafe"), differing };
}

/** Prints the totals and writes oracle.json. Each program has two tallies: one for the tests, and one for the model. */
export function report(all: readonly Tally[][]): number {
  const [tests, model] = [0, 1].map((i) => sumOf(all.map((tallies) => tallies[i])));
  writeReport("oracle", { tests, model });
  const head = ["schedules", "runs", "fail", "by a specified law"];
  const counts = ({ runs, failing, unsafe }: Tally): string[] => [runs, failing, unsafe].map(thousands);
  const table = aligned([head, ["from the tests", ...counts(tests)], ["from the model", ...counts(model)]]);
  const differing = [...tests.differing, ...model.differing];
  say(...table, ...differing, `Judged differently: ${differing.length}.`);
  return differing.length === 0 ? EXIT.pass : EXIT.fail;
}

/** Checks `count` runs of the tests, plus the model's schedules. Resumes after an interrupt. */
export async function askOracle(count: number): Promise<number> {
  const { mutants, variants } = bankOf("raft");
  const programs = [...variants, ...mutants];
  const runsWith = (seeds: number) =>
    programs.flatMap((changed) => ownRunsOf(changed, seeds).map((run) => ({ changed, ...run })));
  const planned = sampleOf(runsWith(Math.ceil(count / runsWith(1).length)), count);
  const schedules = schedulesOf(DEPTH);
  const work = async (changed: Changed, number: number): Promise<Tally[]> => {
    const tests = new Judged(changed);
    const model = new Judged(changed);
    const own = planned.filter((run) => run.changed === changed);
    for (const { lab, scenario, seed } of own) await tests.run(findScenario(lab, scenario)!, seed);
    const played = changed === REFERENCE ? schedules : sampleOf(schedules.slice(number), SCHEDULES_EACH);
    if (own.some(({ lab }) => labPart(lab).role === "raft")) for (const schedule of played) await model.play(schedule);
    return [tests.tally, model.tally];
  };
  return report(await resumed(`oracle-${count}`, programs, work));
}
