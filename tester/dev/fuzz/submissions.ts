/** Fuzzes the compiler with corrupted submissions, and also runs a few of them. */
import { cpSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { readTextOrEmpty } from "../../base/read-text";
import { print } from "../../cli/say";
import { stageSubmission } from "../../grade/candidate/stage";
import { kitRoot } from "../../base/kit-root";
import { shown } from "../../base/text/shown";
import { createPaint } from "../../report/terminal/paint";
import { renderProblems } from "../../report/problems";
import { compileIn } from "../../run/gate/compile-in-child";
import { runSuite } from "../../run/suite-in-children";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { LONE } from "../../run/toy.fixture";
import type { Boundary } from "./boundary";
import { anyEdits, mangle, type TextEdit } from "./mangle";
import { report } from "./play";

/** A case stores the edits but never the source, so that the corpus can't leak a correct solution. */
interface SubmissionCase {
  base: string;
  file: string;
  edits: TextEdit[];
  encoding: "utf8" | "utf16le" | "latin1";
  mark: "" | "\ufeff";
}

const cases: fc.Arbitrary<SubmissionCase> = fc.record({
  base: fc.constantFrom("starter", "tester/run/determinism/gossip", "solutions-private/reference"),
  file: fc.constantFrom("raft.ts", "raft.ts", "raft.ts", "server.ts"),
  edits: anyEdits,
  encoding: fc.constantFrom("utf8", "utf8", "utf8", "utf8", "utf8", "utf8", "utf16le", "latin1"),
  mark: fc.constantFrom("", "", "", "\ufeff"),
});

/**
 * Corrupts a submission and stages it as the grader does. Returns the staged folder, or undefined if the grader rejects
 * it.
 */
function stageCorrupted({ base, file, edits, encoding, mark }: SubmissionCase, folder: string): string | undefined {
  const source = join(kitRoot(), base);
  const submitted = join(folder, "ada");
  const impl = join(folder, "staged");
  cpSync(existsSync(source) ? source : join(kitRoot(), "starter"), submitted, { recursive: true });
  const path = join(submitted, file);
  const text = readTextOrEmpty(path);
  writeFileSync(path, Buffer.from(mark + mangle(text, edits), encoding));
  const { problem, fault } = stageSubmission("ada", submitted, impl);
  if (fault !== undefined) throw new Error(fault);
  if (problem === undefined) return impl;
  print(shown(problem));
  return undefined;
}

export const sources: Boundary<SubmissionCase> = {
  name: "sources",
  weight: 1,
  cases,
  async judge(input, folder) {
    const impl = stageCorrupted(input, folder);
    if (impl === undefined) return;
    const compiled = await compileIn({ kind: "none" }, impl, input.file === "raft.ts" ? "raft" : "kv");
    print(compiled.ok ? shown(compiled.program.hash) : renderProblems(compiled.problems, impl, createPaint(false)));
  },
};

export const submissions: Boundary<SubmissionCase> = {
  name: "submissions",
  weight: 0.05,
  cases,
  async judge(input, folder) {
    const impl = stageCorrupted(input, folder);
    if (impl === undefined) return;
    const seeds = { kind: "range", first: 1, last: 1 } as const;
    const rest = { base: 1, jobs: 1, keepGoing: false, confinement: UNCONFINED };
    report(await runSuite({ impl, scenarios: [LONE], seeds, ...rest }), folder);
  },
};
