/**
 * Builds the outcomes of runs that couldn't finish: those that exceeded the CPU or memory limit, crashed their process,
 * or couldn't be loaded.
 */
import { ENDLESS_EVENT } from "../../laws/endless-event";
import type { Positions } from "../../engine/runtime/source-map";
import type { Language } from "../../submission/language";
import { RUN_CPU_LIMIT_MS, type Limits } from "../limits";
import type { RunRequest, PositionReport } from "./child-messages";
import type { RunOutcome, Verdict } from "../outcome";
import { tokenOf } from "../../course/token";
import { parseFrame, formatPlace } from "../../engine/trace/stack-frame";

/** The limit that a run exceeded. The heap and total memory limits count as one, since either may be hit first. */
export type ExceededLimit = "cpu" | "memory";

function cpuSecondsOf(language?: Language): number {
  return (RUN_CPU_LIMIT_MS * (language?.cpuFactor ?? 1)) / 1_000;
}

const LAWS: Readonly<Record<ExceededLimit, { law: string; title: string }>> = {
  cpu: { law: ENDLESS_EVENT, title: "Your code must not loop forever" },
  memory: { law: "budget", title: "Your code must stay within the memory limit" },
};

const DESCRIBE_LIMIT: Readonly<Record<ExceededLimit, (limits: Limits, cpuSeconds: number) => string>> = {
  cpu: (_, cpuSeconds) =>
    `at most ${cpuSeconds} s of CPU time for a run of usual length; a normal run needs a few milliseconds`,
  memory: ({ memoryMb, heapMb }) => `at most ${memoryMb} MB of memory, of which ${heapMb} MB are for objects`,
};

const COMMON_CAUSES: Readonly<Record<ExceededLimit, string>> = {
  cpu:
    "an endless loop. Virtual time doesn't advance while your code runs, so a loop that waits must " +
    "`await sleep(…)`; awaiting an already resolved promise isn't enough.",
  memory: "an array that grows in an endless loop.",
};

/**
 * The report's text for a run that isn't known to be stuck in one event. A loop that starts shortly before the limit
 * looks like any other event of a slow run.
 */
const OUT_OF_TIME = {
  title: "Your code must stay within the CPU limit",
  often:
    "slow code, an endless loop, or too much traffic, such as retries without a delay or the whole log in each " +
    "message. The tester can't tell which.",
};

/** Returns the outcome of a run that never finished, which has no statistics or trace. */
export function makeUnfinishedOutcome(request: RunRequest, verdict: Verdict): RunOutcome {
  const { lab, scenario, seed, edits } = request;
  const stats = { virtualUs: 0, servers: 0, rpcs: 0, bytes: 0, commits: 0, events: 0 };
  const rest = { story: [], logs: [], stats, traceHash: "", cpuMs: 0 };
  return { token: tokenOf(request), lab, scenario, seed, edits, verdict, ...rest };
}

/**
 * Whether the run failed without finishing: it hit the time or memory limit, or its process crashed. Every finished run
 * that fails has a trace hash, so an empty one marks these.
 */
export function isEndedFromOutside({ verdict, traceHash }: RunOutcome): boolean {
  return verdict === "fail" && traceHash === "";
}

/** Whether the watchdog killed the run for exceeding the CPU limit. */
export function isTimedOut(outcome: RunOutcome): boolean {
  return isEndedFromOutside(outcome) && outcome.violation?.law === ENDLESS_EVENT;
}

/** Drops the column, which depends on when the loop was sampled. Results must be deterministic. */
function withoutColumn(frame: string): string {
  return frame.replace(/:\d+(\)?)$/, "$1");
}

function placeOf(frames: readonly string[]): string {
  const top = parseFrame(frames.at(0));
  if (top === undefined) return "";
  return top.name === undefined ? ` at ${formatPlace(top)}` : ` in ${top.name} (${formatPlace(top)})`;
}

function describeExcess(
  excess: ExceededLimit,
  location: PositionReport | undefined,
  frames: readonly string[],
  cpuSeconds: number,
): string {
  const isKnown = location !== undefined && location.server >= 0;
  const who = isKnown ? `S${location.server}` : "A server";
  if (excess !== "cpu") return `${isKnown ? who : "The run"} exceeded the memory limit${placeOf(frames)}.`;
  // `goesOn` means that the run was still making progress, so no line of code is to blame.
  if (location?.goesOn) {
    if (!isKnown) return `The run took more than ${cpuSeconds} s of CPU time.`;
    return `The run took more than ${cpuSeconds} s of CPU time. ${who} was running when it was stopped.`;
  }
  return `${who} is stuck${placeOf(frames)} and never finishes handling an event.`;
}

/** Returns the outcome of a run that exceeded a limit again when repeated in a fresh, monitored child. */
export function makeRunawayOutcome(
  request: RunRequest,
  excess: ExceededLimit,
  location: PositionReport | undefined,
  positions: Positions,
  limits: Limits,
  language?: Language,
): RunOutcome {
  const cpuSeconds = cpuSecondsOf(language);
  const isCauseUnknown = excess === "cpu" && location?.goesOn === true;
  const frames = isCauseUnknown ? [] : positions.rewriteFrames(location?.frames ?? []).map(withoutColumn);
  const outcome = makeUnfinishedOutcome(request, "fail");
  outcome.stats.virtualUs = location?.atUs ?? 0;
  outcome.violation = {
    ...LAWS[excess],
    source: "",
    n: 0,
    atUs: location?.atUs ?? 0,
    servers: location === undefined || location.server < 0 ? [] : [location.server],
    what: describeExcess(excess, location, frames, cpuSeconds),
    expected: DESCRIBE_LIMIT[excess](limits, cpuSeconds),
    got: "more than that, also when the run was repeated",
    often: language?.runawayCause ?? COMMON_CAUSES[excess],
    ...(isCauseUnknown && OUT_OF_TIME),
    frames,
  };
  return outcome;
}

/** Returns the outcome of a run that exceeded a limit only once. `rerun` is the outcome of its repeat. */
export function makeUnknownOutcome(excess: ExceededLimit, rerun: RunOutcome, language?: Language): RunOutcome {
  const what = excess === "cpu" ? `more than ${cpuSecondsOf(language)} s of CPU time` : "too much memory";
  const reason = `The run used ${what} once, but not when it was repeated on its own.`;
  // The repeated run may have broken unchecked laws, but a run without a verdict costs nothing.
  const { violation, breaksSafety, failedFamilies, ...rest } = rerun;
  return { ...rest, verdict: "unknown", reason };
}

/** Returns the outcome of a run that failed because the JavaScript engine couldn't handle the submission. */
function makeEngineFailure(request: RunRequest, title: string, what: string, often: string): RunOutcome {
  const nowhere = { source: "", n: 0, atUs: 0, servers: [] };
  const violation = { law: "submission", title, ...nowhere, what, expected: "", got: "", often, frames: [] };
  return { ...makeUnfinishedOutcome(request, "fail"), violation };
}

/** Returns the outcome for a script that compiled but that V8 can't load. `text` is V8's error. */
export function makeUnloadableOutcome(request: RunRequest, text: string): RunOutcome {
  const what = `The tester's engine can't load the submission: ${text}.`;
  return makeEngineFailure(request, "Your code must load", what, "code that is nested too deeply.");
}

/** The number of characters to show of a crash description. The rest is engine detail. */
const HOW_MAX = 60;

/**
 * Returns the outcome of a run whose process crashed twice, although a run without the submission works. `how` starts
 * with the exit status. Anything after its first colon is the process's own output, which can't be trusted.
 */
export function makeCrashedOutcome(request: RunRequest, how: string): RunOutcome {
  const exitStatus = how.split(/[:\n]/, 1)[0].slice(0, HOW_MAX);
  const what = `The process running the submission crashed twice on this run (${exitStatus}).`;
  const often = "values so large or nested so deeply that the tester's engine can't handle them.";
  return makeEngineFailure(request, "Your code must not crash the tester's engine", what, often);
}
