/** Finds the wait that holds up a line, and says what it waits for. */
import type { EventOf, TraceEvent } from "../../engine/trace/event";
import { languageOfFile } from "../../submission/languages";
import { executionsOf } from "../branches/probed";
import type { Hit } from "../frame/search";
import type { Spot } from "./outline";
import { placeOf, timeOf, type Period, type Wait } from "./period";

/** What keeps a line from running. `says` is a sentence for the report. */
export interface Blocker extends Hit {
  says: string;
  /** A `signal` is a wait that only the node's own code can end. A `lapse` is a timer that nothing has set again. */
  kind: "condition" | "wait" | "signal" | "timer" | "lapse";
}

/** A shorter wait is a normal pause between two rounds of a loop. */
const LONG_US = 100_000;

const OBJECTS: Record<string, string> = { timer: "a timer", lock: "a lock", channel: "a channel" };

/** Whether a wait comes before a spot in its function, or in an earlier pass of a loop around both. */
function precedes(period: Period, wait: Spot, spot: Spot): boolean {
  const { outline } = period;
  const [first, second] = [wait, spot].map(({ branch }) => outline.around(branch));
  if (first.at(-1) !== second.at(-1)) return false;
  // A retry after a reply doesn't keep the requests going, unless it has always done so.
  const isRetry = /\.call[(<]/i.test(outline.textAt(wait)) && period.lastRunOf([spot]) === undefined;
  return (
    (wait.line < spot.line && !isRetry) || first.some((branch) => outline.isLoop(branch) && second.includes(branch))
  );
}

/** Returns the newest wait that has held up one of the spots for at least half of the period. */
export function waitBefore(period: Period, spots: readonly Spot[], waits: readonly Wait[]): Blocker | undefined {
  const { outline } = period;
  const latestUs = period.run.events[period.to].atUs - Math.max(LONG_US, period.lengthUs / 2);
  // Thousands of tasks may wait at one place, so only the newest one at each is examined.
  const places = new Set<Wait["probe"]>();
  const long = waits
    .toReversed()
    .filter(({ event, probe }) => event.atUs <= latestUs && !places.has(probe) && places.add(probe));
  const holdsUp = (at: readonly Spot[]): boolean => at.some((each) => spots.some((to) => precedes(period, each, to)));
  const spotsOf = ({ probe }: Wait): Spot[] => [outline.spotAt(probe) ?? []].flat();
  // A language with threads has no `await` at the call of a function that blocks.
  const callersOf = (wait: Wait): Spot[] => {
    const language = languageOfFile(wait.probe.file);
    if (!language?.hasThreads) return [];
    return spotsOf(wait)
      .flatMap(({ branch }) => outline.callersOf(outline.functionOf(branch)))
      .filter((caller) => !language.syntax.startsThread(outline.textAt(caller)));
  };
  const wait = long.find((each) => holdsUp(spotsOf(each))) ?? long.find((each) => holdsUp(callersOf(each)));
  return wait && blockerAt(period, wait);
}

export function blockerAt(period: Period, wait: Wait): Blocker {
  const { probe, turn, position } = wait;
  const before = period.run.lines.reportsOf(turn).slice(0, position);
  const own = before.filter((each) => each.probe.file === probe.file && each.probe.line === probe.line);
  const object = objectOf(period, wait);
  const ending = object === undefined ? ", and nothing has woken it" : ` for ${object}`;
  return {
    ...period.hitAt(wait, probe, 0.7, executionsOf(own).at(-1) ?? []),
    kind: object === undefined || wait.object === "channel" ? "signal" : "wait",
    note: "it waits here",
    says: `Since ${timeOf(wait)}, ${period.name} has waited at ${placeOf(probe)}${ending}.`,
  };
}

function objectOf(period: Period, { object, turn }: Wait): string | undefined {
  const [kind, number] = object.split(" ");
  if (kind === "timer" && period.life.some((each) => endsTimer(each, Number(number)))) return undefined;
  if (kind !== "reply") return OBJECTS[kind];
  const isOpen = ({ call }: EventOf<"send">): boolean => !period.life.some((each) => settles(each, call));
  const named = period.life.filter((event) => event.kind === "send").at(Number(number) - 1);
  // A wait for several replies names only its last request, which may have been answered.
  const others = period.effectsOf(turn).filter((event) => event.kind === "send");
  const open = [named ?? [], others].flat().find(isOpen);
  return open === undefined ? undefined : `a reply from ${period.nameOf(open.to)}`;
}

export function endsTimer(event: TraceEvent, timer: number): boolean {
  return (event.kind === "fire" || event.kind === "disarm") && event.timer === timer;
}

function settles(event: TraceEvent, call: number): boolean {
  return (event.kind === "return" || event.kind === "noreply") && event.call === call;
}
