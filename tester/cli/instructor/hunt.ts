/**
 * `raftlab hunt`: sets up a debugging exercise, in which each student gets a buggy program from the bank (the kit's
 * collection of buggy and correct Rafts). This file checks the options; a separate process writes the programs.
 */
import { Roster } from "../../grade/roster/roster";
import { loadRoster } from "../../grade/roster/roster-options";
import { findOrCreateSalt } from "../../grade/course-salt";
import { deriveSaltKey } from "../../grade/salt";
import { studentKey, type Student } from "../../grade/student";
import { defaultProtocol } from "../../course/registry";
import { chooseJobs } from "../../run/jobs";
import { runBank } from "./mutants";
import { checkFolderIsUsable } from "../../base/written-folder";
import { UsageError } from "../../base/usage-error";
import { printer } from "./grade/printer";

interface HuntOptions {
  lab: string;
  roster?: string;
  names?: string;
  salt?: string;
  jobs?: string;
  force?: boolean;
}

/** The only message sent to the process that writes the hunt. */
export interface HuntRequest {
  out: string;
  lab: string;
  students: readonly Student[];
  /** The salt's key, in hex. */
  key: string;
  jobs: number;
  force: boolean;
}

/** A hunt supports only the lab parts whose bugs are all in one file. */
const SUPPORTED_LABS = ["2a", "2b", "2c", "2d"];

export async function hunt(out: string, options: HuntOptions): Promise<number> {
  const lab = options.lab.toLowerCase();
  if (!SUPPORTED_LABS.includes(lab))
    throw new UsageError(`--lab takes ${SUPPORTED_LABS.join(", ")}, not "${options.lab}".`);
  if (defaultProtocol() !== "raft")
    throw new UsageError(`A hunt supports only standard Raft, but raftlab.config.ts sets ${defaultProtocol()}.`);
  const students = studentsFrom(options);
  const salt = findOrCreateSalt(options.salt, printer);
  if (salt === undefined) throw new UsageError("The salt picks the programs, so it can't be none.");
  // Picking the programs takes a while, so check the folder first.
  checkFolderIsUsable(out, options);
  const request: HuntRequest = {
    out,
    lab,
    students,
    key: deriveSaltKey(salt).toString("hex"),
    jobs: chooseJobs(options.jobs),
    force: options.force ?? false,
  };
  return runBank("hunt.js", request);
}

function studentsFrom({ roster, names = "" }: HuntOptions): readonly Student[] {
  const typed = new Set(names.split(",").map((name) => name.trim()));
  typed.delete("");
  if ((roster === undefined) === (typed.size === 0))
    throw new UsageError("List the students with either --roster class.csv or --names ada,grace.");
  const { students } = loadRoster(roster, {}, printer) ?? new Roster(["login", ...typed].join("\n"));
  const [duplicate] = [...Map.groupBy(students, studentKey)].find(([, same]) => same.length > 1) ?? [];
  if (duplicate === undefined) return students;
  throw new UsageError(`Two students are named ${duplicate}. Add a "login" or "id" column to the roster.`);
}
