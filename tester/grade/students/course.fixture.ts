/** A course with two students, whose files a test can change between commands. */
import { join } from "node:path";
import { currentCourse } from "../../course/course";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { adjustClass } from "../commands/adjust-class";
import { gradeClass } from "../commands/grade-class";
import { mergeFolders } from "../commands/merge-folders";
import type { GradeOptions } from "../class/resolve-options";
import { filesIn, folderWith, put } from "../folder/files.fixture";
import { LocalExecutor } from "../execute/local";
import { labWith, LOST_TEST } from "../grade.fixture";
import { Hearing } from "./listed.fixture";

export const BOOK = "Student,ID,SIS Login ID,Raft (41)\nPoints Possible,,,3\nAnn A,1,ann,\nBob B,2,bob,\n";
export const LATE = { due: "2026-12-07 23:59", timeZone: "UTC", latePenalty: 10 };
const TIME_OR_FLAG = /\d:\d\d|20\d\d[- ]|_\d+_\d+_|\blate\b|submitted for/i;
const USUAL = {
  labs: ["2a/lone-server"],
  seeds: 2,
  timelines: "none" as const,
  env: {},
  jobs: 1,
  timeoutMs: 600_000,
};

export const earning = { share: 0.5 };
afterEach(() => void (earning.share = 0.5));

// Without deductions, no score is rounded to whole points.
currentCourse().grading.deductions = false;

/** Nothing runs: each submission earns that share of the points, unless it has a comment such as `// earns 0.2`. */
LocalExecutor.prototype.execute = async ({ impl }, { lab, tests: [{ name: scenario, title, points }] }) => {
  const own = /\/\/ earns ([\d.]+)/.exec(Object.values(filesIn(impl)).join());
  const [share, seeds] = own ? [Number(own[1]), 5] : [earning.share, 2];
  const runs = { seedsPlanned: seeds, seedsRun: seeds, seedsPassed: Math.round(seeds * share) };
  const test = { ...LOST_TEST, scenario, title, points, earned: Math.round(100 * points * share) / 100, ...runs };
  return { result: labWith([test], { lab }), cost: { cpuMs: 0, wallMs: 0, attempts: 1 } };
};

export const RAFT = "export class Raft {}";
export const ADJUSTMENTS = "student,add,reason\n";

/** Each of its commands fails the test unless it lists every student whose total it changes. */
export function courseWith(files: Record<string, string>) {
  const root = folderWith({ "book.csv": BOOK, ...files });
  const at = (name: string): string => join(root, name);
  const tables = { gradebook: at("book.csv"), ...("roster.csv" in files && { roster: at("roster.csv") }) };
  const usual = { ...USUAL, ...tables, out: at("out"), confined: { confinement: UNCONFINED } };
  let last: Hearing;
  const hear = (out = at("out")): Hearing => (last = new Hearing(out));
  return {
    at,
    write: (changed: Record<string, string>) => put(root, changed),
    grade: async (options: Partial<GradeOptions> = {}) => {
      const hearing = hear(options.out);
      return hearing.checked(await gradeClass(at("class"), { ...usual, ...options }, hearing.listener));
    },
    adjust: (options: Partial<GradeOptions> = {}) => {
      const hearing = hear(options.out);
      return hearing.checked(adjustClass({ out: at("out"), env: {}, ...options }, hearing.listener));
    },
    merge: (...shards: string[]) => {
      const hearing = hear();
      return hearing.checked(mergeFolders(shards.map(at), { out: at("out") }, hearing.listener));
    },
    /** The deadline, with a penalty if the inputs have a time or a flag. Otherwise, a penalty withholds all grades. */
    lateRule(): typeof LATE {
      const inputs = Object.entries(filesIn(root)).filter(([path]) => /^(class\/|[^/]*$)/.test(path));
      return inputs.flat().some((text) => TIME_OR_FLAG.test(text)) ? LATE : { ...LATE, latePenalty: 0 };
    },
    /** What the last command printed. */
    said: () => last.said.join("\n"),
    listed: () => last.listed,
    /** Removes what version 0.8 didn't store. */
    makeOlder(): void {
      for (const [name, field] of [
        ["grades.json", "students"],
        ["grading.json", "merged"],
      ]) {
        const stored = JSON.parse(filesIn(at("out"))[name]) as object;
        put(at("out"), { [name]: JSON.stringify({ ...stored, [field]: undefined }) });
      }
    },
    imported: () => filesIn(at("out"))["gradebook.csv"],
    warnings: () => /<section id="attention">.*?<\/section>/s.exec(filesIn(at("out"))["report.html"])![0],
  };
}

export const WORKSHEET = "Identifier,Full name,Status,Group,Grade,Last modified (submission)";
export const GRANTED = "Submitted for grading - Extension granted until: 2026-12-10 23:59";

export function gradescopeExport(...submitters: [name: string, id: string, email: string][]): Record<string, string> {
  const authors = submitters.map(
    ([name, id, email]) => `  - :name: ${name}\n    :sid: "${id}"\n    :email: ${email}\n`,
  );
  return {
    "class/submission_901/raft.py": "",
    "class/submission_metadata.yml": `---\nsubmission_901:\n  :submitters:\n${authors.join("")}  :created_at: 2026-12-09 10:00:00.000000000 Z\n`,
  };
}

export const ANN = { "class/ann/raft.ts": RAFT };
export const BOTH = { ...ANN, "class/bob/raft.ts": `${RAFT};` };
export const TIMES = "login,submitted\nann,2026-12-09 10:00\nbob,2026-12-06 10:00\n";
export const PAIR = {
  ...gradescopeExport(["Ann A", "", "ann"], ["Bob B", "", "bob"]),
  "class/submission_901/raft.ts": RAFT,
};
export const SWAP = ["ann=bob", "bob=ann"];

export const TEAM = { "roster.csv": "login,team\nann,owls\nbob,owls\n" };

export const worksheetWith = (status: string, day: number): Record<string, string> => ({
  "class/Ann A/raft.ts": RAFT,
  "book.csv": `${WORKSHEET}\nParticipant 7,Ann A,Submitted for grading${status},,,2026-12-0${day} 10:00\n`,
});
