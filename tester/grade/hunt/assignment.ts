/** The two kinds of assignment: ordinary labs, and a bug hunt with its answer key. */
import { exerciseOf, huntKeySchema, huntOf, rosterOf, type HuntKey } from "./hunt-key";
import { huntGrade } from "./hunt-grade";
import type { Candidate } from "../candidate/candidate";
import type { HandedIn } from "../intake/handed-in";
import { objectionIn, type Grade } from "../result";
import type { Roster } from "../roster/roster";
import { parseStored } from "../../base/text/stored";
import { typedText } from "../../base/typed-path";
import { parsedJson } from "../../base/text/json";
import { UsageError } from "../../base/usage-error";

/** The size limit for an answer key, which takes about 20 KB per student. */
const KEY_BYTES_MOST = 256 * 1024 * 1024;

/** Reads the key that `raftlab hunt` wrote. @throws UsageError */
export function huntKeyIn(file: string): HuntKey {
  const read = parseStored(huntKeySchema, parsedJson(typedText(file, KEY_BYTES_MOST)));
  if (read.success) return read.data;
  throw new UsageError(`${file} isn't the key.json that raftlab hunt wrote (${objectionIn(read.error)}).`);
}

/** The parts of grading that differ between labs and a bug hunt. */
export interface Assignment {
  /** The grading options that this kind of assignment dictates, such as a hunt's lab part. */
  asked: { labs?: string[] };
  roster?: Roster;
  /** A hash that identifies the hunt's answer key. */
  hunt?: string;
  /** Returns the weights of the lab parts, given those from the settings. */
  worth(labs: Readonly<Record<string, number>>): Readonly<Record<string, number>>;
  judged: (tested: readonly Grade[], candidates: readonly Candidate[], held: readonly HandedIn[]) => readonly Grade[];
}

/** @param file a hunt's key, or undefined to grade ordinary labs @throws UsageError */
export function assignmentFrom(file: string | undefined): Assignment {
  if (file === undefined) return { asked: {}, worth: (labs) => labs, judged: (tested) => tested };
  const key = huntKeyIn(file);
  const roster = rosterOf(key);
  const judged: Assignment["judged"] = (tested, candidates, held) => {
    const authorInfo = new Map(held.map((each) => [each.name, each]));
    const folders = new Map(candidates.map(({ name, impl }) => [name, impl]));
    return tested.map((grade) => {
      const exercise = exerciseOf(grade.submission, key, roster, authorInfo.get(grade.submission));
      return huntGrade(grade, exercise, folders.get(grade.submission)!);
    });
  };
  return { asked: { labs: [key.lab] }, roster, hunt: huntOf(key), worth: () => ({}), judged };
}
