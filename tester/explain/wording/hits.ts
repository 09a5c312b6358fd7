/** Words the heading of a code frame, and the note beside its marked line. */
import { methodName, formatSeconds } from "../../engine/trace/event";
import { THREAD } from "../../engine/trace/stalls";
import type { HitNote, AnnotatedHit, ListingSubject } from "../annotated-hit";
import { nameRequest } from "./clerks/operations";
import { type Wording, word, type Names } from "./wording";

export const HIT_NOTES: Wording<HitNote> = {
  "stopped-here": () => "the run stopped here",
  "stopped-in-call": () => "the run stopped in this call",
  waits: () => "it waits here",
  deadlocked: () => `a ${THREAD} waits here`,
  "stalled-before": () => `the tester delayed a ${THREAD} before this`,
  "stalled-in-call": () => `the tester delayed a ${THREAD} in this call`,
  saved: () => "this saved the state",
  "saved-nothing": () => "this ran, but this event saved nothing",
  printed: () => "this printed",
  "built-snapshot": () => "this built the message for the snapshot",
  "changed-state": () => "this changed what getState returns",
  "loop-ended": () => "the loop ran, and ended here",
  /** this sent prepare to S1 */
  sent: ({ send }, { name }) => `this sent ${methodName(send.method)} to ${name(send.to)}`,
  /** then it replied to S1 */
  replied: ({ to }, { name }) => `then it replied to ${name(to)}`,
  /** then it returned index 3 */
  returned: ({ index }) => `then it returned index ${index}`,
  /** this built the message for index 3 */
  "built-entry": ({ index }) => `this built the message for index ${index}`,
  /** rf.mu is still locked */
  "still-locked": ({ lock }) => `${lock} is still locked`,
  /** it waits with rf.mu locked */
  "waits-locked": ({ lock }) => `it waits with ${lock} locked`,
  /** it calls this with rf.mu locked */
  "calls-locked": ({ lock }) => `it calls this with ${lock} locked`,
};

const LISTINGS: Wording<ListingSubject> = {
  turn: () => "what ran at that moment",
  /** what ran for C0's get and index 5 */
  request: ({ attempt, otherIndex }, names) =>
    `what ran for ${nameRequest(attempt, names)}${otherIndex === undefined ? "" : ` and index ${otherIndex}`}`,
  /** what ran for C0's put at index 5 */
  pass: ({ delivery, write }, { name }) => {
    const other = delivery ? "a snapshot" : "its last message";
    const operation = write ? `${name(write.invoke.server)}'s ${write.invoke.op} at ` : "";
    return `what ran for ${operation}${delivery?.kind === "apply" ? `index ${delivery.index}` : other}`;
  },
  /** what ran as its get ended */
  result: ({ operation }) => `what ran as its ${operation.invoke.op} ended`,
};

/** `on S0 at 1.320 s`, or `on S0 at 1.320 s: what ran for C0's get`. */
export function describeWhen({ turn, listing }: AnnotatedHit, names: Names): string {
  const when = `on ${names.name(turn.server)} at ${formatSeconds(turn.atUs)}`;
  return listing === undefined ? when : `${when}: ${word(LISTINGS, listing.about, names)}`;
}
