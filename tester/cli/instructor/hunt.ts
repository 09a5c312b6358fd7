/** A bug hunt: each student gets a wrong program of the bank, and finds out what is wrong with it. */
import { exerciseOf, huntKeySchema, huntOf, rosterOf, type HuntKey } from "../../grade/hunt/hunt-key";
import { huntGrade } from "../../grade/hunt/hunt-grade";
import type { Candidate } from "../../grade/execute/grader";
import { objectionIn, type Grade } from "../../grade/result";
import { Roster, studentKey, type Student } from "../../grade/roster/roster";
import { DEFAULT_PROTOCOL } from "../../course/registry";
import { parseStored } from "../../base/text/stored";
import { typedText } from "../../base/typed-path";
import { chooseJobs } from "../../run/jobs";
import { runBank } from "./mutants";
import { rosterFrom } from "../../grade/roster/roster-options";
import { parsedJson } from "../../base/text/json";
import { saltKeyFrom } from "./salt";
import { UsageError } from "../../base/usage-error";
import { checkFree } from "../../base/written-folder";

/** Options of `raftlab hunt`, as typed. */
export interface HuntOptions {
  lab: string;
  roster?: string;
  names?: string;
  salt?: string;
  jobs?: string;
  force?: boolean;
}

/** What the bank's process is sent, once. */
export interface HuntRequest {
  out: string;
  lab: string;
  students: readonly Student[];
  /** The salt's key, hex. */
  key: string;
  jobs: number;
  force: boolean;
}

/** The lab parts whose bugs lie in one file, as students hunt them. */
const HUNTED = ["2a", "2b", "2c", "2d"];

/** `raftlab hunt OUT`: writes a wrong program for each student, and the key. @returns the exit code */
export async function hunt(out: string, options: HuntOptions): Promise<number> {
  const lab = options.lab.toLowerCase();
  if (!HUNTED.includes(lab)) throw new UsageError(`--lab takes ${HUNTED.join(", ")}, not "${options.lab}".`);
  if (DEFAULT_PROTOCOL !== "raft")
    throw new UsageError(`The programs of a hunt speak plain Raft, and raftlab.config.ts says ${DEFAULT_PROTOCOL}.`);
  const students = studentsFrom(options);
  const key = saltKeyFrom(options.salt ?? process.env.RAFTLAB_SALT);
  if (key === undefined) throw new UsageError("A hunt needs --salt: the programs are drawn with it. See raftlab salt.");
  // To draw the programs takes a while: what is wrong with the folder is said before.
  checkFree(out, options);
  const request: HuntRequest = {
    out,
    lab,
    students,
    key: key.toString("hex"),
    jobs: chooseJobs(options.jobs),
    force: options.force ?? false,
  };
  return runBank("hunt.js", request);
}

function studentsFrom({ roster, names = "" }: HuntOptions): readonly Student[] {
  const typed = new Set(names.split(",").map((name) => name.trim()));
  typed.delete("");
  if ((roster === undefined) === (typed.size === 0))
    throw new UsageError("Who hunts? Give either --roster class.csv or --names ada,grace.");
  const { students } =
    rosterFrom(roster, { dueMs: undefined, percentADay: 0 }) ?? new Roster(["login", ...typed].join("\n"));
  const keys = students.map(studentKey);
  const double = keys.find((key, i) => keys.indexOf(key) < i);
  if (double === undefined) return students;
  throw new UsageError(`Two students are called ${double}. Give the roster a column "login" or "id".`);
}

/** A key holds about 20 KB for each student. */
const KEY_BYTES_MOST = 256 * 1024 * 1024;

/** The key that `raftlab hunt` wrote. @throws UsageError */
export function huntKeyIn(file: string): HuntKey {
  const read = parseStored(huntKeySchema, parsedJson(typedText(file, KEY_BYTES_MOST)));
  if (read.success) return read.data;
  throw new UsageError(`${file} isn't the key.json that raftlab hunt wrote (${objectionIn(read.error)}).`);
}

/** What a class handed in: its labs, or a bug hunt. */
interface Assignment {
  /** Options that it settles. */
  asked: { labs?: string };
  roster?: Roster;
  /** Tells hunts apart. */
  hunt?: string;
  /** What lab parts count in the total, of what the settings say. */
  worth(labs: Readonly<Record<string, number>>): Readonly<Record<string, number>>;
  /** The grades, from what the tests say of each submission. */
  judged(tested: readonly Grade[], candidates: readonly Candidate[]): readonly Grade[];
}

/** @param file the key of a hunt; `undefined` where labs are graded. @throws UsageError */
export function assignmentFrom(file: string | undefined): Assignment {
  if (file === undefined) return { asked: {}, worth: (labs) => labs, judged: (tested) => tested };
  const key = huntKeyIn(file);
  const roster = rosterOf(key);
  const judged: Assignment["judged"] = (tested, candidates) => {
    const folders = new Map(candidates.map(({ name, impl }) => [name, impl]));
    return tested.map((grade) => {
      return huntGrade(grade, exerciseOf(grade.submission, key, roster), folders.get(grade.submission)!);
    });
  };
  return { asked: { labs: key.lab }, roster, hunt: huntOf(key), worth: () => ({}), judged };
}
