import { counted } from "../../../base/text/counted";
import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";
import type { Observation } from "../../diagnosis";
import type { Seen } from "../seen";
import { ms, type Ending } from "./ending";

/** Returns a server's timers that are pending at event `n`: set, but neither fired nor cleared. */
export function pendingTimers({ world }: Ending, id: NodeId, n = Infinity): EventOf<"arm">[] {
  const pending = new Map<number, EventOf<"arm">>();
  for (const event of world.events.slice(0, n)) {
    if (!("server" in event) || event.server !== id) continue;
    if (event.kind === "boot") pending.clear();
    if (event.kind === "arm") pending.set(event.timer, event);
    if (event.kind === "disarm" || event.kind === "fire") pending.delete(event.timer);
  }
  return [...pending.values()];
}

export function timersSince(end: Ending, { id }: Seen, { n }: TraceEvent): Observation {
  const [fired, cleared] = (["fire", "disarm"] as const).map(
    (kind) => end.eventsOf(kind, id).filter((each) => each.n > n).length,
  );
  const pending = pendingTimers(end, id);
  if (pending.length === 0) return { text: "It has no pending timer", variant: "no-timer" };
  if (cleared > fired)
    return { text: `Since then it has cleared a pending timer ${counted(cleared, "time")}`, variant: "timer-cleared" };
  if (fired > 0) return { text: `Since then its timers have fired ${counted(fired, "time")}` };
  return { text: `Its shortest pending timer is set for ${ms(Math.min(...pending.map(({ delayUs }) => delayUs)))}` };
}
