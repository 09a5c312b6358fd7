/** Finds the marks (intended situations) that a test never reaches with a given correct design. Bugs could hide in those gaps. */
import { labNames, labPart, protocolOfLab, scenariosOf } from "../../../tester/course/registry";
import type { Scenario } from "../../../tester/course/scenario";
import { marksOfRuns, type Mark } from "../../../tester/engine/cluster/marks";
import type { Program } from "../../../tester/engine/realm/program";
import type { RunOutcome } from "../../../tester/run/outcome";
import { bankOf, sourcesOf } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Variant } from "../../programs/change";
import { nameOfTest } from "./matrix/cell";
import type { WarmChild } from "./warm-child";

/** A mark counts as never reached if seeds 1 through this number all miss it. */
const SEEDS = 3;

const isMissed = ({ reached }: Mark): boolean => reached === 0;

/** Returns the tests of a protocol's lab parts, excluding electives. */
export function testsOf(protocol: string): Scenario[] {
  return labNames()
    .filter((lab) => protocolOfLab(lab) === protocol && !labPart(lab).isElective)
    .flatMap((lab) => scenariosOf(lab));
}

export class SteeringCheck {
  private readonly reference: Variant;
  private readonly programs = new Map<string, Program>();
  private readonly marks = new Map<string, Mark[]>();

  constructor(
    protocol: string,
    private readonly child: WarmChild,
  ) {
    [this.reference] = bankOf(protocol).variants;
  }

  /** Whether to run a test on a design. Skips exempt tests, tests without marks, and code identical to the reference's. */
  async applies(design: Variant, test: Scenario): Promise<boolean> {
    if (design === this.reference) return true;
    if (design.exempt?.includes(nameOfTest(test))) return false;
    const [own, reference] = [design, this.reference].map((each) => sourcesOf(each)["raft.ts"]);
    if (labPart(test.lab).role === "raft" && own !== undefined && own === reference) return false;
    return (await this.marksOf(this.reference, test)).length > 0;
  }

  /** Returns the names of the marks that the design never reaches in a test. */
  async misses(design: Variant, test: Scenario): Promise<string[]> {
    return (await this.marksOf(design, test)).filter(isMissed).map(({ name }) => name);
  }

  /** Returns a design's marks in a test. It runs another seed only while some mark hasn't been reached. */
  private async marksOf(design: Variant, test: Scenario): Promise<Mark[]> {
    const key = `${design.name} ${nameOfTest(test)}`;
    if (!this.marks.has(key)) {
      const program = await this.programFor(design, test);
      const runs: RunOutcome[] = [];
      do runs.push(await this.run(program, test, runs.length + 1));
      while (runs.length < SEEDS && marksOfRuns(runs).some(isMissed));
      this.marks.set(key, marksOfRuns(runs));
    }
    return this.marks.get(key)!;
  }

  private async run(program: Program, { lab, name }: Scenario, seed: number): Promise<RunOutcome> {
    const ending = await this.child.run(program, { lab, scenario: name, seed, edits: "", trace: "never" });
    if (ending.kind !== "reply") throw new Error(`${lab}/${name}/${seed} has no outcome: ${JSON.stringify(ending)}`);
    return ending.reply.outcome;
  }

  private async programFor(design: Variant, { lab }: Scenario): Promise<Program> {
    const { role } = labPart(lab);
    const key = `${design.name} ${role}`;
    if (!this.programs.has(key)) this.programs.set(key, await buildProgram(design, role));
    return this.programs.get(key)!;
  }
}
