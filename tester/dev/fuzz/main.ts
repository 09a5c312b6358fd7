/**
 * `npm run tools -- fuzz` runs a number of cases from a seed, on all boundaries or on one. It resumes an interrupted
 * run if the kit hasn't changed. `node fuzz.js judge SEED BOUNDARY` is the child process that runs the cases.
 */
import "../../load-course";
import { Socket } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { interruptSignal } from "../../cli/interrupt";
import { say, sayAside } from "../../cli/say";
import { Checkpoint } from "../../base/checkpoint";
import { kitRoot } from "../../base/kit-root";
import { line, shown, shownLine } from "../../base/text/shown";
import { sha256 } from "../../base/platform/sha256";
import { progressOn } from "../../report/terminal/progress";
import { builtFile } from "../../run/kit-identity";
import { EXIT } from "../../run/outcome";
import { Draws, type DrawnCase } from "./boundaries";
import { judge } from "./boundary";
import { CASES_FD, CaseProcess, type CaseAnswer } from "./case-process";
import { keep } from "./corpus";

/** The combined CPU time limit for both runs of a case. Legitimate cases take less than a second. */
const LIMIT_MS = 20_000;
/** The number of cases between checkpoints. */
const CHECKPOINT_EVERY = 100;
const OUTPUT_MAX = 2_000;

interface CaseProgress {
  done: number;
  findings: number;
  /** The hash, in hex, of all output so far. Two runs had the same output if and only if their digests are equal. */
  digest: string;
}

async function campaign(seed: number, total: number, only: string): Promise<number> {
  const file = join(kitRoot(), ".raftlab", "fuzz", `${seed}${only}.json`);
  // Hash the built files to detect a change. The usual kit hash covers only a small part of the code that the cases
  // run.
  const kit = sha256((["fuzz.js", "cli.js", "child.js", "inside.js"] as const).map((name) => builtFile(name)));
  const checkpoint = new Checkpoint<CaseProgress>(file, kit);
  const reached = (process.env.FRESH ? undefined : checkpoint.read()) ?? { done: 0, findings: 0, digest: "" };
  if (reached.done > 0) say(line`Resuming after ${reached.done} cases (FRESH=1 starts over).`);
  const draws = new Draws(seed, only);
  const judging = new CaseProcess([__filename, "judge", String(seed), only], LIMIT_MS);
  const signal = interruptSignal();
  signal.addEventListener("abort", () => judging.end());
  const progress = progressOn(process.stderr, "cases");
  while (reached.done < total) {
    const answer = await judging.judge(reached.done);
    if (signal.aborted) break;
    if (answer.finding !== undefined) {
      progress.clear();
      reached.findings++;
      tell(reached.done, draws.case(reached.done), answer);
    }
    reached.digest = sha256([reached.digest, answer.hash]);
    if (++reached.done % CHECKPOINT_EVERY === 0) checkpoint.write(reached);
    progress.update(reached.done, total);
  }
  judging.end();
  progress.clear();
  checkpoint.write(reached);
  const { done, findings, digest } = reached;
  say(
    line`${done} cases with seed ${seed}, ${findings} findings. Hash of all output: ${shownLine(digest.slice(0, 16))}`,
  );
  if (findings > 0) return EXIT.fail;
  return done < total ? EXIT.unknown : EXIT.pass;
}

function tell(number: number, drawn: DrawnCase, answer: CaseAnswer): void {
  const what = line`Case ${number}, ${shownLine(drawn.boundary.name)}: ${shown(answer.finding!)}`;
  sayAside(line`${what} (${shownLine(keep(drawn, answer))})`);
  sayAside(shown((answer.output ?? "").slice(-OUTPUT_MAX)));
}

function serveCases(draws: Draws): void {
  const parent = new Socket({ fd: CASES_FD, readable: true, writable: true });
  const hear = async (number: string): Promise<void> => {
    const { boundary, input } = draws.case(Number(number));
    const { output, finding } = await judge(boundary, input);
    const answer: CaseAnswer = { hash: sha256([output]), ...(finding !== undefined && { finding, output }) };
    parent.write(`${JSON.stringify(answer)}\n`);
  };
  createInterface(parent).on("line", (text) => void hear(text));
  parent.on("close", () => process.exit());
}

const [, , task, seed, boundary] = process.argv;
if (task === "judge") serveCases(new Draws(Number(seed), boundary));
else {
  const { SEED, CASES, ONLY = "" } = process.env;
  void campaign(Number(SEED || 1), Number(CASES || 100_000), ONLY).then((code) => process.exit(code));
}
