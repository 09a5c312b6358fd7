/** What the fuzzer knows of a boundary of the kit, and what counts as a finding at one. */
import { basename } from "node:path";
import type fc from "fast-check";
import { explain } from "../../cli/ending";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { EXIT } from "../../run/outcome";
import { obeyed } from "../../base/text/nasty.fixture";

/** A place where the kit reads what strangers have written. */
export interface Boundary<Case = never> {
  /** The name of its folder in the corpus, too. */
  name: string;
  /** How often it is drawn, beside the others. */
  weight: number;
  /** Plain data, as the corpus keeps them as JSON. */
  cases: fc.Arbitrary<Case>;
  /**
   * Takes the way that a command takes: prints what that would print, and throws what that would throw.
   * @param folder an empty one, for this case alone
   */
  judge(input: Case, folder: string): unknown;
}

/** What one case came to. */
export interface Judged {
  /** All that was printed. */
  told: string;
  /** Why that is a fault of the kit's, in words; absent where all is well. */
  finding?: string;
}

/** A place in the kit's code or in Node's. A submission's own frames have no folder. */
const KIT_STACK = /raftlab's own|node:internal|(\.raftlab|tester|node_modules)[\\/][\w\\/.-]+\.[cm]?[jt]s:\d+/;

/** Runs `work`, and catches what it prints on both of this process's outputs. */
async function printedBy(work: () => Promise<void>): Promise<string> {
  const outputs = [process.stdout, process.stderr];
  const writes = outputs.map((output) => output.write);
  let text = "";
  const write = (chunk: string): boolean => ((text += chunk), true);
  for (const output of outputs) output.write = write as typeof output.write;
  try {
    await work();
  } finally {
    outputs.forEach((output, i) => (output.write = writes[i]));
  }
  return text;
}

function judgeOnce<Case>(boundary: Boundary<Case>, input: Case): Promise<Judged> {
  return inScratchFolder(async (folder) => {
    const { told, ...rest } = await judgeIn(folder, boundary, input);
    return { told: told.replaceAll(basename(folder), "fuzz"), ...rest };
  });
}

async function judgeIn<Case>(folder: string, boundary: Boundary<Case>, input: Case): Promise<Judged> {
  let isFault = false;
  const told = await printedBy(async () => {
    try {
      await boundary.judge(input, folder);
    } catch (error) {
      // A file of the kit's own that somebody has changed is the machine's fault, and has a sentence that says what to do.
      isFault = explain(error) === EXIT.testerError && (error as Error).name !== "MachineFault";
    }
  });
  const [unfit] = obeyed(told);
  if (isFault) return { told, finding: "it exits with code 3" };
  if (KIT_STACK.test(told)) return { told, finding: "it prints a stack trace of the kit" };
  return unfit === undefined ? { told } : { told, finding: `${JSON.stringify(unfit)} is printed unescaped` };
}

/** Judges a case twice: it must come to the same. */
export async function judge<Case>(boundary: Boundary<Case>, input: Case): Promise<Judged> {
  const first = await judgeOnce(boundary, input);
  if (first.finding !== undefined) return first;
  const second = await judgeOnce(boundary, input);
  if (second.told === first.told) return first;
  return { told: `${first.told}\n--- and then ---\n${second.told}`, finding: "its output differs between two runs" };
}
