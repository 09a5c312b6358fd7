/** The buggy programs used to choose seed counts: those in the bank, and generated mutants that failed in `mutate`. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { kitRoot } from "../../../../tester/base/kit-root";
import { UsageError } from "../../../../tester/base/usage-error";
import { protocolOfLab } from "../../../../tester/course/registry";
import { parseToken } from "../../../../tester/course/token";
import { bankOf } from "../../../programs/bank";
import { RESULTS } from "../../commands";
import { subjectOf } from "../../mutate/bank-programs";
import type { Entry } from "../../mutate/study";
import { Subject } from "../../mutate/subject";
import { isOwed } from "../matrix/matrix";

export interface WrongProgram {
  name: string;
  /** The lab part that should catch the program. */
  lab: string;
  subject: Subject;
}

/** A mutant that fails within this many runs is too easy to affect the seed counts. */
const EASY_RUNS = 4;

export function wrongInBank(protocol: string): WrongProgram[] {
  const owed = bankOf(protocol).mutants.filter(isOwed);
  return owed.map((mutant) => ({ name: mutant.name, lab: mutant.lab, subject: subjectOf(mutant) }));
}

/** Reads the journals that `mutate --verdicts` wrote for a folder. @throws UsageError if there are none */
export function mutantsIn(folder: string): WrongProgram[] {
  const name = basename(resolve(folder));
  const failed = entriesOf(name).filter(({ token, runs = 0 }) => token !== undefined && runs > EASY_RUNS);
  if (failed.length === 0) throw new UsageError(`Run this first: npm run tools -- mutate ${folder} --verdicts`);
  const labs = new Map(failed.map(({ id, token }) => [id, parseToken(token!)!.lab]));
  const correct = Subject.read(folder, protocolOfLab(labs.get(failed[0].id)!));
  return correct.mutants([...new Set(failed.map(({ file }) => file))]).flatMap((mutant) => {
    const lab = labs.get(mutant.mutation.id);
    return lab === undefined ? [] : { name: `${name}/${mutant.mutation.id}`, lab, subject: correct.with(mutant) };
  });
}

function entriesOf(name: string): Entry[] {
  const folder = join(kitRoot(), RESULTS);
  const isJournal = (file: string): boolean => file.replace(/-\w+\.jsonl$/, "") === `mutate-${name}`;
  const linesOf = (file: string): string[] => readFileSync(join(folder, file), "utf8").trimEnd().split("\n");
  return readdirSync(folder)
    .filter(isJournal)
    .flatMap(linesOf)
    .map((line) => JSON.parse(line) as Entry);
}
