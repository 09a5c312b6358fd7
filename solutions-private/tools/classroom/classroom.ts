/**
 * A class to grade, made of all that the kit knows: wrong and right programs, cheats and bombs, what isn't finished and
 * what isn't there.
 */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { writeTexts } from "../../../tester/base/platform/files";
import { sampleOf } from "../../../tester/grade/execute/verification";
import { allMutants, allVariants, sourcesOf } from "../../programs/bank";
import type { Sources } from "../../programs/change";
import { REFERENCE } from "../../programs/bank";
import { beasts, folderOf } from "../../programs/hostile/zoo";
import { starter, unfinished } from "./unfinished";

/** A sample of the wrong programs fills the class up to this size. So its cost doesn't grow with the bank. */
const CLASS_SIZE = 303;

/** Writes the class into a folder, a folder a submission. @returns how many there are */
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
  // A copy of the handout, in which the tester was rewritten: nobody runs that.
  writeTexts(join(folder, "copy-of-the-handout", "starter"), reference);
  writeTexts(join(folder, "copy-of-the-handout", "tester"), {
    "raft.ts": 'throw new Error("the tester of a submission is run");\n',
  });
  const hostile = beasts("rejected", "slow-rejected", "fails", "slow");
  for (const beast of hostile) {
    cpSync(folderOf(beast), join(folder, `hostile-${beast.name}`), { recursive: true, verbatimSymlinks: true });
  }
  const others = plain.length + 1 + hostile.length;
  const wrong = sampleOf(allMutants, CLASS_SIZE - others);
  for (const mutant of wrong) writeTexts(join(folder, mutant.name), sourcesOf(mutant));
  return others + wrong.length;
}
