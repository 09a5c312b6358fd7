/** Words a deadlock in which the tester's own call is stuck. */
import { nameOf } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import { findBlockedCall } from "../stuck/blocked-call";

/** Names the tester's call in the report of a deadlock, and lists it first. `servers` is their number in the run. */
export function withBlockedCall(violation: Violation, servers: number): Violation {
  const blocked = findBlockedCall(violation);
  if (blocked === undefined) return violation;
  const what = `${nameOf(violation.servers[0], servers)} is stuck in the tester's call of ${blocked.call}, which must return at once.`;
  return { ...violation, what, frames: blocked.frames };
}
