/**
 * Looks for the passing run that is most similar to a failing one: the same run with one fault removed, or another
 * seed.
 */
import { batchesOf, search, type SearchPlan, type Strategy } from "../../run/search/search";
import type { Contrast } from "../../run/result";
import type { RunReply } from "../../run/child/child-messages";
import type { RunSize } from "../../run/run-size";
import { isAudit, ofKind, parseEdits, printEdits } from "../../engine/trace/edit";
import { nameOf, type TraceEvent } from "../../engine/trace/event";
import { Trace } from "../../engine/trace/trace";
import type { RunName } from "../../course/run-name";
import { divergenceOf } from "./first-divergence";

/**
 * The number of faults to try removing, one per run. The latest faults are tried, because they are the most likely
 * cause.
 */
const FAULTS_MAX = 10;
const SEEDS_MAX = 4;
/** The number of concurrent runs. The first passing run in request order wins, regardless of which finishes first. */
const CONCURRENT_RUNS = 2;

/** Returns the most similar passing run and the point of divergence, or undefined if none was found in time. */
export async function contrastTo(name: RunName, plan: SearchPlan): Promise<Contrast | undefined> {
  let events: readonly TraceEvent[] = [];
  let found: RunReply | undefined;
  function* strategy(): Strategy {
    const [failed] = yield [{ ...name, trace: "always", runSize: true }];
    // Removing a fault would move the event at which an audit starts, so a passing run would say nothing about that
    // fault.
    if (failed?.trace === undefined || failed.runSize === undefined || parseEdits(name.edits).some(isAudit)) return;
    ({ events } = Trace.parse(failed.trace));
    const near = [withOneFaultLess(name, failed.runSize, events), otherSeeds(name)];
    for (const some of near.flatMap((names) => [...batchesOf(names, CONCURRENT_RUNS)])) {
      const replies = yield some.map((each) => ({ ...each, trace: "always" }));
      found = replies.find((reply) => reply?.outcome.verdict === "pass");
      if (found !== undefined) return;
    }
  }
  await search(strategy(), { ...plan, ignores: () => events.length > 0 });
  if (found?.trace === undefined) return undefined;
  const passing = Trace.parse(found.trace).events;
  const parting = divergenceOf(events, passing);
  const isSameSeed = found.outcome.seed === name.seed;
  const without = isSameSeed ? faultMissingIn(events, passing) : undefined;
  if (parting === undefined && without === undefined) return undefined;
  return { token: found.outcome.token, ...(without !== undefined && { without }), ...(parting && { parting }) };
}

/**
 * Returns variants of the run with one fault removed. After an unmet demand, only message losses are undone, because
 * removing one of the scenario's faults could weaken the demand, and a pass would then prove nothing.
 */
function withOneFaultLess(name: RunName, { dispensable }: RunSize, events: readonly TraceEvent[]): RunName[] {
  const kinds = events.at(-1)?.kind === "unmet" ? (["exempt"] as const) : (["fault", "exempt"] as const);
  const faults = ofKind(dispensable, ...kinds).slice(-FAULTS_MAX);
  return faults.reverse().map((edit) => ({ ...name, edits: printEdits([...parseEdits(name.edits), edit]) }));
}

function otherSeeds({ seed, ...name }: RunName): RunName[] {
  const near = Array.from({ length: SEEDS_MAX }, (_, i) => (i % 2 === 0 ? seed + 1 + i / 2 : seed - (i + 1) / 2));
  return near.filter((each) => each >= 0).map((each) => ({ ...name, seed: each, edits: "" }));
}

/** Describes the fault at which two runs of the same seed first differ. */
function faultMissingIn(events: readonly TraceEvent[], passing: readonly TraceEvent[]): string | undefined {
  const [run] = events;
  if (run?.kind !== "run") return undefined;
  const at = events.findIndex((event, i) => i > 0 && JSON.stringify(event) !== JSON.stringify(passing[i]));
  const event = events[at];
  switch (event?.kind) {
    case "fault":
      return event.text;
    case "crash":
    case "pause":
      return `${event.kind} ${nameOf(event.server, run.servers)}`;
    case "lose":
      return `the loss of a ${event.part} from ${nameOf(event.from, run.servers)} to ${nameOf(event.to, run.servers)}`;
    default:
      return undefined;
  }
}
