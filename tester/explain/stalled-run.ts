/** Explains a run whose stalls are named as its cause. */
import { EventDescriber } from "../engine/trace/event-describer";
import { stallsIn } from "../engine/trace/stalls";
import type { EventOf, TraceEvent } from "../engine/trace/event";
import type { Broken, Explanation } from "./diagnosis";

const STALLS_MAX = 3;

/** The facts about an exchange that repeats without effect. */
const REPEATING = ["refusals", "same-snapshot"];

/**
 * Whether the facts explain more than the stalls. A stall can lead servers into an exchange, but can't keep them there.
 * And if a server is stuck only after many stalls, they have probably just shifted the schedule.
 */
export function outlastsStalls({ facts = [] }: Explanation, events: readonly TraceEvent[]): boolean {
  if (facts.some(({ kind }) => REPEATING.includes(kind))) return true;
  return facts.some(({ at }) => at !== undefined) && stallsIn(events).length > STALLS_MAX;
}

/** The key events are the start and the end of the last stalls, and the latest change of their servers in between. */
export function explainStalls(events: readonly TraceEvent[], broken: Broken[]): Explanation {
  const describer = new EventDescriber([], (events[0] as EventOf<"run">).servers);
  const cited = stallsIn(events)
    .slice(-STALLS_MAX)
    .flatMap(({ stall, end }) => {
      const own = events.slice(stall.n, end?.n).filter((event) => "server" in event && event.server === stall.server);
      const changes = ["state", "apply"].flatMap((wanted) => own.filter(({ kind }) => kind === wanted).slice(-1));
      return [stall, ...changes, ...(end === undefined ? [] : [end])];
    });
  const story = [...new Set(cited)]
    .sort((a, b) => a.n - b.n)
    .map((event) => ({ n: event.n, atUs: event.atUs, text: describer.sentence(event)! }));
  return { broken, story, waiting: [], hidden: [] };
}
