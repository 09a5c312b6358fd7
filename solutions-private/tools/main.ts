/**
 * `npm run tools`: the maintainers' command. It measures the kit and writes generated files.
 *
 * A tool imports the kit's internals, so it adds work to every change of them. It stays only if a page quotes its
 * result, a table comes from it, a released command needs it, or it checks what no test does.
 */
import "../../tester/load-course";
import { mkdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { Argument, Command, InvalidArgumentError, Option } from "commander";
import { kitRoot } from "../../tester/base/kit-root";
import { builtPath } from "../../tester/base/outputs";
import { reportError, watchOutput } from "../../tester/cli/ending";
import { findErrors } from "./bank/errors";
import { allProtocols } from "../programs/bank";
import { checkGoals } from "./bank/plan/goals";
import { checkMargins } from "./bank/plan/margins";
import { measureStories } from "./bank/plan/stories";
import { compareWith, measureWeights } from "./bank/series";
import { TRIAL_NAMES, tryCommand, type TrialName } from "./bank/try-command";
import { countWork } from "./budgets/work";
import { writeClassTo } from "./classroom/classroom";
import { buildAndRun, RESULTS, run, say } from "./commands";
import { demo } from "./demo/main";
import { compareEngines } from "./engines";
import { measureFrames } from "./frames/main";
import { bundleSuites } from "./judge/bundle";
import { JUDGE_PARTS, mutateJudge } from "./judge/main";
import { expandTildes } from "../../tester/base/platform/tilde";
import { METHODS } from "./methods";
import { DEFAULTS, type MutateOptions } from "./mutate/options";
import { LISTS } from "./mutate/report";
import { askOracle } from "./oracle/main";
import { bench } from "./bench";
import { benchGroups } from "./bench-groups";
import { writeScenes } from "./scenes";
import { writeReading } from "./reading/main";
import { STEP_NAMES, trySystem } from "./systems/main";
import { showStatus, trust, writePage, type TrustOptions } from "./trust/trust";
import { measureWaiting } from "./waiting/main";
import { runZoo } from "./zoo";

const TRUST_MINUTES = 100;

const NOTES = `
Long measurements resume after Ctrl-C. A tool's --help describes its method.
Exit codes: 0 nothing found; 1 something found, or bad usage; 2 interrupted;
3 an error in raftlab or the machine.`;

function positive(text: string): number {
  if (Number.isFinite(Number(text)) && Number(text) > 0) return Number(text);
  throw new InvalidArgumentError("It must be a number above 0.");
}

function whole(text: string): number {
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new InvalidArgumentError("It must be a whole number above 0.");
}

function jobsOption(what: string): Option {
  const option = new Option("--jobs <n>", `${what} to run in parallel`);
  return option.argParser(whole).default(availableParallelism(), "all cores");
}

/** Turns a tool, which returns an exit code, into a command's action. */
function exitWith<Args extends unknown[]>(tool: (...args: Args) => number | Promise<number>) {
  return async (...args: Args): Promise<void> => {
    mkdirSync(join(kitRoot(), RESULTS), { recursive: true });
    process.exitCode = await tool(...args);
  };
}

function addMeasurements(tools: Command): void {
  tools.commandsGroup("Measure the tests:");
  tools
    .command("trust")
    .description("run a campaign, and write the trust page")
    .option("--minutes <n>", "the time budget, including earlier runs", positive, TRUST_MINUTES)
    .addOption(
      new Option("--only <series>", "run only one series").choices([
        "wrong",
        "correct",
        "fakes",
        "edits",
        "fixes",
        "walks",
      ]),
    )
    .addOption(jobsOption("programs"))
    .option("--fresh", "discard earlier results")
    .option("--status", "only show the campaign's progress")
    .option("--page", "only write the page from the stored evidence")
    .action(
      exitWith((options: TrustOptions & { status?: boolean; page?: boolean }) => {
        if (options.status) return showStatus(options.minutes);
        return options.page ? writePage() : trust(options);
      }),
    );
  tools
    .command("compare")
    .description("show which verdicts differ in another checkout")
    .argument("<dir>", "a checkout in which `make build` has run")
    .action(exitWith(compareWith));
  tools
    .command("oracle")
    .description("compare the laws with a second specification")
    .option("--runs <n>", "the number of test runs", whole, 10_000)
    .action(exitWith(({ runs }: { runs: number }) => askOracle(runs)));
  tools
    .command("try")
    .description("run a student command on buggy programs")
    .addArgument(new Argument("<command>", "the command").choices(TRIAL_NAMES))
    .option("--count <n>", "the number of buggy programs", whole, 5)
    .action(exitWith((name: TrialName, { count }: { count: number }) => tryCommand(name, count)));

  tools.commandsGroup("Check the points and the plan:");
  tools.command("weights").description("measure each test's share of bugs caught").action(exitWith(measureWeights));
  planTool(tools, "goals", "check that the tests reach their goals with every design")
    .option("--follow-ups", "also run the audits and the walks")
    .option("--marks", "list the steps that were missed on the way to a missed goal")
    .option("--branches", "list the branches that no run takes")
    .action(exitWith(checkGoals));
  planTool(tools, "margins", "check that no bug is caught by luck")
    .option("--write", "store the tests that caught each program, to try them first next time")
    .action(exitWith(checkMargins));
  planTool(tools, "stories", "measure what each story of faults catches and costs").action(exitWith(measureStories));
}

function planTool(tools: Command, name: string, description: string): Command {
  const words = (text: string): string[] => text.split(",");
  return tools
    .command(name)
    .description(description)
    .argument("[programs...]", "names in the bank, or folders with a slash (default: the whole bank)")
    .option("--labs <names>", "labs, lab parts or tests, separated by commas", words)
    .option("--salts <texts>", "any texts, separated by commas; each gives other seeds", words)
    .addOption(jobsOption("programs"));
}

function addMutate(tools: Command): void {
  const words = (text: string): string[] => text.split(",");
  tools.commandsGroup("Measure the diagnosis:");
  tools
    .command("mutate")
    .description("plant generated bugs and score the diagnosis")
    .argument("<dir>", "a correct program in TypeScript")
    .option("--labs <names>", "labs, lab parts or tests, separated by commas", words, DEFAULTS.labs)
    .option("--protocol <name>", "the program's protocol (default: that of the labs)")
    .option("--only <ids>", "run these mutants instead of a sample", words)
    .option("--seed <n>", "the seed of the sample", whole, DEFAULTS.seed)
    .option("--failing <n>", "stop after this many mutants fail (default: try all)", whole)
    .option("--seeds <seeds>", "the seeds of each test: quick, grade or a number", DEFAULTS.seeds)
    .option("--base <n>", "the first of these seeds", whole, DEFAULTS.base)
    .option("--follow-ups", "also run the audits and the search")
    .option("--verdicts", "only report which mutants fail; don't score the diagnosis")
    .option("--effort <percent>", "the percentage of these runs to spend on a survivor", positive, DEFAULTS.effort)
    .option("--minutes <n>", "start no new mutant after this time", positive)
    .addOption(jobsOption("mutants"))
    .option("--journal <file>", `where to store the results (default: in ${RESULTS})`)
    .option("--fresh", "discard earlier results")
    .option("--rescore", "try no new mutants: only score the failing ones again")
    .addOption(new Option("--list <names...>", "print these lists").choices(Object.keys(LISTS)))
    .option("--write <out>", "only write a folder for each mutant")
    // Imported lazily, because this tool loads the TypeScript compiler, which is slow to load and which no other tool
    // needs.
    .action(
      exitWith(async (dir: string, options: MutateOptions) => (await import("./mutate/main.js")).mutate(dir, options)),
    );
}

function addFrames(tools: Command): void {
  tools
    .command("frames")
    .description("count how often a failure's code frames show the mistake")
    .argument("[programs...]", "folders with a changes.json (default: those in programs/frames)")
    .addOption(jobsOption("mistakes"))
    .option("--fresh", "run the tests again, and don't reuse their failures")
    .option("--patterns", "also count the right frames that need each pattern on names")
    .action(exitWith(measureFrames));
  tools
    .command("claims")
    .description("hold the diagnoses against the servers' fields")
    // Imported lazily, like mutate.
    .action(exitWith(async () => (await import("./claims/main.js")).checkClaims()));
}

function addTrials(tools: Command): void {
  tools.commandsGroup("Check the kit:");
  tools
    .command("mutate-judge")
    .description("plant faults in the code that decides a grade")
    .addArgument(new Argument("[parts...]", "all by default").choices(JUDGE_PARTS))
    .option("--files <paths...>", "mutate only these files of one part, or lines as in FILE:10-20")
    .addOption(jobsOption("mutants"))
    .option("--fresh", "discard earlier results")
    .action(exitWith(mutateJudge));
  // Stryker runs this command in its copy of the kit.
  tools.command("bundle-suites <suites...>", { hidden: true }).action(bundleSuites);
  tools
    .command("fuzz")
    .description("send malformed input to every boundary")
    .option("--cases <n>", "the total number of cases", whole, 100_000)
    .option("--seed <n>", "the seed of the cases", "1")
    .option("--only <boundary>", "one boundary, such as effects")
    .option("--fresh", "discard earlier results")
    .action(
      exitWith(({ cases, seed, only, fresh }: { cases: number; seed: string; only?: string; fresh?: boolean }) =>
        buildAndRun("fuzz.js", [], { CASES: String(cases), SEED: seed, ONLY: only, FRESH: fresh ? "1" : undefined }),
      ),
    );
  tools
    .command("errors")
    .description("run buggy programs through all tests and list internal errors")
    .addOption(new Option("--protocol <name>", "the protocol of the programs").choices(allProtocols).default("raft"))
    .option("--seed <n>", "the seed of the runs", whole, 1)
    .option("--sample <n>", "the number of buggy programs (default: all)", whole)
    .option("--skip <n>", "skip this many programs, to continue after a sample", whole)
    .option("--plain", "skip audits and search")
    .action(exitWith(findErrors));
  tools
    .command("engines")
    .description("compare traces with QuickJS")
    .option("--runs <n>", "the number of runs per program (default: all)", whole)
    .action(exitWith(({ runs = Infinity }: { runs?: number }) => compareEngines(runs)));
  // The test of the budgets runs this command, because runs take almost twice as long inside jest.
  tools
    .command("count-work <labs...>", { hidden: true })
    .action(async (labs: string[]) => say(JSON.stringify(await countWork(labs))));
  tools.command("zoo").description("run the hostile programs in every sandbox").action(exitWith(runZoo));
  tools
    .command("systems")
    .description("try the main commands on this machine")
    .addArgument(new Argument("[steps...]", "all by default").choices(STEP_NAMES))
    .option("--copies <n>", "copies of the reference to grade", whole, 3)
    .option("--sandbox <kind>", "the sandbox to grade in", "auto")
    .option("--labs <labs>", "the lab parts to grade", "2a")
    .action(exitWith(trySystem));
  tools
    .command("windows")
    .description("try the main commands under Wine, with Node for Windows")
    .argument("<wine>", "the program that starts Wine 10 or later")
    .argument("<node>", "the node.exe of Node 26")
    .allowUnknownOption()
    .allowExcessArguments()
    .addHelpText("after", "\nAll other arguments are passed to `systems`.")
    .action(
      exitWith((wine: string, node: string, _: object, { args }: Command) =>
        run("bash", [
          "solutions-private/tools/systems/wine.sh",
          wine,
          node,
          builtPath("tools.js"),
          "systems",
          ...args.slice(2),
        ]),
      ),
    );

  tools.commandsGroup("Measure speed:");
  tools
    .command("waiting")
    .description("compare waiting times with an older kit")
    .argument(
      "[rows...]",
      "lab, failure, commands, flood, go, grade, turns, class, go-grade, playground or test (default: all)",
    )
    .option("--old <dir>", "a built checkout of the older kit (default: a new clone)")
    .option("--impl <dir>", "a correct solution to grade in addition to the reference")
    .option("--go <dir>", "a correct solution in Go; without one, its row is skipped")
    .option("--class <dir>", "a folder of submissions; without one, the class's row is skipped")
    .option("--failing <dir>", "a folder of wrong programs, named like 2b_ada, to use instead of the bank's")
    .option("--baseline <file>", "a bare simulator, to compare turns per CPU second with")
    .option("--seeds <n>", "seeds of each test in a grade (default: the grade tier)")
    .option("--rounds <n>", "the number of measurements per median", whole, 3)
    .option("--wrong <n>", "the number of buggy programs", whole, 20)
    .action(exitWith(measureWaiting));
  tools
    .command("bench-groups")
    .description("measure the cost of an event with 3 to 30 groups")
    .action(exitWith(benchGroups));
  tools
    .command("bench")
    .description("measure the CPU time of a run of each test")
    .option("--only <what...>", "labs, lab parts or tests", [])
    .option("--impl <dir>", "the program to run (default: the reference of each lab part)")
    .option("--against <dir>", "compare times and traces with another checkout, in which `make build` has run")
    .option("--json <file>", "write the figures to a file")
    .action(exitWith(bench));
}

function addWriters(tools: Command): void {
  tools.commandsGroup("Write examples and pictures:");
  tools.command("demo").description("grade a class of three").action(exitWith(demo));
  tools
    .command("class")
    .description("write a class of about 300 submissions")
    .argument("<out>", "a new folder")
    .action(exitWith(writeClassTo));
  tools.command("scenes").description("record the playground's scenes").action(exitWith(writeScenes));
  tools.command("reading").description("regenerate the manual's example failures").action(exitWith(writeReading));
}

const tools = new Command("npm run tools --")
  .description("Tools for maintainers of the kit. `raftlab mutants` runs the bank itself.")
  .helpCommand(false)
  .configureHelp({ subcommandTerm: (command) => command.name() })
  .addHelpText("after", NOTES)
  .exitOverride();
addMeasurements(tools);
addMutate(tools);
addFrames(tools);
addTrials(tools);
addWriters(tools);
for (const [name, method] of Object.entries(METHODS))
  tools.commands.find((command) => command.name() === name)!.addHelpText("after", method);
const words = process.argv.slice(2);
watchOutput(() => words[0] === "trust");
tools.parseAsync(words.length > 0 ? expandTildes(words) : ["--help"], { from: "user" }).catch((error: unknown) => {
  process.exitCode = reportError(error);
});
