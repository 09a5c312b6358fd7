/**
 * The commands that only instructors have: built into a bundle of its own, which cli.ts adds where it is there. A handout
 * is made without it (handout/selection.ts). Each command's code is loaded when it is asked for, as cli.ts does.
 */
import "../../load-course";
import { Option, type Command } from "commander";
import { FORMAT_NAMES } from "../../grade/formats/formats";
import type { BundleAsked } from "./bundle";
import type { DialectsOptions } from "./dialects";
import type { GradeAsked, GradeOneAsked } from "./grade/grade";
import type { HandoutOptions } from "./handout";
import type { HuntOptions } from "./hunt";
import type { InitOptions } from "./init";
import type { SiteOptions } from "./site";
import type { JplagOptions } from "./jplag-export";
import type { MergeOptions } from "../../grade/class/merge-folders";
import type { MutantsOptions } from "./mutants";
import { addOldOptions } from "./grade/old-options";
import { SCOPES } from "../../course/scope";
import { LANGUAGES } from "../../submission/languages";
import { collect, jobsOf, MEMORY, SANDBOX } from "../shared-options";
import type { SubmissionAsked } from "../submission";
import type { WorkerOptions } from "./worker";

/* eslint-disable @typescript-eslint/no-require-imports -- lazily, see above; import() would be asynchronous ESM */
const load = {
  mutants: () => require("./mutants") as typeof import("./mutants"),
  bundle: () => require("./bundle") as typeof import("./bundle"),
  grade: () => require("./grade/grade") as typeof import("./grade/grade"),
  worker: () => require("./worker") as typeof import("./worker"),
  costs: () => require("./costs") as typeof import("./costs"),
  salt: () => require("./salt") as typeof import("./salt"),
  handout: () => require("./handout") as typeof import("./handout"),
  dialects: () => require("./dialects") as typeof import("./dialects"),
  init: () => require("./init") as typeof import("./init"),
  site: () => require("./site") as typeof import("./site"),
  hunt: () => require("./hunt") as typeof import("./hunt"),
  jplagExport: () => require("./jplag-export") as typeof import("./jplag-export"),
  studentName: () => require("./student-name") as typeof import("./student-name"),
  witness: () => require("./second-engine") as typeof import("./second-engine"),
};
/* eslint-enable @typescript-eslint/no-require-imports */

const MUTANTS_EXIT_CODES = `
Exit codes: 0 every mutant that must be caught is caught, and no correct program
fails; 1 otherwise, or bad usage; 2 interrupted; 3 an error in raftlab or the
machine. The command resumes: it keeps results in .raftlab/matrix.
docs/internals/bank.md has more.`;

const GRADE_EXIT_CODES = `
Exit codes: 0 every submission has a grade, whatever it is; 1 bad usage; 2 some
have no grade yet; 3 an error in raftlab or the machine.
docs/instructors/grading.md has more.`;

const GRADE_NOTES = `
To adjust a grade, write OUT/adjustments.csv with the columns student, add (or
total) and reason, and run the command again. Grades that a command replaces are
kept in OUT/earlier.`;

const HUNT_NOTES = `
The programs are nearly solutions of all of Lab 2: hand them out after its last
deadline. Grade what comes back with raftlab grade --hunt OUT/key.json.
docs/instructors/dialects-and-hunts.md has more.`;

const HIDDEN_TESTS =
  "when Gradescope shows the results of hidden seeds and hidden tests: visible, hidden, after_due_date, after_published";

const LABS = "lab parts, separated by commas: 2a,2b (default: those in raftlab.config.ts)";

const CREDIT = "all: every seed must pass; fraction: the share of the seeds that pass (default: raftlab.config.ts)";

const SAFETY_CAP = "the most points of a lab part that breaks a law of safety, or none (default: raftlab.config.ts)";

const REPLICA = "run the students' services on this Raft, a file or a package's folder; they never see it";

const SALT = "draw hidden seeds from what raftlab salt prints (or from RAFTLAB_SALT in the environment)";

const GRADEBOOK = "a gradebook exported from Canvas or Moodle; writes it with the grades to OUT/gradebook.csv";

const TIMELINES =
  "draw failed runs: the first failed test of each lab part (first), all, or none (default: raftlab.config.ts)";

const SHOW_HIDDEN_RUNS =
  "show students runs with hidden seeds in full: what the program printed and threw, and the seed";

function addMutantsCommand(raftlab: Command): void {
  raftlab
    .command("mutants")
    .description("measure the tests with programs known to be wrong or right")
    .argument("[names...]", "mutants and variants; all by default")
    .option("--protocol <name>", "the programs of another protocol than Raft: vr, px or a dialect")
    .option("--elective", "the programs of the lab parts that commands take only by name")
    .option("--lab <lab>", "the mutants of this lab part; correct programs on its scenarios")
    .option("--scenario <what>", "only these lab parts and scenarios, separated by commas")
    .option("--classic", "only the classic scenarios")
    .option("--tier <tier>", "seeds for each scenario: quick or grade", "quick")
    .option("--seeds <k>", "number of seeds for each scenario, or a range (1..1000), instead of a tier")
    .option("--base <n>", "first seed", "1")
    .option(...jobsOf("programs"))
    .option(
      "--until <what>",
      "stop a mutant when one run catches it (first) or three do (third), or run every test until it catches it once (cell) or three times (cell-third)",
      "cell",
    )
    .option("--start-with <file>", "run first the tests that caught a mutant in this earlier matrix (--json)")
    .option("--without <law>", "switch this law off")
    .option("--owed", "leave out mutants that nobody can tell from correct programs")
    .option("--canaries", "then switch off each law in turn, and run the mutants that it caught")
    .option("--variants", "only correct programs")
    .option("--no-variants", "only mutants")
    .option("--fakes", "measure the points of programs that imitate a Raft")
    .option("--fresh", "run everything again, even where there is a result")
    .option("--json <file>", "write the matrix to a file (docs/internals/bank.md)")
    .option("--html <file>", "draw the matrix, as a page that works offline")
    .option(
      "--against <path>",
      "say what changed in verdicts, seeds and laws since an earlier matrix (--json), or since another built checkout of the kit",
    )
    .option("--weights <file>", "show what each test alone catches, next to its points, and write that to a file")
    .option("--write <dir>", "run nothing, and write the programs as folders, for --impl")
    .option(
      "--diagnose [which]",
      "diagnose the named wrong programs, and mechanical mutants of the correct ones (default: the reference); with --json also a part of the bank: bank (without the frozen part), frozen, or all",
    )
    .option("--listen <runs>", "with --diagnose: how many passing runs of correct programs to check")
    .option("--write-page <file>", "with --diagnose: also write the results as Markdown")
    .option("--styles [names]", "the reference written in other styles; with --diagnose: mutate each of them")
    .option("--sample <n>", "with --diagnose: failing mutants of each correct program (default: 50)")
    .option("--diagnose-folder <dir>", "run the submissions in a folder, and show what the diagnosis says of each")
    .option("--types", "run nothing, and type-check the programs as submissions")
    .addHelpText("after", MUTANTS_EXIT_CODES)
    .action(async (names: string[], options: MutantsOptions) => {
      process.exitCode = await load.mutants().mutants(names, options);
    });
}

/** The options of `grade` that depend on who the students are. */
function withRosterOptions(grade: Command): Command {
  return grade
    .option(
      "--roster <file>",
      "the class as CSV or .xlsx: your own table or a platform's (docs/instructors/rosters.md)",
    )
    .option("--match <submission=student>", "say whose a submission is in the roster; repeatable", collect)
    .option("--due <time>", "when the submissions were due, such as 2026-12-07T23:59+01:00; then late days are shown")
    .option("--time-zone <name>", "the zone of times that name none, such as Europe/Berlin (default: this machine's)")
    .option("--date-order <order>", "day-first or month-first, for dates such as 12/9/2026 if the roster doesn't tell")
    .option("--late-penalty <percent>", "points that each late day costs, in percent of those earned")
    .option("--hunt <key>", "grade a bug hunt: the key.json that raftlab hunt wrote")
    .option("--gradebook <csv>", GRADEBOOK)
    .option("--gradebook-column <name>", "the column to fill, if there is more than one assignment")
    .option("--gradebook-student <column>", "the column with the submissions' names, such as SIS Login ID")
    .option("--gradebook-match <submission=student>", "the same as --match, for the gradebook; repeatable", collect);
}

function addGradeCommand(raftlab: Command): void {
  const grade = raftlab
    .command("grade")
    .description("grade a class")
    .argument("<submissions>", "a folder that holds a folder or a zip for each submission")
    .requiredOption(
      "--out <dir>",
      "folder for the grades; it remembers how it was graded, and a later command continues there",
    )
    .option(
      "--forget <options>",
      "drop options that the folder remembers, separated by commas: roster,due,salt; or all",
      collect,
    )
    .option("--labs <labs>", LABS)
    .option("--salt <text>", SALT)
    .option("--seeds <n>", "seeds for each test (default: as many as in the grade tier)")
    .option("--credit <what>", CREDIT)
    .option("--safety-cap <points>", SAFETY_CAP)
    .option("--replica <file>", REPLICA)
    .option("--run-all", "run a lab part even if a lab part that it builds on failed")
    .option(...jobsOf("runs"))
    .option("--timeout <seconds>", "time for each lab part; unfinished tests get no grade", "900")
    .option(...SANDBOX, "auto")
    .option(...MEMORY)
    .option(
      "--only <name>",
      "grade this submission again, and for the others only what is missing; also takes a name, id or login of the roster; repeatable",
      collect,
    )
    .option("--failed", "grade everything again that lost points")
    .option("--force", "grade everything again")
    .option("--compare <dir>", "folder of an earlier grading; say whose total changed, and why")
    .option("--verify <n>", "then grade n submissions again, and compare")
    .option(
      "--shard <i/n>",
      "grade the i-th of n parts of the class, for one of n machines; raftlab merge combines them",
    )
    .option("--queue <url>", "redis://host:port; workers on any machine do the grading (see raftlab worker)")
    .option("--format <formats>", `also write OUT/<format>, separated by commas: ${FORMAT_NAMES.join(", ")}`)
    .option("--hidden-tests <when>", `${HIDDEN_TESTS} (default: visible)`)
    .option("--timelines <which>", TIMELINES)
    .option("--show-hidden-runs", SHOW_HIDDEN_RUNS)
    .option("--anonymous", "also write OUT/anonymous: the report without names, messages and files");
  withRosterOptions(grade)
    .addHelpText("after", `${GRADE_NOTES}\n${GRADE_EXIT_CODES}`)
    .action(async (folder: string, options: GradeAsked) => {
      process.exitCode = await load.grade().grade(folder, options);
    });
}

function addGradeOneCommand(raftlab: Command): void {
  raftlab
    .command("grade-one")
    .description("grade one submission, and write what a platform reads")
    .argument("<submission>", "folder of the submission, or a zip of it")
    .option(
      "--write <format=file>",
      "a format and its file: gradescope=results.json, junit=- (standard output); repeatable",
      collect,
    )
    .option("--name <name>", "name of the submission (default: the name of its folder or zip)")
    .option("--labs <labs>", LABS)
    .option("--salt <text>", SALT)
    .option("--salt-file <file>", "read the salt from this file; - for standard input")
    .option("--seeds <n>", "seeds for each test (default: as many as in the grade tier)")
    .option("--credit <what>", CREDIT)
    .option("--safety-cap <points>", SAFETY_CAP)
    .option("--replica <file>", REPLICA)
    .option("--run-all", "run a lab part even if a lab part that it builds on failed")
    .option("--hidden-tests <when>", HIDDEN_TESTS, "visible")
    .option("--show-hidden-runs", SHOW_HIDDEN_RUNS)
    .option(...jobsOf("runs"))
    .option("--timeout <seconds>", "time for everything; unfinished tests get no grade", "900")
    .option(...SANDBOX, "auto")
    .option(...MEMORY)
    .addHelpText("after", GRADE_EXIT_CODES)
    .action(async (folder: string, options: GradeOneAsked) => {
      process.exitCode = await load.grade().gradeSubmission(folder, options);
    });
}

function addBundleCommand(raftlab: Command): void {
  const bundle = raftlab
    .command("bundle")
    .description("write the autograder that a platform runs")
    .argument("<platform>", "gradescope, or classroom50 for a public image without hidden tests")
    .argument("<zip>", "file to write")
    .option("--labs <labs>", LABS)
    .option("--salt <text>", SALT)
    .option("--seeds <n>", "seeds for each test, or grade for as many as in the grade tier", "5")
    .option("--credit <what>", CREDIT)
    .option("--safety-cap <points>", SAFETY_CAP)
    .option("--replica <file>", REPLICA)
    .option("--hidden-tests <when>", HIDDEN_TESTS, "after_due_date")
    .option("--show-hidden-runs", SHOW_HIDDEN_RUNS)
    .option("--timeout <seconds>", "time for grading, out of the platform's ten minutes", "540");
  for (const { id, name } of LANGUAGES)
    bundle.option(`--${id} <folder>`, `an unpacked ${name} for Linux on x86-64, to take submissions in ${name} too`);
  bundle
    .option(...SANDBOX, "auto")
    .option(...MEMORY)
    .action(async (platform: string, zip: string, options: BundleAsked) => {
      process.exitCode = await load.bundle().bundle(platform, zip, options);
    });
}

function addMergeCommand(raftlab: Command): void {
  raftlab
    .command("merge")
    .description("combine what several machines graded")
    .argument("<grades...>", "folders that raftlab grade --shard wrote")
    .requiredOption("--out <dir>", "folder for all grades")
    .option("--allow-missing", "merge what is there, even if some students have no grades")
    .option("--show-hidden-runs", SHOW_HIDDEN_RUNS)
    .addHelpText("after", GRADE_EXIT_CODES)
    .action((folders: string[], options: MergeOptions) => {
      process.exitCode = load.grade().merge(folders, options);
    });
}

function addInitCommand(raftlab: Command): void {
  raftlab
    .command("init")
    .description("write a course: a folder with your settings and tests")
    .argument("<dir>", "folder to write; no file in it is replaced")
    .option(
      "--kit <spec>",
      "where npm gets raftlab: a tarball, a checkout or a git URL (default: as this one was installed)",
    )
    .addOption(
      new Option("--scope <name>", "how much the tests demand; go-labs is only what MIT's Go labs do").choices(SCOPES),
    )
    .action((folder: string, options: InitOptions) => {
      process.exitCode = load.init().init(folder, options);
    });
}

function addSiteCommand(raftlab: Command): void {
  raftlab
    .command("site")
    .description("write the playground and the students' pages to .raftlab/site")
    .option("--labs <labs>", "only these lab parts, separated by commas: 2a,2b (default: all)")
    .option("--examples <dir>", "add the programs in its subfolders, and write .raftlab/lecture-site instead")
    .action(async (options: SiteOptions) => {
      process.exitCode = await load.site().site(options);
    });
}

function addSaltCommand(raftlab: Command): void {
  raftlab
    .command("salt")
    .description("print a new salt, the secret from which raftlab grade draws hidden seeds")
    .action(() => load.salt().salt());
}

function addCostsCommand(raftlab: Command): void {
  raftlab
    .command("costs")
    .description("print what a correct submission costs: runs and CPU time of each lab part")
    .argument("<grades>", "folder that raftlab grade wrote; somebody in it has all points")
    .action((folder: string) => {
      process.exitCode = load.costs().costs(folder);
    });
}

function addWorkerCommand(raftlab: Command): void {
  raftlab
    .command("worker")
    .description("grade for raftlab grade --queue, until Ctrl-C")
    .requiredOption("--queue <url>", "redis://host:port")
    .option(...jobsOf("lab parts"))
    .option("--timeout <seconds>", "time for each lab part", "900")
    .option(...SANDBOX, "auto")
    .option(...MEMORY)
    .action(async (options: WorkerOptions) => {
      process.exitCode = await load.worker().worker(options);
    });
}

function addHandoutCommand(raftlab: Command): void {
  raftlab
    .command("handout")
    .description("write the students' repository to a folder")
    .argument("<out>", "an empty or new folder, or one with an earlier handout")
    .option("--labs <labs>", "only these lab parts, such as 2a,2b, and those that the folder has (default: all)")
    .option("--packed", "with the tester as one file, which npm installs, instead of its sources")
    .option("--no-hints", "without `raftlab hint`")
    .option("--force", "replace what an earlier run wrote there; other files stay")
    .action(async (out: string, options: HandoutOptions) => {
      process.exitCode = await load.handout().handout(out, options);
    });
}

function addJplagExportCommand(raftlab: Command): void {
  raftlab
    .command("jplag-export")
    .description("copy the submissions of a class for JPlag, which looks for plagiarism")
    .argument("<submissions>", "a folder that holds a folder or a zip for each submission")
    .argument("<out>", "an empty or new folder")
    .option("--force", "replace what an earlier run wrote there; other files stay")
    .action((submissions: string, out: string, options: JplagOptions) => {
      process.exitCode = load.jplagExport().jplagExport(submissions, out, options);
    });
}

function addDialectsCommand(raftlab: Command): void {
  raftlab
    .command("dialects")
    .description("draw a dialect of Raft for each student, and print the roster with it")
    .requiredOption("--roster <csv>", "table of students")
    .option("--salt <text>", "draw from what raftlab salt prints (or from RAFTLAB_SALT in the environment)")
    .option("--among <names>", "draw among these dialects, separated by commas (default: all of them)")
    .action((options: DialectsOptions) => {
      process.exitCode = load.dialects().dialects(options);
    });
}

function addHuntCommand(raftlab: Command): void {
  raftlab
    .command("hunt")
    .description("write a wrong program for each student, to find and fix its bug")
    .argument("<out>", "an empty or new folder")
    .requiredOption("--lab <lab>", "the lab part that the bugs are about: 2a, 2b, 2c or 2d")
    .option("--roster <csv>", "table of students")
    .option("--names <names>", "or their names, separated by commas")
    .option(
      "--salt <text>",
      "draw the programs from what raftlab salt prints (or from RAFTLAB_SALT in the environment)",
    )
    .option(...jobsOf("programs"))
    .option("--force", "replace what an earlier run wrote there; other files stay")
    .addHelpText("after", HUNT_NOTES)
    .action(async (out: string, options: HuntOptions) => {
      process.exitCode = await load.hunt().hunt(out, options);
    });
}

/** `raftlab replay TOKEN --engine quickjs`: another engine has its say after V8. @returns the exit code */
export function witness(token: string, options: SubmissionAsked): Promise<number> {
  return load.witness().witness(token, options);
}

/** What `--grades DIR NAME` means by its name. */
export function submissionCalled(grades: string, name: string): string {
  return load.studentName().submissionCalled(grades, name);
}

/** Adds them to the `raftlab` command in the order of the help, each under the heading before it. */
export function addInstructors(raftlab: Command): void {
  raftlab.commandsGroup("Prepare a course:");
  addInitCommand(raftlab);
  addHandoutCommand(raftlab);
  addSiteCommand(raftlab);
  addSaltCommand(raftlab);
  addBundleCommand(raftlab);
  addDialectsCommand(raftlab);
  addHuntCommand(raftlab);

  raftlab.commandsGroup("Grade:");
  addGradeCommand(raftlab);
  addGradeOneCommand(raftlab);
  addMergeCommand(raftlab);
  addWorkerCommand(raftlab);
  addCostsCommand(raftlab);
  addJplagExportCommand(raftlab);

  raftlab.commandsGroup("Measure the tests:");
  addMutantsCommand(raftlab);
  addOldOptions(raftlab);
}
