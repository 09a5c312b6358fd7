/**
 * `npm run tools -- fuzz` runs a number of cases from a seed, on all boundaries or on one. It resumes an interrupted
 * run if the kit hasn't changed. `node fuzz.js judge SEED BOUNDARY` is the child process that runs the cases.
 */
import "../../load-course";
import { Socket } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { interruptSignal } from "../../cli/interrupt";
import { say, sayToStderr } from "../../cli/say";
import { Checkpoint } from "../../base/checkpoint";
import { kitRoot } from "../../base/kit-root";
import { line, shown, shownLine } from "../../base/text/shown";
import { sha256 } from "../../base/platform/sha256";
import { createProgress } from "../../report/terminal/progress";
import { readBuiltFile } from "../../run/kit-identity";
import { EXIT } from "../../run/outcome";
import { caseGenerator, type CaseGenerator, type GeneratedCase } from "./boundaries";
import { judge } from "./boundary";
import { CASES_FD, CaseProcess, type CaseAnswer } from "./case-process";
import { saveToCorpus } from "./corpus";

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

async function runCampaign(seed: number, total: number, only: string): Promise<number> {
  const file = join(kitRoot(), ".raftlab", "fuzz", `${seed}${only}.json`);
  // Hash the built files to detect a change. The usual kit hash covers only a small part of the code that the cases
  // run.
  const kit = sha256((["fuzz.js", "cli.js", "child.js", "inside.js"] as const).map((name) => readBuiltFile(name)));
  const checkpoint = new Checkpoint<CaseProgress>(file, kit);
  const state = (process.env.FRESH ? undefined : checkpoint.read()) ?? { done: 0, findings: 0, digest: "" };
  if (state.done > 0) say(line`Resuming after ${state.done} cases (FRESH=1 starts over).`);
  const generate = caseGenerator(seed, only);
  const caseProcess = new CaseProcess([__filename, "judge", String(seed), only], LIMIT_MS);
  const signal = interruptSignal();
  signal.addEventListener("abort", () => caseProcess.end());
  const progress = createProgress(process.stderr, "cases");
  while (state.done < total) {
    const answer = await caseProcess.judge(state.done);
    if (signal.aborted) break;
    if (answer.finding !== undefined) {
      progress.clear();
      state.findings++;
      reportFinding(state.done, generate(state.done), answer);
    }
    state.digest = sha256([state.digest, answer.hash]);
    if (++state.done % CHECKPOINT_EVERY === 0) checkpoint.write(state);
    progress.update(state.done, total);
  }
  caseProcess.end();
  progress.clear();
  checkpoint.write(state);
  const { done, findings, digest } = state;
  say(
    line`${done} cases with seed ${seed}, ${findings} findings. Hash of all output: ${shownLine(digest.slice(0, 16))}`,
  );
  if (findings > 0) return EXIT.fail;
  return done < total ? EXIT.unknown : EXIT.pass;
}

function reportFinding(number: number, drawn: GeneratedCase, answer: CaseAnswer): void {
  const what = line`Case ${number}, ${shownLine(drawn.boundary.name)}: ${shown(answer.finding!)}`;
  sayToStderr(line`${what} (${shownLine(saveToCorpus(drawn, answer))})`);
  sayToStderr(shown((answer.output ?? "").slice(-OUTPUT_MAX)));
}

function serveCases(generate: CaseGenerator): void {
  const parent = new Socket({ fd: CASES_FD, readable: true, writable: true });
  const handleCase = async (number: string): Promise<void> => {
    const { boundary, input } = generate(Number(number));
    const { output, finding } = await judge(boundary, input);
    const answer: CaseAnswer = { hash: sha256([output]), ...(finding !== undefined && { finding, output }) };
    parent.write(`${JSON.stringify(answer)}\n`);
  };
  createInterface(parent).on("line", (text) => void handleCase(text));
  parent.on("close", () => process.exit());
}

const [, , task, seed, boundary] = process.argv;
if (task === "judge") serveCases(caseGenerator(Number(seed), boundary));
else {
  const { SEED, CASES, ONLY = "" } = process.env;
  void runCampaign(Number(SEED || 1), Number(CASES || 100_000), ONLY).then((code) => process.exit(code));
}
