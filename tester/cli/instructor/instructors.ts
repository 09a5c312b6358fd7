/**
 * The commands for instructors. They are built into a separate bundle, which cli.ts loads if it exists. Handouts leave
 * it out (handout/selection.ts). As in cli.ts, each command's code is loaded on demand.
 */
import "../../load-course";
import { Option, type Command } from "commander";
import { SCOPES } from "../../course/scope";
import { LANGUAGES } from "../../submission/language-list";
import { collect, exitsWith, jobsFlag, MEMORY, SANDBOX, type Flag } from "../shared-options";
import type { SubmissionOptions } from "../submission";
import {
  CHOICES,
  HIDDEN_TESTS_HELP,
  optionsWithTrait,
  flagNameOf,
  OPTIONS,
  type ChoiceName,
} from "../../grade/options";
import { ACCESS_TOKEN } from "../../base/access-token";

/* oxlint-disable typescript/no-require-imports -- lazily, see above; import() would be asynchronous ESM */
const load = {
  mutants: () => require("./mutants") as typeof import("./mutants"),
  bundle: () => require("./bundle") as typeof import("./bundle"),
  grade: () => require("./grade/grade") as typeof import("./grade/grade"),
  gradeOne: () => require("./grade/grade-one") as typeof import("./grade/grade-one"),
  lms: () => require("./lms") as typeof import("./lms"),
  worker: () => require("./worker") as typeof import("./worker"),
  costs: () => require("./costs") as typeof import("./costs"),
  handout: () => require("./handout") as typeof import("./handout"),
  dialects: () => require("./dialects") as typeof import("./dialects"),
  init: () => require("./init") as typeof import("./init"),
  salt: () => require("./salt") as typeof import("./salt"),
  site: () => require("./site") as typeof import("./site"),
  hunt: () => require("./hunt") as typeof import("./hunt"),
  jplagExport: () => require("./jplag-export") as typeof import("./jplag-export"),
  gradedRun: () => require("./graded-run/graded-run") as typeof import("./graded-run/graded-run"),
  secondEngine: () => require("./second-engine") as typeof import("./second-engine"),
};
/* oxlint-enable typescript/no-require-imports */

const MUTANTS_EXIT_CODES = `
Exit codes: 0 every mutant that must be caught is caught, and no correct program
fails; 1 otherwise, or bad usage; 2 interrupted; 3 an error in raftlab or the
machine. Results are cached in .raftlab/matrix, so the command can resume.
See docs/internals/bank.md.`;

const GRADE_EXIT_CODES = `
Exit codes: 0 every submission was graded, pass or fail; 1 bad usage; 2 some
have no grade yet; 3 an error in raftlab or the machine.
See docs/instructors/grading.md.`;

const GRADE_NOTES = `
To adjust a grade, write OUT/adjustments.csv with the columns student, add (or
total) and reason, and run raftlab grade --out OUT. Without the submissions, it
changes no other grade. Replaced grades and pages are saved in OUT/earlier.`;

const LMS_NOTES = `
For Canvas or Moodle, set ${ACCESS_TOKEN} to a teacher's access
token. After an interruption, the same command resumes. It was tested on a
real Moodle, and on a stand-in for Canvas, but has never met a real Canvas.

Exit codes: 0 done; 1 bad usage, or the platform refuses; 2 something is left
to do; 3 an error in raftlab, the machine or the platform.
See canvas-and-moodle.md and git.md in docs/instructors.`;

const HUNT_NOTES = `
The programs are almost complete solutions to Lab 2, so hand them out after its
last deadline. Grade the fixes with raftlab grade --hunt OUT/key.json.
See docs/instructors/dialects-and-hunts.md.`;

const SALT: Flag = [
  "--salt <text>",
  "secret from raftlab salt that generates the hidden seeds, or none for the seeds that students know (default: $RAFTLAB_SALT, or the course's salt.txt)",
];

function addMutantsCommand(raftlab: Command): void {
  raftlab
    .command("mutants")
    .description("evaluate the tests on known buggy and correct programs")
    .argument("[names...]", "mutants and variants; all by default")
    .option("--protocol <name>", "use the programs of another protocol: vr, px or a Raft dialect")
    .option("--elective", "use the programs of the elective lab parts, which run only when named")
    .option("--lab <lab>", "only this lab part's mutants; correct programs run only this part's scenarios")
    .option("--scenario <what>", "only these lab parts and scenarios, separated by commas")
    .option("--classic", "only the classic scenarios")
    .option("--tier <tier>", "seeds for each scenario: quick or grade", "quick")
    .option("--seeds <k>", "number of seeds for each scenario, or a range (1..1000), instead of a tier")
    .option("--base <n>", "first seed", "1")
    .option(...jobsFlag("programs"))
    .option(
      "--until <what>",
      "when to stop testing a mutant: first (after one failing run), third (after three), cell (after one per test) or cell-third (after three per test)",
      "cell",
    )
    .option("--start-with <file>", "start with the tests that caught each mutant in an earlier --json file")
    .option("--without <law>", "disable this law")
    .option("--owed", "skip mutants that are indistinguishable from correct programs")
    .option("--canaries", "afterward, disable each law in turn and rerun the mutants that it caught")
    .option("--variants", "only correct programs")
    .option("--no-variants", "only mutants")
    .option("--fakes", "measure the points earned by programs that only imitate Raft")
    .option("--fresh", "ignore cached results and rerun everything")
    .option("--json <file>", "write all results to a file (docs/internals/bank.md)")
    .option("--html <file>", "write a web page that shows which tests catch which mutants")
    .option(
      "--against <path>",
      "compare verdicts, seeds and laws with an earlier --json file, or with another built checkout of the kit",
    )
    .option(
      "--weights <file>",
      "show each test's points and the mutants that only it catches, and write this to a file",
    )
    .option("--write <dir>", "write the programs as folders for --impl instead of running them")
    .option(
      "--diagnose [which]",
      "diagnose the named buggy programs, and generated mutants of the correct ones (default: the reference); with --json, also diagnose a set of the bank's programs: frozen, bank (those not frozen) or all",
    )
    .option("--listen <runs>", "with --diagnose: how many passing runs of correct programs to check")
    .option("--write-page <file>", "with --diagnose: also write the results as Markdown")
    .option(
      "--styles [names]",
      "use versions of the reference written in other coding styles; with --diagnose, mutate each version",
    )
    .option("--sample <n>", "with --diagnose: number of failing mutants per correct program (default: 50)")
    .option("--diagnose-folder <dir>", "run the submissions in a folder, and show the diagnosis of each")
    .option("--types", "type-check the programs as submissions instead of running them")
    .addHelpText("after", MUTANTS_EXIT_CODES)
    .action(exitsWith(() => load.mutants().mutants));
}

/** Adds options from the table in grade/options.ts. */
function withChoices(command: Command, names: readonly ChoiceName[]): Command {
  for (const name of names) {
    const { argument, help, traits } = OPTIONS[name];
    const option = new Option(`--${flagNameOf(name)}${argument ? ` <${argument}>` : ""}`, help);
    command.addOption(traits?.includes("list") ? option.argParser(collect) : option);
  }
  return command;
}

/** The options of a grading without a class. A bundle passes them on to its `grade-one`. */
const WITHOUT_CLASS: readonly ChoiceName[] = [...optionsWithTrait("rule"), "replica"];

function addGradeCommand(raftlab: Command): void {
  const grade = raftlab
    .command("grade")
    .description("grade a class")
    .argument("[submissions]", "a platform's download, zipped or unpacked, or a folder of submissions")
    .requiredOption("--out <dir>", "output folder; it saves your options and progress, so a later command can resume")
    .option(
      "--forget <options>",
      "clear options saved in the output folder: a list such as roster,due,salt, or all",
      collect,
    );
  withChoices(grade, CHOICES)
    .option(...SALT)
    .option(...jobsFlag("runs"))
    .option("--timeout <seconds>", "time limit per lab part; unfinished tests get no grade", "900")
    .option(...SANDBOX, "auto")
    .option(...MEMORY)
    .option(
      "--only <name>",
      "regrade this submission (or a name, id or login from the roster), but keep the results of other submissions that haven't changed; repeatable",
      collect,
    )
    .option("--on-time", "vouch that the files without a time were punctual; it ends for files that change")
    .option("--failed", "regrade everything that lost points")
    .option("--force", "regrade everything")
    .option("--compare <dir>", "show whose total differs from the grades in this folder, and why")
    .option("--verify <n>", "afterward, regrade n submissions and compare the results")

    .option("--queue <url>", "redis://host:port; workers on any machine do the grading (see raftlab worker)")

    .addHelpText("after", `${GRADE_NOTES}\n${GRADE_EXIT_CODES}`)
    .action(exitsWith(() => load.grade().grade));
}

function addDownloadCommand(raftlab: Command): void {
  raftlab
    .command("download")
    .description("fetch an assignment's submissions from Canvas, Moodle or git")
    .argument("<source>", 'the assignment\'s address, copied from your browser, or a roster with a column "repository"')
    .argument("<class>", "a new folder, or one with an earlier download to update")
    .option("--branch <name>", "the branch to fetch from the roster's repositories, such as submit/2a")
    .addHelpText("after", LMS_NOTES)
    .action(exitsWith(() => load.lms().download));
}

function addUploadCommand(raftlab: Command): void {
  raftlab
    .command("upload")
    .description("send the grades and pages back to Canvas or Moodle")
    .argument("<grades>", "output folder of raftlab grade, for a class from raftlab download")
    .option("--yes", "show the plan, and carry it out without asking; it lowers no grade")
    .option(
      "--replace <name>",
      "agree to lower this student's grade, or to replace one from a person or another graded folder; repeatable",
      collect,
    )
    .addHelpText("after", LMS_NOTES)
    .action(exitsWith(() => load.lms().upload));
}

function addGradeOneCommand(raftlab: Command): void {
  const gradeOne = raftlab
    .command("grade-one")
    .description("grade one submission and write the results for a platform")
    .argument("<submission>", "the submission's folder or zip")
    .option(
      "--write <format=file>",
      "a format and its file: gradescope=results.json, junit=- (standard output); repeatable",
      collect,
    )
    .option("--name <name>", "name of the submission (default: the name of its folder or zip)")
    .option("--submitted <time>", "when it was submitted: a time, or Gradescope's submission_metadata.json");
  withChoices(gradeOne, [...WITHOUT_CLASS, "hiddenTests"])
    .option(...SALT)
    .option("--salt-file <file>", "read the salt from this file; - for standard input")

    .option(...jobsFlag("runs"))
    .option("--timeout <seconds>", "total time limit; unfinished tests get no grade", "900")
    .option(...SANDBOX, "auto")
    .option(...MEMORY)
    .addHelpText("after", GRADE_EXIT_CODES)
    .action(exitsWith(() => load.gradeOne().gradeSubmission));
}

function addBundleCommand(raftlab: Command): void {
  const bundle = raftlab
    .command("bundle")
    .description("build an autograder for a grading platform")
    .argument("<platform>", "gradescope, prairielearn, or classroom50 for a public image without hidden tests")
    .argument("<zip>", "file to write");
  withChoices(bundle, WITHOUT_CLASS)
    .option(...SALT)
    .option("--hidden-tests <when>", HIDDEN_TESTS_HELP, "after_due_date")
    .option("--timeout <seconds>", "time limit for grading; keep it below the platform's own", "540");
  for (const { id, name } of LANGUAGES)
    bundle.option(
      `--${id} <folder>`,
      `also accept ${name} submissions, using the Linux x86-64 toolchain in this folder`,
    );
  bundle
    .option(...SANDBOX, "auto")
    .option(MEMORY[0], "memory limit per child process (default: 512 on Gradescope, otherwise as for grade)")
    .option("--yes", "replace a bundle that has other options, without asking")
    .action(exitsWith(() => load.bundle().bundle));
}

/** Adds the commands that spread a grading over machines, or examine a class. */
function addGradingTools(raftlab: Command): void {
  raftlab
    .command("merge")
    .description("combine the grades from several machines")
    .argument("<grades...>", "folders that raftlab grade --shard wrote")
    .requiredOption("--out <dir>", "output folder for the combined grades")
    .option("--allow-missing", "merge even if some students have no grades")
    .addHelpText("after", GRADE_EXIT_CODES)
    .action(exitsWith(() => load.grade().merge));

  raftlab
    .command("worker")
    .description("process jobs from raftlab grade --queue until Ctrl-C")
    .requiredOption("--queue <url>", "redis://host:port")
    .option(...jobsFlag("lab parts"))
    .option("--timeout <seconds>", "time limit per lab part", "900")
    .option(...SANDBOX, "auto")
    .option(...MEMORY)
    .action(exitsWith(() => load.worker().worker));

  raftlab
    .command("costs")
    .description("show the runs and CPU time needed to grade each lab part")
    .argument("<grades>", "output folder of raftlab grade, with at least one full score")
    .action(exitsWith(() => load.costs().costs));

  raftlab
    .command("jplag-export")
    .description("export submissions for JPlag, a plagiarism detector")
    .argument("<submissions>", "a platform's download, zipped or unpacked, a folder of submissions, or a graded folder")
    .argument("<out>", "an empty or new folder")
    .option("--force", "overwrite this command's earlier output; keep other files")
    .action(exitsWith(() => load.jplagExport().jplagExport));
}

/** Adds the commands that create a course and publish it. */
function addCourseCommands(raftlab: Command): void {
  raftlab
    .command("init")
    .description("create a course: a folder for your settings and tests")
    .argument("<dir>", "folder to create; existing files are never replaced")
    .option(
      "--kit <spec>",
      "where npm gets raftlab: a tarball, a checkout or a git URL (default: the source of this installation)",
    )
    .addOption(
      new Option("--scope <name>", "how strict the tests are; go-labs checks only what MIT's Go labs require").choices(
        SCOPES,
      ),
    )
    .action(exitsWith(() => load.init().init));

  raftlab
    .command("handout")
    .description("write the students' repository to a folder")
    .argument("<out>", "an empty or new folder, or one with an earlier handout")
    .option(
      "--labs <labs>",
      "only these lab parts, such as 2a,2b, plus those already in the folder (default for a new handout: all but electives whose voters change)",
    )
    .option("--packed", "ship only the tester's npm package (the default for a new handout)")
    .option("--no-packed", "also ship the tester's sources, to read")
    .option("--hints", "enable `raftlab hint`, even if the earlier handout disables it")
    .option("--no-hints", "disable `raftlab hint`")
    .option("--force", "overwrite the earlier handout; keep its lab parts, its options and other files")
    .action(exitsWith(() => load.handout().handout));

  raftlab
    .command("site")
    .description("write the playground and the students' pages to .raftlab/site")
    .option(
      "--labs <labs>",
      "only these lab parts, separated by commas: 2a,2b (default: those of the earlier site, or all but electives whose voters change)",
    )
    .option(
      "--examples <dir>",
      "add the example programs in this folder's subfolders, and write .raftlab/lecture-site instead",
    )
    .action(exitsWith(() => load.site().site));

  raftlab
    .command("salt")
    .description("print a new salt, the secret that generates hidden seeds")
    .option("--save", "instead, give the course its salt.txt, unless it has a salt")
    .action(exitsWith(() => load.salt().salt));
}

/** Adds the commands that give each student a different task. */
function addVariantCommands(raftlab: Command): void {
  raftlab
    .command("dialects")
    .description("assign each student a Raft dialect and print the new roster")
    .requiredOption("--roster <csv>", "class roster")
    .option("--salt <text>", "secret that picks the dialects (default: the course's salt)")
    .option("--among <names>", "choose from these dialects, separated by commas (default: all of them)")
    .action(exitsWith(() => load.dialects().dialects));

  raftlab
    .command("hunt")
    .description("write a buggy program for each student to debug")
    .argument("<out>", "an empty or new folder")
    .requiredOption("--lab <lab>", "the lab part that contains the bugs: 2a, 2b, 2c or 2d")
    .option("--roster <csv>", "class roster")
    .option("--names <names>", "student names, separated by commas, instead of a roster")
    .option("--salt <text>", "secret that picks the programs (default: the course's salt)")
    .option(...jobsFlag("programs"))
    .option("--force", "overwrite this command's earlier output; keep other files")
    .addHelpText("after", HUNT_NOTES)
    .action(exitsWith(() => load.hunt().hunt));
}

/** Runs `raftlab replay TOKEN --engine quickjs`, which repeats the run in a second engine. Returns the exit code. */
export function replayInQuickJS(token: string, options: SubmissionOptions): Promise<number> {
  return load.secondEngine().replayInQuickJS(token, options);
}

/** Prepares a command that was given `--grades DIR NAME`. */
export function useGradedRun(command: Command): Promise<void> {
  return load.gradedRun().useGradedRun(command);
}

/** Adds the instructor commands to `raftlab`, ordered and grouped as they appear in the help. */
export function addInstructors(raftlab: Command): void {
  raftlab.commandsGroup("Prepare a course:");
  addCourseCommands(raftlab);
  addBundleCommand(raftlab);
  addVariantCommands(raftlab);

  raftlab.commandsGroup("Grade:");
  addDownloadCommand(raftlab);
  addGradeCommand(raftlab);
  addUploadCommand(raftlab);
  addGradeOneCommand(raftlab);
  addGradingTools(raftlab);

  raftlab.commandsGroup("Measure the tests:");
  addMutantsCommand(raftlab);
}
