/** Reads from a trace which messages arrived late or twice. Stories use this to check that they reached their goals. */
import type { Delivery, RunView } from "../../laws/goals/run-view";

export function isCopy({ arrived }: Delivery): boolean {
  return arrived.kind === "deliver" && arrived.copy > 0;
}

/** Returns the deliveries of messages that the tester had held. */
export function lateDeliveries(run: RunView): Delivery[] {
  const held = new Set(run.all("held").map(({ call, to }) => `${call} ${to}`));
  return run.deliveries.filter((each) => !isCopy(each) && held.has(`${each.request.call} ${each.to}`));
}
