#!/usr/bin/env node
/** The `raftlab` command. It loads each subcommand's code on demand, so that `--version` stays fast. */
import "./load-course";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { Command, Option } from "commander";
import { ACCESS_TOKEN } from "./base/access-token";
import { builtPath } from "./base/outputs";
import { expandTildes } from "./base/platform/tilde";
import { kitRoot } from "./base/kit-root";
import { shownLines } from "./base/text/shown";
import { UsageError } from "./base/usage-error";
import { startCommand } from "./build/installed/delegate";
import { chooseSpelling, DEFAULT_IMPL } from "./report/run-commands";
import { TOPIC_NAMES } from "./report/topics";
import { kitVersion } from "./run/kit-identity";
import type { WarmChecker } from "./run/gate/warm-checker";
import { SHRINK_BUDGET_S, SHRINK_WITHIN_S } from "./run/limits";
import { BUDGET } from "./laws/linearizability/budget";
import type { SubmissionOptions } from "./cli/submission";
import type { SearchOptions } from "./cli/student/search";
import type { TestOptions } from "./cli/student/test";
import { exitWhenFlushed, reportError, watchOutput } from "./cli/ending";
import { collect, exitsWith, jobsFlag, MEMORY, SANDBOX, type Flag } from "./cli/shared-options";
import { printToStderr } from "./cli/say";
import { optionsFromEnvironment, VARIABLES } from "./cli/make-variables";
import { LANGUAGES } from "./submission/language-list";

/* oxlint-disable typescript/no-require-imports -- lazily, see above; import() would be asynchronous ESM */
const load = {
  test: () => require("./cli/student/test") as typeof import("./cli/student/test"),
  partByPart: () => require("./cli/student/part-by-part") as typeof import("./cli/student/part-by-part"),
  watch: () => require("./cli/student/watch") as typeof import("./cli/student/watch"),
  rehearse: () => require("./cli/student/rehearse") as typeof import("./cli/student/rehearse"),
  progress: () => require("./cli/student/progress") as typeof import("./cli/student/progress"),
  replay: () => require("./cli/student/failure/replay") as typeof import("./cli/student/failure/replay"),
  export: () => require("./cli/student/failure/export") as typeof import("./cli/student/failure/export"),
  shrink: () => require("./cli/student/failure/shrink") as typeof import("./cli/student/failure/shrink"),
  link: () => require("./cli/student/failure/link") as typeof import("./cli/student/failure/link"),
  hint: () => require("./cli/student/failure/hint") as typeof import("./cli/student/failure/hint"),
  fixed: () => require("./cli/student/failure/fixed") as typeof import("./cli/student/failure/fixed"),
  lastShown: () => require("./cli/student/failure/last-shown") as typeof import("./cli/student/failure/last-shown"),
  search: () => require("./cli/student/search") as typeof import("./cli/student/search"),
  explore: () => require("./cli/student/explore") as typeof import("./cli/student/explore"),
  checkHistory: () => require("./cli/student/check-history") as typeof import("./cli/student/check-history"),
  submitCheck: () => require("./cli/student/submit-check") as typeof import("./cli/student/submit-check"),
  doctor: () => require("./cli/student/doctor") as typeof import("./cli/student/doctor"),
  gradedSandbox: () => require("./cli/graded-sandbox") as typeof import("./cli/graded-sandbox"),
  scope: () => require("./cli/choose-scope") as typeof import("./cli/choose-scope"),
  list: () => require("./cli/student/list") as typeof import("./cli/student/list"),
  live: () => require("./cli/live/live") as typeof import("./cli/live/live"),
  liveCommands: () => require("./cli/live/commands") as typeof import("./cli/live/commands"),
  liveHost: () => require("./cli/live/host") as typeof import("./cli/live/host"),
  liveTest: () => require("./cli/live/compare") as typeof import("./cli/live/compare"),
  liveTorture: () => require("./cli/live/torture") as typeof import("./cli/live/torture"),
};

function findReleased(labs: readonly string[]): readonly string[] {
  const { amongReleased } = require("./course/choose-tests") as typeof import("./course/choose-tests");
  return amongReleased(labs);
}
/* oxlint-enable typescript/no-require-imports */

const LANGUAGE_NAMES = LANGUAGES.map(({ name }) => name).join(" or ");

const EXIT_CODES = `
Exit codes: 0 passed; 1 failed, not started or bad usage; 2 unknown or
interrupted; 3 an error in raftlab or the machine.`;

const REHEARSE_NOTES = `
It stops at the first failure. After Ctrl-C, the same command resumes, unless
your code has changed.${EXIT_CODES}`;

const LAST_FAILURE = `
Without a token, it uses the last failure that you were shown.`;

const FIXED_NOTES = `
Without a token, it checks the last failure that you were shown.
Exit codes: 0 fixed; 1 masked, unchanged or broken elsewhere, or bad usage; 2 no
answer or interrupted; 3 an error in raftlab or the machine.`;

const HINT_NOTES = `
Without a token, the hint is about the last failure that you were shown.
hints.json counts the hints you have used, in case your instructor asks.
Exit codes: 0 success, even if no hint is available; 1 bad usage; 2 unknown or
interrupted; 3 an error in raftlab or the machine.`;

const LINK_NOTES = `
Anyone who has the link can read your code. The code is stored after the # in
the URL, so it is never sent to a server.
Exit codes: 0 printed; 1 no link, or bad usage; 3 an error in raftlab or the
machine.`;

const SHRINK_EXIT_CODES = `
Exit codes are those of the run, also after Ctrl-C: 0 passed; 1 failed, not
started or bad usage; 2 unknown; 3 an error in raftlab or the machine.`;

const EXPORT_EXIT_CODES = `
Exit codes: 0 exported, even if the run failed; 1 no run to export, or bad
usage; 2 interrupted; 3 an error in raftlab or the machine.`;

const HISTORY_EXIT_CODES = `
Exit codes: 0 linearizable; 1 not linearizable, or bad usage; 2 unknown: the
budget ran out, or the file is unreadable, empty or malformed; 3 an error in
raftlab or the machine.`;

/**
 * The commands for instructors. They are in a separate bundle (cli/instructor/instructors.ts), which handouts don't
 * include.
 */
const INSTRUCTOR_COMMANDS = [
  "mutants",
  "download",
  "grade",
  "upload",
  "grade-one",
  "merge",
  "costs",
  "worker",
  "salt",
  "bundle",
  "handout",
  "jplag-export",
  "hunt",
  "init",
  "site",
  "dialects",
];

/** The commands that run one submission. */
const SUBMISSION_COMMANDS = ["test", "replay", "export", "link", "shrink", "fixed", "explore"];

/** All commands that compile or run a submission. */
const CONFINED_COMMANDS = [...SUBMISSION_COMMANDS, "rehearse", "search", "hint", "submit-check", "progress", "live"];

interface Instructors {
  addInstructors(raftlab: Command): void;
  replayInQuickJS(token: string, options: SubmissionOptions): Promise<number>;
  useGradedRun(command: Command): Promise<void>;
}

/** Adds the options that only instructors get, since a handout has no grades folder and no second JavaScript engine. */
function addInstructorsOptions(raftlab: Command, instructors: () => Instructors): void {
  for (const command of raftlab.commands.filter((each) => CONFINED_COMMANDS.includes(each.name())))
    command.hook("preAction", () => load.gradedSandbox().confineGradedRun(command));
  for (const command of raftlab.commands.filter((each) => SUBMISSION_COMMANDS.includes(each.name()))) {
    command.option(
      "--grades <dir name...>",
      "use a graded submission: give the grades folder, then the name of a submission or a student",
    );
    command.hook("preAction", async () => {
      if (command.opts<SubmissionOptions>().grades === undefined) return;
      await instructors().useGradedRun(command);
      load.scope().chooseScope(command.opts());
    });
  }
  const engine = new Option(
    "--engine <name>",
    "also replay the run in another JavaScript engine and compare the traces",
  );
  const replay = raftlab.commands.find((each) => each.name() === "replay")!;
  replay.addOption(engine.choices(["quickjs"])).hook("postAction", async (command) => {
    const { engine: name, ...options } = command.opts<SubmissionOptions & { engine?: string }>();
    if (name === undefined) return;
    const code = await instructors().replayInQuickJS(command.processedArgs[0] as string, options);
    process.exitCode ||= code;
  });
}

function addInstructors(raftlab: Command): void {
  const bundle = join(kitRoot(), builtPath("instructors.js"));
  const hasBundle = existsSync(bundle);
  // oxlint-disable-next-line typescript/no-require-imports -- it may not be there
  const load = (): Instructors => require(bundle) as Instructors;
  if (hasBundle) addInstructorsOptions(raftlab, load);
  // Don't load the instructors' bundle for a student's command, because that would take a third of the startup time.
  if (raftlab.commands.some((each) => each.name() === process.argv[2])) return;
  if (hasBundle) return load().addInstructors(raftlab);
  // In a handout, add hidden stubs that explain why these commands are missing.
  for (const name of INSTRUCTOR_COMMANDS) {
    const command = raftlab
      .command(name, { hidden: true })
      .allowUnknownOption()
      .allowExcessArguments()
      .helpOption(false);
    command.action(() => {
      throw new UsageError(`raftlab ${name} needs the instructor's repository. It isn't part of the student handout.`);
    });
  }
}

/** Returns ` (PAGE)` if that page exists. A handout includes only docs/students. */
function docsReference(page: string): string {
  return existsSync(join(kitRoot(), page)) ? ` (${page})` : "";
}

const IMPL = "the submission: a folder, a copy of the handout, or a zip";
const RESULT_FILE: Flag = ["--json <file>", `write the result to a file${docsReference("docs/reference/json.md")}`];

interface TestModes {
  watch?: boolean;
  partByPart?: boolean;
}

function addTestCommand(raftlab: Command, checker: WarmChecker | undefined): void {
  raftlab
    .command("test")
    .description("run tests on many seeds")
    .argument("[what...]", 'lab parts (2a), tests (2a/initial-election), or "mine" for your own tests; all by default')
    .option("--impl <path>", IMPL, DEFAULT_IMPL)
    .option(
      "--protocol <name>",
      "the submission's protocol, if it differs from the lab's; use \"plain\" to check only the laws that all protocols share",
    )
    .option("--name <text>", "only tests with this text in their name or title")
    .option("--beyond", "only the ungraded tests that go beyond your course")
    .option("--seeds <seeds>", "quick, grade, a number of seeds (50) or a range (1..1000) (default: quick)")
    .option("--seed <n>", "only this seed")
    .option("--base <n>", "first seed to use, unless --seeds is a range", "1")
    .option(...jobsFlag("runs"))
    .option(...SANDBOX, "none")
    .option(...MEMORY)
    .option("--json <file>", `write the results to a file${docsReference("docs/reference/json.md")}`)
    .option("--keep-going", "run all seeds of a test, even after one fails")
    .option("--first", "stop at the first test that fails")
    .addOption(
      new Option("--part-by-part", "run the lab parts in turn, and stop after the first that doesn't pass").conflicts([
        "json",
        "lcov",
      ]),
    )
    .option("--all", "show every test and every failure in full, and continue after an endless loop")
    .option("--verbose", "also show the servers' output for passing runs")
    .option("--lcov <file>", "write which lines ran, as lcov for editors")
    .option("--marks", "for test authors: show how often each goal and each step of a test was reached")
    .option("--no-shrink", `don't spend up to ${SHRINK_WITHIN_S} s looking for a smaller version of the first failure`)
    .option("--watch", "run again after each change; with --part-by-part, go through the steps one at a time")
    .option(VARIABLES, "also read options from the environment, as make does: SEED=7, TEST=election")
    .option("--in-process", "run one seed in this process, for a debugger; disables the time and memory limits")
    .addHelpText("after", EXIT_CODES)
    .action(async (what: string[], { watch, partByPart, ...typed }: TestOptions & TestModes) => {
      const options = { ...typed, checker };
      if (watch) await (partByPart ? load.watch().watchPartByPart : load.watch().watch)(what, options);
      const test = partByPart ? load.partByPart().testPartByPart : load.test().test;
      process.exitCode = await test(what, options);
    });
}

function addRehearseCommand(raftlab: Command): void {
  raftlab
    .command("rehearse")
    .description("play the grader's runs ten times, each time on new seeds")
    .argument("<labs...>", "lab parts (2a) or whole labs (2)")
    .option("--impl <path>", IMPL, DEFAULT_IMPL)
    .option("--protocol <name>", "the submission's protocol, if it differs from the lab's")
    .option(...jobsFlag("runs"))
    .addHelpText("after", REHEARSE_NOTES)
    .action(exitsWith(() => load.rehearse().rehearse));
}

function addProgressCommand(raftlab: Command): void {
  raftlab
    .command("progress")
    .description("show your points in all lab parts, from your latest runs")
    .option("--impl <dir>", "folder of the submission", DEFAULT_IMPL)
    .option("--protocol <name>", "show only the lab parts of this protocol and the services built on it")
    .action(exitsWith(() => load.progress().progress));
}

/** Adds a command that takes the token of one run. */
function addRunCommand(raftlab: Command, name: string, description: string, token = "<token>"): Command {
  return raftlab
    .command(name)
    .description(description)
    .argument(token, "the run's token, such as 2a/initial-election/7")
    .option("--impl <path>", IMPL, DEFAULT_IMPL);
}

/** Returns a command's options, with `impl` only if the user gave it. */
function withoutDefaultImpl(command: Command): object {
  const options = command.optsWithGlobals();
  return command.getOptionValueSource("impl") === "default" ? { ...options, impl: undefined } : options;
}

/** Fills in a missing token, and by default the folder, from the last failure shown. A graded run has no default. */
function defaultToLastFailure(command: Command): void {
  const typedOptions: Partial<SubmissionOptions> = withoutDefaultImpl(command);
  if (typedOptions.grades !== undefined) return;
  const typed = command.processedArgs[0] as string | undefined;
  const { token, impl } = load.lastShown().chooseFailure(typed, typedOptions.impl);
  command.processedArgs[0] = token;
  if (typed) return;
  command.setOptionValue("impl", impl);
  load.scope().chooseScope({ impl });
}

function addReplayCommand(raftlab: Command): void {
  addRunCommand(raftlab, "replay", "repeat a run exactly", "[token]")
    .hook("preAction", defaultToLastFailure)
    .addHelpText("after", LAST_FAILURE)
    .option("--trace <file>", "write the run's trace, one event per line (JSONL)")
    .option("--log", "print the whole run, with a column for each server")
    .option("--html <file>", "write the run's timeline as a self-contained web page")
    .option(...RESULT_FILE)
    .option(
      "--expect <what>",
      "compare the replay with an earlier --json file or an expected value (kit:HASH, submission:HASH, trace:HASH or node:MAJOR); repeatable",
      collect,
    )
    .option("--verbose", "show the servers' output even if the run passes")
    .option("--env <name=value>", "set an environment variable for the servers; repeatable", collect)
    .option("--in-process", "run in this process, for a debugger; disables the time and memory limits")
    .option(
      "--break <event>",
      "run in this process and pause the debugger at an event: give its number, a time such as 1.204s, or the word violation",
    )
    .addHelpText("after", EXIT_CODES)
    .action(exitsWith(() => load.replay().replay));
}

function addExportCommand(raftlab: Command): void {
  raftlab
    .command("export")
    .description("export a run for Perfetto, slides, a terminal or your own tool")
    .argument("<token>", "the run's token, such as 2a/initial-election/7")
    .option(
      "--to <format>",
      "perfetto (open it on ui.perfetto.dev), jsonl (one event per line), log (a column for each server), svg (an animation) or test (a counterexample for my-tests/)",
    )
    .option("--impl <path>", IMPL, DEFAULT_IMPL)
    .option("--out <file>", "write to a file instead of standard output")
    .option("--topics <topics>", `include only these log topics, separated by commas: ${TOPIC_NAMES.join(", ")}`)
    .option("--ignore <topics>", "include all log topics except these")
    .option("--from <seconds>", "start the animation at this virtual time, and play every event instead of a summary")
    .option("--until <seconds>", "end the animation at this virtual time, and play every event instead of a summary")
    .addHelpText("after", EXPORT_EXIT_CODES)
    .action(exitsWith(() => load.export().exportRun));
}

function addShrinkCommand(raftlab: Command): void {
  addRunCommand(raftlab, "shrink", "turn a failure into a short counterexample", "[token]")
    .hook("preAction", defaultToLastFailure)
    .addHelpText("after", LAST_FAILURE)
    .option("--budget <seconds>", "how long to search, in CPU seconds of a typical machine", String(SHRINK_BUDGET_S))
    .option(...RESULT_FILE)
    .addHelpText("after", SHRINK_EXIT_CODES)
    .action(exitsWith(() => load.shrink().shrink));
}

function addHintCommand(raftlab: Command): void {
  addRunCommand(raftlab, "hint", "give the next hint about the cause of a failure", "[token]")
    .addHelpText("after", HINT_NOTES)
    .action(exitsWith(() => load.hint().hint, withoutDefaultImpl));
}

function addLinkCommand(raftlab: Command): void {
  addRunCommand(raftlab, "link", "print a link that opens your code and a run in a browser")
    .option("--site <address>", "URL of the playground (default: your course's)")
    .addHelpText("after", LINK_NOTES)
    .action(exitsWith(() => load.link().link));
}

function addFixedCommand(raftlab: Command): void {
  addRunCommand(raftlab, "fixed", "check whether your edit fixed a failure or only hid it", "[token]")
    .option(...jobsFlag("runs"))
    .option(...RESULT_FILE)
    .addHelpText("after", FIXED_NOTES)
    .action(exitsWith(() => load.fixed().fixed, withoutDefaultImpl));
}

function addSearchCommands(raftlab: Command): void {
  raftlab
    .command("search")
    .description("run a guided search for failures, which you can resume later")
    .argument("[what...]", "lab parts (2c) and tests", ["2a", "2b", "2c", "2d"])
    .option("--impl <path>", IMPL, DEFAULT_IMPL)
    .option("--minutes <n>", "how long to search", "5")
    .option(...jobsFlag("runs"))
    .option("--fresh", "start over instead of continuing an earlier search")
    .option("--json <file>", "write the search's results to a file")
    .addHelpText("after", EXIT_CODES)
    .action(async (what: string[], options: SearchOptions, command: Command) => {
      const names = command.args.length > 0 ? what : findReleased(what);
      process.exitCode = await load.search().search(names, options);
    });

  raftlab
    .command("explore")
    .description("try every small deviation from a fault-free run")
    .argument("<lab>", "2a to 2d, vr-1, vr-2, px-1 or px-2; servers also crash in 2c, 2d, vr-2 and px-2")
    .option("--impl <path>", IMPL, DEFAULT_IMPL)
    .option("--protocol <name>", "the submission's dialect of Raft, if it differs from the course's")
    .option("--servers <n>", "number of servers", "3")
    .option("--deviations <n>", "maximum number of deviations in one schedule", "2")
    .option("--within <n>", "deviate only within the first n events of the run", "100")
    .option("--random <n>", "also try n schedules with random link speeds", "0")
    .option("--depth <n>", "bug depth for random schedules: how many ordering constraints a bug needs", "3")
    .option("--seed <n>", "seed of the fault-free run", "1")
    .option(...jobsFlag("runs"))
    .option("--keep-going", "look for all violations, not only the first")
    .option("--fresh", "start over instead of continuing an earlier search")
    .option("--json <file>", "write the search's results to a file")
    .addHelpText("after", EXIT_CODES)
    .action(exitsWith(() => load.explore().explore));
}

const LIVE_NOTES = `
The service is reachable only from this machine. From another terminal:
  raftlab live kill S1        (also restart, pause and resume)
  raftlab live cut S0 S1      (one way; cut S0 isolates S0; heal reconnects)
  raftlab live loss 10        (percent of all messages)
  raftlab live network NAME   (any value of --net)

A network's file is JSON. "S0 S1" is the link from S0 to S1:
  { "delayMs": [20, 60], "losePercent": 1,
    "links": { "S0 S1": { "delayMs": [200, 250] } } }
You can also set duplicatePercent and reorderPercent.`;

const HOST_NOTES = `
All machines need the same version of the tester. Yours controls the others.

1. Choose a secret of at least eight characters. Put it in the environment
   variable RAFTLAB_SECRET, in each terminal that you use. Anyone who knows the
   secret can run code on these machines.
2. On each of the other machines, run this command.
3. On your machine, open an SSH tunnel to each, to encrypt the traffic:
     ssh -N -L 7111:localhost:7110 alice &
     ssh -N -L 7112:localhost:7110 bob &
4. Start the cluster with one address for each server. "here" is your machine:
     raftlab live --hosts here,localhost:7111,localhost:7112

If a machine becomes unreachable, its server counts as killed. Run this command
there again, and restart the server.

On a network that you trust, you can skip the tunnels. Start each host with
--listen ADDRESS:7110, and list that address.`;

const DATA: Flag = ["--data <dir>", "folder for the servers' disks and recordings (default: .raftlab/live)"];

function addLiveCommand(raftlab: Command): void {
  const live = raftlab
    .command("live")
    .description("run your servers as real processes, and use them with curl")
    .option("--impl <path>", IMPL, DEFAULT_IMPL)
    .option("--lab <lab>", "3a runs the key/value service; 2c runs your Raft with a small log service", "3a")
    .option("--protocol <name>", "the submission's protocol, if it differs from the lab's")
    .option("--servers <n>", "number of servers", "3")
    .option("--port <n>", "port of the service", "7100")
    .option(
      "--net <network>",
      "reliable, unreliable, duplicating, reordering, or a file that describes a network",
      "reliable",
    )
    .option("--disk <kind>", "real or lossy; with lossy, a killed server loses its unsynced writes", "real")
    .option(
      "--max-raft-state <bytes>",
      "Raft state size that triggers a snapshot, as in Lab 3B; -1 for no snapshots",
      "-1",
    )
    .option("--seed <n>", "seed of the servers' random numbers", "1")
    .option("--hosts <list>", "one machine for each server: here,alice:7110,bob:7110")
    .option(...DATA)
    .option("--fresh", "start with empty disks")
    .option("--respawn", "restart a server one second after it exits")
    .addHelpText("after", LIVE_NOTES)
    .hook("preAction", rejectUnknownSubcommand)
    .action(exitsWith(() => load.live().live, withReleasedLab));
  addLiveTests(live);
  addLiveTools(live);
  // Allowed last, so that the subcommands don't inherit the setting.
  live.allowExcessArguments();
}

/**
 * Commander would report a mistyped subcommand as "too many arguments", because the parent has an action of its own.
 */
function rejectUnknownSubcommand(parent: Command, chosen: Command): void {
  const [word] = parent.args;
  if (chosen !== parent || word === undefined) return;
  throw new UsageError(`There is no command "live ${word}". See raftlab live --help.`);
}

/**
 * Returns the options of a live command. If the default lab part hasn't been released yet, a released one replaces it.
 */
function withReleasedLab(command: Command): object {
  const options = command.optsWithGlobals<{ lab: string }>();
  if (command.getOptionValueSourceWithGlobals("lab") !== "default") return options;
  return { ...options, lab: findReleased([options.lab])[0] };
}

/** Adds the subcommands that start their own cluster. */
function addLiveTests(live: Command): void {
  live
    .command("torture")
    .description("kill, pause and cut off servers under load, then check the run")
    .option("--minutes <n>", "how long to run", "1")
    .option("--clients <n>", "number of clients", "4")
    .action(exitsWith(() => load.liveTorture().tortureLive, withReleasedLab));
  live
    .command("test")
    .description("run tests in the simulator and on real processes, and compare")
    .argument("[what...]", "lab parts (2a) and tests (2a/initial-election); all by default")
    .option("--seeds <k>", "number of seeds, or a range (1..3)", "1")
    .option(...jobsFlag("runs"))
    .action(exitsWith(() => load.liveTest().testLive));
}

/** Adds the subcommands that work with a running cluster. */
function addLiveTools(live: Command): void {
  live
    .command("host")
    .description("run servers for a cluster on another machine (live --hosts)")
    .option("--listen <address>", "address and port to listen on", "127.0.0.1:7110")
    .option("--data <dir>", "folder for the servers' disks and recordings (default: .raftlab/host)")
    .addHelpText("after", HOST_NOTES)
    .action(exitsWith(() => load.liveHost().hostLive));
  live
    .command("load")
    .description("measure the running cluster's speed and check its replies")
    .option("--clients <n>", "number of clients", "8")
    .option("--seconds <n>", "how long to run", "10")
    .option("--history <file>", "write the clients' history in Jepsen's format (EDN)")
    .option(...DATA)
    .action(exitsWith(() => load.liveCommands().loadLive));
  live
    .command("record")
    .description("save the cluster's recording as one file for raftlab replay")
    .argument("<file>", "the file to write")
    .option(...DATA)
    .action(exitsWith(() => load.liveCommands().recordLive));
  for (const verb of ["kill", "restart", "pause", "resume", "cut", "heal", "loss", "network"]) {
    live
      .command(verb, { hidden: true })
      .argument("[words...]")
      .option(...DATA)
      .action(exitsWith(() => load.liveCommands().controlLive.bind(undefined, verb)));
  }
}

function addListCommand(raftlab: Command): void {
  raftlab
    .command("list")
    .description("list the tests, with points and seeds")
    .argument("[what...]", "lab parts and tests; all by default")
    .option(
      "--impl <path>",
      `list the tests that count for this submission; fewer may count if it is written in ${LANGUAGE_NAMES}`,
    )
    .action(exitsWith(() => load.list().list));
}

function addCheckHistoryCommand(raftlab: Command): void {
  raftlab
    .command("check-history")
    .description("check whether a key/value or register history is linearizable")
    .argument(
      "<file>",
      `a trace, or a history in Jepsen's format${docsReference("docs/reference/check-history.md")}; - for standard input`,
    )
    .option("--model <model>", "key-value, register, or auto to detect the model from the first operation", "auto")
    .option("--budget <steps>", `how many operations the search may try for one key (default: ${BUDGET.steps})`)
    .option("--html <file>", "write the history as a self-contained web page")
    .option("--json <file>", `write the verdict to a file${docsReference("docs/reference/check-history.md")}`)
    .addHelpText("after", HISTORY_EXIT_CODES)
    .action(exitsWith(() => load.checkHistory().checkHistory));
}

function addSubmitCheckCommand(raftlab: Command): void {
  raftlab
    .command("submit-check")
    .description("check that the grader will accept your files")
    .argument("[labs...]", "the lab parts that you are submitting; the course's by default")
    .option("--impl <dir>", "the submission's folder or zip", DEFAULT_IMPL)
    .option("--protocol <name>", "the submission's protocol, if it differs from the lab's")
    .option("--json <file>", "write the result to a file")
    .addOption(new Option("--push").hideHelp())
    .addHelpText(
      "after",
      "\nExit codes: 0 all of these lab parts can be graded; 1 some can't, or bad\nusage; 3 an error in raftlab or the machine.",
    )
    .action(exitsWith(() => load.submitCheck().submitCheck));
}

function addDoctorCommand(raftlab: Command): void {
  raftlab
    .command("doctor")
    .description("check this machine's setup, and print details for a bug report")
    .option(...MEMORY)
    .addHelpText(
      "after",
      "\nExit codes: 0 the self-test passes in every sandbox; 2 interrupted; 3 it fails\nin at least one.",
    )
    .action(exitsWith(() => load.doctor().doctor));
}

/** Adds the students' commands, grouped and ordered as in the help. */
function addStudents(raftlab: Command, checker: WarmChecker | undefined): void {
  raftlab.commandsGroup("Test your code:");
  addTestCommand(raftlab, checker);
  addRehearseCommand(raftlab);
  addProgressCommand(raftlab);
  addListCommand(raftlab);
  addSubmitCheckCommand(raftlab);

  raftlab.commandsGroup("Understand a failure:");
  addReplayCommand(raftlab);
  addHintCommand(raftlab);
  addShrinkCommand(raftlab);
  addFixedCommand(raftlab);
  addExportCommand(raftlab);
  addLinkCommand(raftlab);

  raftlab.commandsGroup("Go beyond the tests:");
  addSearchCommands(raftlab);
  addLiveCommand(raftlab);
  addCheckHistoryCommand(raftlab);

  raftlab.commandsGroup("Get help:");
  addDoctorCommand(raftlab);
  raftlab.helpCommand("help [command]", "show the options of a command");
}

/** Commander takes any word as an option's value, so `--json --verbose` would write a file named `--verbose`. */
function checkPaths(command: Command): void {
  for (const option of command.options.filter(({ flags }) => /<(file|dir|path)>/.test(flags))) {
    const value: unknown = command.getOptionValue(option.attributeName());
    if (typeof value === "string" && value.startsWith("--"))
      throw new UsageError(`${option.long} needs a path, but ${value} looks like an option.`);
  }
}

export function program(checker?: WarmChecker): Command {
  const raftlab = new Command("raftlab")
    .description("Tests the Raft labs in virtual time. Every run can be replayed.")
    .version(kitVersion())
    .addHelpText("after", EXIT_CODES)
    // Commander's errors quote user input, so escape them.
    .configureOutput({ writeErr: (text) => printToStderr(shownLines(text)) })
    .exitOverride();

  raftlab.hook("preAction", (_, command) => checkPaths(command));
  // A submission's language may select the scope, which must be set before any test is looked up.
  raftlab.hook("preAction", (_, command) => {
    const typedOptions = command.opts<Partial<SubmissionOptions>>();
    if (typedOptions.impl !== undefined && !typedOptions.grades) load.scope().chooseScope({ impl: typedOptions.impl });
  });
  addStudents(raftlab, checker);
  addInstructors(raftlab);
  // Show only command names, because their arguments would leave no room for the descriptions in 80 columns.
  raftlab.configureHelp({ subcommandTerm: (command) => command.name() });
  return raftlab;
}

/** The commands that write their results to files. They keep running even if nothing reads their output. */
const FILE_WRITING_COMMANDS = new Set([
  "download",
  "upload",
  "grade",
  "grade-one",
  "merge",
  "worker",
  "bundle",
  "handout",
  "jplag-export",
  "mutants",
]);

/**
 * Replaces `--variables` with the options from the environment. With `--watch`, those options are always inserted,
 * before the typed ones, so that typed options override them.
 */
function withVariables(argv: readonly string[]): string[] {
  const isWatch = argv[2] === "test" && argv.includes("--watch");
  const words = isWatch ? [...argv.slice(0, 3), VARIABLES, ...argv.slice(3)] : argv;
  return words.flatMap((word) => (word === VARIABLES ? optionsFromEnvironment(process.env) : [word]));
}

/** @param checker a type checker that the launcher has started for `test` */
export function main(checker?: WarmChecker): void {
  // Other commands run students' code, and pass the environment on to some of their children.
  if (!["download", "upload"].includes(process.argv[2])) delete process.env[ACCESS_TOKEN];
  chooseSpelling(process.env);
  watchOutput(() => FILE_WRITING_COMMANDS.has(process.argv[2]));
  // Make sure that we can read the files that we write, regardless of the shell's umask.
  const umask = process.umask(0o077);
  process.umask(umask & 0o077);

  // Report uncaught errors like any other. Node would print their text unescaped.
  process.on("uncaughtException", (error) => process.exit(reportError(error)));

  program(checker)
    .parseAsync(expandTildes(withVariables(process.argv)))
    .catch((error: unknown) => (process.exitCode = reportError(error)))
    .finally(() => checker?.close())
    .finally(exitWhenFlushed);
}

export { reportError };

export function start(): void {
  startCommand(() => ({ main, reportError }));
}

// The test for docs/reference/commands.md imports this file only to read the help.
if (require.main === module) start();
