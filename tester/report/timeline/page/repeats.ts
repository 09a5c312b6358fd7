/** Says which turns of a run look alike, so that the full timeline can fold them, and sums up a fold. */
import { ROUTINE_KINDS } from "../../cluster-view/run-animation";
import type { Fold } from "../folds";
import type { PageRun } from "./run";

/** The routine events that don't affect whether two turns look alike. */
const IGNORED_KINDS = new Set(["arm", "disarm", "fire", "noreply"]);

/**
 * Returns a text that is equal for turns that look alike. It is undefined for a turn that must never be folded, and ""
 * for one with only ignored events.
 */
export function signatureOfTurn(run: PageRun, turn: number): string | undefined {
  const { node, first, last } = run.turns[turn];
  const events = run.events.slice(first, last + 1);
  if (run.keyTurns.has(turn) || events.some(({ kind }) => !ROUTINE_KINDS.has(kind))) return undefined;
  const signatures = events.flatMap(({ kind }, i) => (IGNORED_KINDS.has(kind) ? [] : signatureOfEvent(run, first + i)));
  const state = run.animation.states.at(last).at(node);
  return signatures.length === 0 ? "" : [node, state?.role.value, state?.commitIndex.value, ...signatures].join();
}

function signatureOfEvent(run: PageRun, place: number): string {
  const event = run.events[place];
  const message = run.messageAt(place);
  if (message !== undefined) return `${event.kind} ${message.from} ${message.to} ${run.label(message)}`;
  // Prints that differ only in a time or a counter are alike.
  if (event.kind === "log") return event.text.replace(/\d+/g, "");
  return event.kind === "save" ? `save ${event.sizeBytes}` : event.kind;
}

/** Counts the messages of a fold, starting with the most frequent: `200 × heartbeat t1, 100 × refused t1`. */
export function summarizeMessagesIn(run: PageRun, { first, last }: Fold): string {
  const sent = run.messagesIn(first, last).filter((each) => run.turnsOf(each)[0] >= first);
  return [...Map.groupBy(sent, (message) => run.label(message))]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([label, { length }]) => `${length} × ${label}`)
    .join(", ");
}
