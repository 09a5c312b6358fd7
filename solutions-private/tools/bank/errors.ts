/**
 * Looks for internal errors of the kit by running each buggy program through all its tests, and diagnosing each
 * failure. The other tools stop at a program's first failure, so they miss errors in later tests.
 */
import { labPart, labsAbout, scenariosOf } from "../../../tester/course/registry";
import type { Scenario } from "../../../tester/course/scenario";
import { tokenOf } from "../../../tester/course/token";
import { diagnose } from "../../../tester/explain/explainers";
import { Trace } from "../../../tester/engine/trace/trace";
import { QUICK_FOLLOW_UPS } from "../../../tester/run/child/child-messages";
import type { ChildEnding } from "../../../tester/run/child/child-runner";
import { EXIT } from "../../../tester/run/outcome";
import { COMPLETION_MARK } from "../../../tester/run/scenario-error";
import { bankOf } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Mutant } from "../../programs/change";
import { say } from "../commands";
import { shuffled } from "../trust/order";
import { frozenKit } from "./frozen-kit";
import { WarmChild } from "./warm-child";

/** Returns the tests of a mutant's lab part and of all other parts that load the same files. */
export function testsOf({ lab, protocol = "raft" }: Mutant): Scenario[] {
  const isAlike = (other: string): boolean => labPart(other).role === labPart(lab).role;
  return labsAbout(protocol).filter(isAlike).flatMap(scenariosOf);
}

/** Returns a line for each test that causes an internal error or whose scenario ends early. */
export async function errorsWith(
  mutant: Mutant,
  child: WarmChild,
  { seed, plain = false }: Pick<ErrorsOptions, "seed" | "plain">,
  tests = testsOf(mutant),
): Promise<string[]> {
  const program = await buildProgram(mutant, labPart(mutant.lab).role);
  const found: string[] = [];
  const followUpPlan = plain ? undefined : QUICK_FOLLOW_UPS;
  for (const { lab, name } of tests) {
    const run = { lab, scenario: name, seed, edits: "" };
    const error = errorIn(await child.run(program, { ...run, trace: "unless passed", followUpPlan }));
    if (error !== undefined)
      found.push(`${mutant.name} in ${tokenOf({ ...run, protocol: program.protocol })}: ${error}`);
  }
  return found;
}

function errorIn(ending: ChildEnding): string | undefined {
  if (ending.kind === "fault") return ending.text.split("\n")[0];
  if (ending.kind === "died" || ending.kind === "killed") return `the child process died: ${ending.how}`;
  if (ending.kind !== "reply") return undefined;
  const { outcome, trace } = ending.reply;
  if (outcome.marks?.some(({ name }) => name === COMPLETION_MARK)) return "the scenario ended early";
  if (outcome.verdict !== "fail" || outcome.violation === undefined || trace === undefined) return undefined;
  try {
    diagnose(Trace.parse(trace).events, outcome.violation);
    return undefined;
  } catch (error) {
    return `the diagnosis throws ${String(error)}`;
  }
}

export interface ErrorsOptions {
  protocol: string;
  seed: number;
  /** Skips the audits and the search that follow a passing run. */
  plain?: boolean;
  /** The number of programs to run; all by default. The same programs are sampled each time. */
  sample?: number;
  /** The number of programs to skip, in order to continue after an earlier sample. */
  skip?: number;
}

export async function findErrors(options: ErrorsOptions): Promise<number> {
  const { protocol, sample = Infinity, skip = 0 } = options;
  const mutants = shuffled(bankOf(protocol).mutants, ({ name }) => name).slice(skip, skip + sample);
  const child = new WarmChild(frozenKit());
  let errors = 0;
  try {
    for (const mutant of mutants) {
      const found = await errorsWith(mutant, child, options);
      errors += found.length;
      say(...(found.length > 0 ? found : [`${mutant.name}: no error`]));
    }
  } finally {
    child.stop();
  }
  const runs = mutants.reduce((sum, mutant) => sum + testsOf(mutant).length, 0);
  say(`Programs: ${mutants.length}. Tests run: ${runs}. Internal errors: ${errors}.`);
  return errors > 0 ? EXIT.fail : EXIT.pass;
}
