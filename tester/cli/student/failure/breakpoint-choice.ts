/** Parses `--break`, which selects the event at which the debugger pauses. */
import { findDelivery, type DeliveredEvent } from "../../../run/debugger/deliveries";
import type { ChooseDelivery } from "../../../run/debugger/in-process";
import { EventDescriber } from "../../../engine/trace/event-describer";
import { nameOf, formatSeconds, type TraceEvent } from "../../../engine/trace/event";
import type { Trace } from "../../../engine/trace/trace";
import { line, shown } from "../../../base/text/shown";
import { UsageError } from "../../../base/usage-error";
import { sayToStderr } from "../../say";

const EVENT_FORMS = `an event number (n in the trace), "violation", or a time such as 1.204s`;

/**
 * Times in logs are rounded to whole milliseconds, so a time that the user copies from a log may be off by this much.
 */
const HALF_A_MILLISECOND_US = 500;

/**
 * Returns a function that picks the event for `--break EVENT`. Parsing `event` or picking it may throw a UsageError.
 */
export function parseBreakpoint(event: string): ChooseDelivery {
  const seconds = /^(\d+(?:\.\d+)?) ?s$/.exec(event)?.[1];
  if (event !== "violation" && seconds === undefined && !/^\d+$/.test(event)) {
    throw new UsageError(`--break takes ${EVENT_FORMS}, not "${event}".`);
  }
  return ({ token, violation }, trace, deliveries) => {
    const { events } = trace;
    if (seconds !== undefined)
      return announce(firstDeliveryAfter(Number(seconds) * 1_000_000, event, trace, deliveries), events);
    const n = event === "violation" ? violation?.n : Number(event);
    if (n === undefined) {
      throw new UsageError(
        `Run ${token} breaks no law, so there is no violation to stop at. --break takes ${EVENT_FORMS}.`,
      );
    }
    if (n >= events.length) {
      throw new UsageError(`Run ${token} has no event ${event}. Its events are 0 to ${events.length - 1}.`);
    }
    return announce(findDelivery(n, events, deliveries), events);
  };
}

function firstDeliveryAfter(
  atUs: number,
  typedTime: string,
  { events }: Trace,
  deliveries: readonly DeliveredEvent[],
): DeliveredEvent {
  const found = deliveries.find((chosen) => chosen.atUs >= atUs - HALF_A_MILLISECOND_US);
  if (found !== undefined) return found;
  const end = formatSeconds(events.at(-1)!.atUs);
  throw new UsageError(`Nothing happens in the run at ${typedTime} or later. It ends at ${end}.`);
}

function announce(chosen: DeliveredEvent, events: readonly TraceEvent[]): DeliveredEvent {
  const servers = events[0].kind === "run" ? events[0].servers : 0;
  const where = line`${nameOf(chosen.node, servers)}, at ${formatSeconds(chosen.atUs)}`;
  const cause =
    chosen.cause === undefined
      ? ""
      : line`, event ${chosen.cause}: ${shown(new EventDescriber(events, servers).line(events[chosen.cause]))}`;
  sayToStderr(line`tester: the debugger stops in ${where}${cause}`);
  return chosen;
}
