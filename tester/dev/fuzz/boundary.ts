/**
 * Defines the fuzzer's interface to a boundary, a place where the kit reads untrusted input, and runs one case. A case
 * is a finding, that is, a bug in the kit, if it crashes the kit, prints a stack trace or a control sequence, or prints
 * different output when it is repeated.
 */
import { basename } from "node:path";
import type * as fc from "fast-check";
import { reportError } from "../../cli/ending";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { EXIT } from "../../run/outcome";
import { findControlSequences } from "../../base/text/nasty.fixture";

/** A boundary is a place where the kit reads untrusted input. */
export interface Boundary<Case = never> {
  /** Also the name of the boundary's folder in the corpus. */
  name: string;
  /** How often this boundary is chosen, relative to the others. */
  weight: number;
  /** Cases must be plain data, because the corpus stores them as JSON. */
  cases: fc.Arbitrary<Case>;
  /**
   * Processes a case as the real command would, with the same output and the same exceptions.
   *
   * @param folder an empty folder for this case only
   */
  judge(input: Case, folder: string): unknown;
}

export interface JudgedCase {
  /** Everything that the case printed. */
  output: string;
  /** Describes the bug in the kit that the case revealed, if any. */
  finding?: string;
}

/**
 * Matches a stack frame in the kit or in Node. A submission's frames don't match, because their file names have no
 * folder.
 */
const KIT_STACK =
  /an error in raftlab, not in your code|node:internal|(\.raftlab|tester|node_modules)[\\/][\w\\/.-]+\.[cm]?[jt]s:\d+/;

async function captureOutput(work: () => Promise<void>): Promise<string> {
  const outputs = [process.stdout, process.stderr];
  const writes = outputs.map((output) => output.write);
  let text = "";
  const write = (chunk: string): boolean => {
    text += chunk;
    return true;
  };
  for (const output of outputs) output.write = write as typeof output.write;
  try {
    await work();
  } finally {
    outputs.forEach((output, i) => (output.write = writes[i]));
  }
  return text;
}

function judgeOnce<Case>(boundary: Boundary<Case>, input: Case): Promise<JudgedCase> {
  return inScratchFolder(async (folder) => {
    let isFault = false;
    const printed = await captureOutput(async () => {
      try {
        await boundary.judge(input, folder);
      } catch (error) {
        // A MachineError, such as a modified file of the kit, is expected and has its own helpful message.
        isFault = reportError(error) === EXIT.testerError && (error as Error).name !== "MachineError";
      }
    });
    const output = printed.replaceAll(basename(folder), "fuzz");
    const [controlSequence] = findControlSequences(output);
    if (isFault) return { output, finding: "it exits with code 3" };
    if (KIT_STACK.test(output)) return { output, finding: "it prints a stack trace of the kit" };
    return controlSequence === undefined
      ? { output }
      : { output, finding: `${JSON.stringify(controlSequence)} is printed unescaped` };
  });
}

/** Runs a case twice. Different output counts as a finding. */
export async function judge<Case>(boundary: Boundary<Case>, input: Case): Promise<JudgedCase> {
  const first = await judgeOnce(boundary, input);
  if (first.finding !== undefined) return first;
  const second = await judgeOnce(boundary, input);
  if (second.output === first.output) return first;
  return {
    output: `${first.output}\n--- and then ---\n${second.output}`,
    finding: "its output differs between two runs",
  };
}
