import { counted } from "../../../base/text/counted";
import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";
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

export function timersSince(end: Ending, { id }: Seen, { n }: TraceEvent): string {
  const [fired, cleared] = (["fire", "disarm"] as const).map(
    (kind) => end.eventsOf(kind, id).filter((each) => each.n > n).length,
  );
  const pending = pendingTimers(end, id);
  if (pending.length === 0) return "It has no pending timer";
  if (cleared > fired) return `Since then it has cleared a pending timer ${counted(cleared, "time")}`;
  if (fired > 0) return `Since then its timers have fired ${counted(fired, "time")}`;
  return `Its shortest pending timer is set for ${ms(Math.min(...pending.map(({ delayUs }) => delayUs)))}`;
}
