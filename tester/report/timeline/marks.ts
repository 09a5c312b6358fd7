/** The events of a run that its page marks. */
import type { TraceEvent } from "../../engine/trace/event";
import { protocolIn } from "../../protocols/protocols";
import { Teller } from "../../engine/trace/teller";
import type { Failure } from "../../explain/account";
import type { Mark, MarkKind } from "./timeline-data";

/** Of one event, in this order. */
const ORDER: readonly MarkKind[] = ["turning point", "story", "rule", "violation"];

/** What changes the course of a run: what the tester does, and new leaders. */
function isTurningPoint(event: TraceEvent): boolean {
  return ["step", "fault", "crash", "boot", "pause", "resume"].includes(event.kind) || isNewLeader(event);
}

function isNewLeader(event: TraceEvent): boolean {
  return event.kind === "state" && event.isLeader;
}

/** The events that n and p lead to: story, broken rule and violation; without a story the turning points of the run. */
export function marksOf(events: readonly TraceEvent[], servers: number, failure: Failure | undefined): Mark[] {
  const { origin, story = [], violation } = failure ?? {};
  const marks: Mark[] = story
    .filter(({ n, text }) => n !== origin?.n || text !== origin.what)
    .map(({ n, text }) => ({ n, kind: "story", text }));
  if (origin?.isNews === true) marks.push({ n: origin.n, kind: "rule", text: origin.what });
  if (marks.length === 0) {
    const teller = new Teller([], servers, protocolIn(events).words);
    for (const event of events.filter(isTurningPoint)) {
      const text = teller.sentence(event);
      if (text !== undefined) marks.push({ n: event.n, kind: "turning point", text });
    }
  }
  if (violation !== undefined) {
    const text = `${violation.title}: ${violation.what}`;
    marks.push({ n: Math.min(violation.n, events.length - 1), kind: "violation", text });
  }
  return marks.sort((a, b) => a.n - b.n || ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
}
