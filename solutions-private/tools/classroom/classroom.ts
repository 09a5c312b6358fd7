/**
 * Builds a sample class to grade, with buggy, correct, cheating, resource-hogging, unfinished and empty submissions.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { writeTexts } from "../../../tester/base/platform/files";
import { sampleOf } from "../../../tester/grade/execute/grader";
import { allMutants, allVariants, sourcesOf, REFERENCE } from "../../programs/bank";
import type { Sources } from "../../programs/change";
import { beasts, copyBeast } from "../../programs/hostile/zoo";
import { starter, unfinished } from "./unfinished";
import { UsageError } from "../../../tester/base/usage-error";
import { EXIT } from "../../../tester/run/outcome";
import { say } from "../commands";

/**
 * The class is filled up to this size with a sample of the mutants, so that grading it doesn't get slower as the bank
 * grows.
 */
const CLASS_SIZE = 303;

/** Writes the class, with one subfolder per submission, and returns the number of submissions. */
export function writeClass(folder: string): number {
  const reference = sourcesOf(REFERENCE);
  const plain: [name: string, sources: Sources][] = [
    ...[REFERENCE, ...allVariants].map((changed): [string, Sources] => [changed.name, sourcesOf(changed)]),
    ...unfinished(reference).map(({ name, sources }): [string, Sources] => [name, sources]),
    ["starter-untouched", starter],
    ["raft-alone", { "raft.ts": reference["raft.ts"] }],
    ["nothing-in-it", {}],
  ];
  for (const [name, sources] of plain) writeTexts(join(folder, name), sources);
  // A copy of the handout with a modified tester, which the grader must not run.
  writeTexts(join(folder, "copy-of-the-handout", "starter"), reference);
  writeTexts(join(folder, "copy-of-the-handout", "tester"), {
    "raft.ts": 'throw new Error("the tester of a submission is run");\n',
  });
  const hostile = beasts("rejected", "slow-rejected", "fails", "slow");
  for (const beast of hostile) {
    copyBeast(beast, join(folder, `hostile-${beast.name}`));
  }
  const others = plain.length + 1 + hostile.length;
  const wrong = sampleOf(allMutants, CLASS_SIZE - others);
  for (const mutant of wrong) writeTexts(join(folder, mutant.name), sourcesOf(mutant));
  return others + wrong.length;
}

export function writeClassTo(folder: string): number {
  if (folder === "" || existsSync(folder))
    throw new UsageError("Specify a new folder for the class: npm run tools -- class ../class");
  say(`${writeClass(folder)} submissions in ${folder}.`);
  return EXIT.pass;
}
