/** Finds the wait that holds up a step, and says what it waits for. */
import type { Probe } from "../../engine/realm/program";
import type { EventOf, TraceEvent } from "../../engine/trace/event";
import { languageOfFile } from "../../submission/languages";
import { placeOf, type AnnotatedStep } from "../replay/recording";
import type { Period, Wait } from "./period";

/** What keeps a step from running. `says` is a sentence for the report. */
export interface Blocker extends AnnotatedStep {
  says: string;
  /** A `signal` is a wait that only the node's own code can end. A `lapse` is a timer that nothing has set again. */
  kind: "condition" | "wait" | "signal" | "timer" | "lapse";
}

/** A shorter wait is a normal pause between two rounds of a loop. */
const LONG_US = 100_000;

const OBJECTS: Record<string, string> = { timer: "a timer", lock: "a lock", channel: "a channel" };

/** Whether a wait comes before a target in its function, or in an earlier pass of a loop around both. */
function precedes(period: Period, wait: Probe, target: Probe, isForReply: boolean): boolean {
  const { outline } = period;
  const [first, second] = [wait, target].map((probe) => outline.around(probe));
  if (first.at(-1) !== second.at(-1)) return false;
  // A retry after a reply doesn't keep the requests going, unless it has always done so.
  const isRetry = isForReply && target.text !== "" && period.lastStepAt([target]) === undefined;
  return (
    (wait.line < target.line && !isRetry) || first.some((branch) => outline.isLoop(branch) && second.includes(branch))
  );
}

/** A language with threads has no `await` at the call of a function that blocks. Returns such calls. */
export function blockingCallers({ outline }: Period, probe: Probe): Probe[] {
  const language = languageOfFile(probe.file);
  const own = outline.around(probe).at(-1);
  if (!language?.hasThreads || own === undefined) return [];
  return outline.callersOf(own).filter((caller) => !language.syntax.startsThread(outline.textAt(caller)));
}

/** Returns the newest wait that has held up one of the targets for at least half of the period. */
export function waitBefore(period: Period, targets: readonly Probe[], waits: readonly Wait[]): Blocker | undefined {
  const [fromUs, toUs] = [period.from, period.to].map((n) => period.run.events[n].atUs);
  const latestUs = toUs - Math.max(LONG_US, (toUs - fromUs) / 2);
  // Thousands of tasks may wait at one place, so only the newest one at each is examined.
  const places = new Set<Probe>();
  const long = waits
    .toReversed()
    .filter(({ turn, probe }) => turn.atUs <= latestUs && !places.has(probe) && places.add(probe));
  const holdsUp = (wait: Wait, at: readonly Probe[]): boolean =>
    at.some((each) => targets.some((to) => precedes(period, each, to, wait.object.startsWith("reply"))));
  const wait =
    long.find((each) => holdsUp(each, [each.probe])) ??
    long.find((each) => holdsUp(each, blockingCallers(period, each.probe)));
  return wait && blockerAt(period, wait);
}

export function blockerAt(period: Period, wait: Wait): Blocker {
  const object = objectOf(period, wait);
  const ending = object === undefined ? ", and nothing has woken it" : ` for ${object}`;
  return {
    ...period.stepOf(wait),
    kind: object === undefined || wait.object === "channel" ? "signal" : "wait",
    note: "it waits here",
    says: `Since ${period.run.timeOf(wait.turn)}, ${period.name} has waited at ${placeOf(wait.probe)}${ending}.`,
  };
}

/** Returns the request whose reply a wait is for. */
export function requestOf(period: Period, { object, turn }: Wait): EventOf<"send"> | undefined {
  const [kind, number] = object.split(" ");
  if (kind !== "reply") return undefined;
  const isOpen = ({ call }: EventOf<"send">): boolean => !period.life.some((each) => settles(each, call));
  const named = period.life.filter((event) => event.kind === "send").at(Number(number) - 1);
  // A wait for several replies names only its last request, which may have been answered.
  return [named ?? [], turn.effects.filter((event) => event.kind === "send")].flat().find(isOpen);
}

function objectOf(period: Period, wait: Wait): string | undefined {
  const [kind, number] = wait.object.split(" ");
  if (kind === "timer" && period.life.some((each) => endsTimer(each, Number(number)))) return undefined;
  const request = requestOf(period, wait);
  return request === undefined ? OBJECTS[kind] : `a reply from ${period.run.nameOf(request.to)}`;
}

export function endsTimer(event: TraceEvent, timer: number): boolean {
  return (event.kind === "fire" || event.kind === "disarm") && event.timer === timer;
}

function settles(event: TraceEvent, call: number): boolean {
  return (event.kind === "return" || event.kind === "noreply") && event.call === call;
}
