/**
 * `raftlab explore`: a bounded, systematic search for bugs. It tries every schedule that deviates only a few times from
 * the fault-free one, by losing, delaying or duplicating a message or by firing a timer early.
 */
import { counted } from "../../base/text/counted";
import { line, listed, shownLines } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { createProgress } from "../../report/terminal/progress";
import { chooseJobs } from "../../run/jobs";
import { EXIT } from "../../run/outcome";
import { checkLab, scenarioNamed } from "../../course/choose-tests";
import { labNames, labPart } from "../../course/registry";
import { chooseSeed, parseIntegerInRange } from "../choose";
import { resolveProtocol } from "../choose-protocol";
import { compileOrReport } from "../compiled-program";
import { interruptSignal } from "../interrupt";
import { writeJson } from "../output";
import { say } from "../say";
import { submissionFolder, type SubmissionOptions } from "../submission";
import { exploreProgram, type ExploredRuns, type SearchSpace } from "../../extra-runs/search/explorer";
import { showFound } from "./failure/show-found";

/** The raw command-line options of `raftlab explore`. */
interface ExploreFlags extends SubmissionOptions {
  protocol?: string;
  servers: string;
  deviations: string;
  within: string;
  random: string;
  depth: string;
  seed: string;
  jobs?: string;
  keepGoing?: boolean;
  fresh?: boolean;
  json?: string;
}

function parseBounds(lab: string, options: ExploreFlags): SearchSpace {
  const bounds = {
    lab,
    servers: parseIntegerInRange(options.servers, 1, 7, "a number of servers"),
    seed: chooseSeed(options.seed),
    deviations: parseIntegerInRange(options.deviations, 0, 4, "a number of deviations"),
    within: parseIntegerInRange(options.within, 1, 100_000, "a number of events"),
    random: parseIntegerInRange(options.random, 0, 999_999, "a number of random schedules"),
    depth: parseIntegerInRange(options.depth, 1, 9, "a valid depth"),
  };
  checkLab(lab);
  if (labPart(lab).search === undefined) {
    const searched = labNames().filter((each) => labPart(each).search !== undefined);
    throw new UsageError(`raftlab explore supports only these lab parts: ${listed(searched)}.`);
  }
  // Called only because it throws if the lab part has no search scenario for this many servers.
  scenarioNamed(lab, `explored-${bounds.servers}`);
  return bounds;
}

/** Runs `raftlab explore LAB`, and returns the exit code. */
export async function explore(lab: string, options: ExploreFlags): Promise<number> {
  const bounds = parseBounds(lab, options);
  const protocol = resolveProtocol([lab], options);
  const impl = submissionFolder(options, protocol);
  const program = await compileOrReport(lab, impl, protocol);
  if (program === undefined) return EXIT.fail;
  const progress = createProgress(process.stderr);
  const { coverage, isComplete, wallMs } = await exploreProgram(program, bounds, {
    jobs: chooseJobs(options.jobs),
    signal: interruptSignal(),
    isFresh: options.fresh ?? false,
    stopsAtFirst: !options.keepGoing,
    resumes: (groups) =>
      say(line`Continuing an earlier search: ${counted(groups, "group")} of schedules done (--fresh starts over).`),
    progress: (runs, total) => progress.update(runs, total),
  }).finally(() => progress.clear());
  if (coverage.found.length > 0) {
    await showFound(coverage.found[0].token, impl);
    say(line``);
  }
  // The summary contains only the kit's own text, so its line breaks can be printed as they are.
  say(shownLines(summarizeSearch(bounds, coverage, isComplete, wallMs)));
  const found = coverage.found.map(({ token, violation }) => ({ token, law: violation?.law }));
  writeJson(options.json, { format: "raftlab/explore/1", ...bounds, isComplete, ...coverage, found, wallMs });
  if (coverage.found.length > 0) return EXIT.fail;
  return isComplete && coverage.unknown === 0 ? EXIT.pass : EXIT.unknown;
}

function summarizeSearch(
  bounds: SearchSpace,
  { runs, alike, found, unknown }: ExploredRuns,
  isComplete: boolean,
  wallMs: number,
): string {
  const { lab, servers, deviations, within } = bounds;
  const rate = Math.round((runs * 1_000) / wallMs);
  const kinds = labPart(lab).search?.mayCrash ? ", or a crash in the middle of an event" : "";
  const extent = `any schedule of ${counted(servers, "server")} that has at most ${counted(deviations, "deviation")} in its first ${counted(within, "event")}`;
  const lines = [
    `${counted(runs, "run")} in ${(wallMs / 1_000).toFixed(1)} s, ${rate} per second. The search skipped ${counted(alike, "redundant schedule")}.`,
    `A deviation is a message that is lost, late or delivered twice, or a timer that fires early${kinds}.`,
  ];
  if (found.length > 0) lines.unshift(`${counted(found.length, "violation")} found.`);
  else if (!isComplete) lines.unshift("The search stopped early. Run the same command again to continue.");
  else lines.unshift(`No violation in ${extent}${unknown > 0 ? ` (${unknown} had no verdict)` : ""}.`);
  if (bounds.random > 0) lines.splice(1, 0, randomSummary(bounds));
  return lines.join("\n");
}

/**
 * Describes the chance that the random schedules find a bug, using the bound of probabilistic concurrency testing
 * (PCT).
 */
function randomSummary({ servers, random, depth, within }: SearchSpace): string {
  const chance = 1 / (servers * (servers - 1) * within ** (depth - 1));
  const missed = (1 - chance) ** random;
  return (
    `The search also tried ${counted(random, "random schedule")}. If a bug needs ${counted(depth, "ordering constraint")}, each such ` +
    `schedule finds it with a chance of at least 1 in ${Math.round(1 / chance).toLocaleString("en-US")}. The chance that all of them miss it is at most ${(100 * missed).toFixed(1)}%.`
  );
}
