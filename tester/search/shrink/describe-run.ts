/** Describes a shrunk run for the student. */
import { counted } from "../../base/text/counted";
import { formatCall } from "../../engine/trace/operations";
import { nameOf, secondsOf, type TraceEvent } from "../../engine/trace/event";
import { THREAD } from "../../engine/trace/stalls";
import type { RunSize } from "../../run/run-size";
import { foldRepeats } from "../../explain/key-events";

const LINES_MAX = 20;

/** Describes a run's size: `3 faults and commands, 22 messages`. */
export function describeRunSize({ faults, commands, delivered }: RunSize): string {
  return `${counted(faults + commands, "fault or command", "faults and commands")}, ${counted(delivered, "message")}`;
}

/** Lists the faults and commands that remain in a run, one per line with its time. The last ones matter most. */
export function remainingSteps(events: readonly TraceEvent[], servers: number): string[] {
  const steps = withoutIdleFaults(events).flatMap((event) => {
    const text = actionText(event, servers);
    return text === undefined ? [] : { n: event.n, atUs: event.atUs, text };
  });
  const lines = foldRepeats(steps).map(({ atUs, text }) => `${secondsOf(atUs)}  ${text}`);
  const more = lines.length - LINES_MAX;
  return more <= 0 ? lines : [`(${counted(more, "earlier line")})`, ...lines.slice(more)];
}

/** Leaves out the faults that change nothing: holds that catch no message, and repairs of what is whole. */
function withoutIdleFaults(events: readonly TraceEvent[]): TraceEvent[] {
  const lastHeld = events.findLast(({ kind }) => kind === "held")?.n ?? 0;
  let isWhole = true;
  return events.filter((event) => {
    if (event.kind !== "fault") return true;
    const wasWhole = isWhole;
    if (["heal", "disconnect", "partition", "cut"].includes(event.verb)) isWhole = event.verb === "heal";
    if (event.verb === "heal") return !wasWhole;
    if (event.verb === "hold") return event.n < lastHeld;
    return event.verb !== "release" || event.count > 0;
  });
}

function actionText(event: TraceEvent, servers: number): string | undefined {
  switch (event.kind) {
    case "fault":
      return event.text;
    case "crash":
    case "pause":
    case "resume":
    case "kill":
      return `${event.kind} ${nameOf(event.server, servers)}`;
    case "stall":
      return `delay a ${THREAD} of ${nameOf(event.server, servers)} at ${event.place}`;
    case "boot":
      return event.incarnation === 1 ? undefined : `restart ${nameOf(event.server, servers)}`;
    case "start":
      return `a command for ${nameOf(event.server, servers)}`;
    case "invoke":
      return `${nameOf(event.server, servers)} calls ${formatCall(event)}`.slice(0, 100);
    case "lose":
      return event.why === "lost"
        ? `a ${event.part} from ${nameOf(event.from, servers)} to ${nameOf(event.to, servers)} is lost`
        : undefined;
    default:
      return undefined;
  }
}
