/** Describes what a server's timers have done since an event. */
import { counted } from "../../../base/text/counted";
import type { TraceEvent } from "../../../engine/trace/event";
import type { Observation } from "../../diagnosis";
import type { Seen } from "../seen";
import { ms, type Ending } from "./ending";
import { pendingTimers } from "../../run-view";

export function timersSince(end: Ending, { id }: Seen, { n }: TraceEvent): Observation {
  const [fired, cleared] = (["fire", "disarm"] as const).map((kind) => end.eventsOf(kind, id, n).length);
  const pending = pendingTimers(end.between(id));
  if (pending.length === 0) return { text: "It has no pending timer" };
  if (cleared > fired)
    return { text: `Since then it has cleared a pending timer ${counted(cleared, "time")}`, variant: "timer-cleared" };
  if (fired > 0) return { text: `Since then its timers have fired ${counted(fired, "time")}` };
  return { text: `Its shortest pending timer is set for ${ms(Math.min(...pending.map(({ delayUs }) => delayUs)))}` };
}
