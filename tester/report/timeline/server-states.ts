/** Prepares the servers' fields for the timeline page, and adds the logs that a Raft has saved to its disk. */
import type { TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { savedAt, withSavedLogs } from "../../explain/raft/saved-logs";
import type { RunReport } from "../../explain/run-report";
import { baseProtocolOf } from "../../protocols/base-protocol";
import { protocolIn } from "../../protocols/protocols";
import type { NarrativeStep } from "../narrative/step";

/** The Raft rules that an unsaved entry can break. */
const SAVING_RULES = ["saved-before-answered", "entries-stored-as-sent"];

function isRaft(events: readonly TraceEvent[]): boolean {
  return baseProtocolOf(protocolIn(events).name) === "raft";
}

export function statesForPage(events: readonly TraceEvent[], states: readonly Inspected[]): Inspected[] {
  const shifted = states.map((state) => shiftBeforeCrash(state, events));
  return (isRaft(events) ? withSavedLogs(events, shifted) : shifted).filter(({ fields }) => fields !== "{}");
}

/** Attaches the server's saved log to a step, if the step's mistake involves persistence. */
export function withDisk(step: NarrativeStep, events: readonly TraceEvent[], { diagnosis }: RunReport): NarrativeStep {
  const event = events[step.n];
  const mistake = step.kind === "mistake" ? diagnosis?.otherMistake : diagnosis?.broken[0];
  const isAboutSaving =
    ["cause", "suspect", "mistake"].includes(step.kind) && SAVING_RULES.includes(mistake?.rule ?? "");
  if (!isAboutSaving || !isRaft(events) || !("server" in event)) return step;
  const saved = savedAt(events, event.server, step.n);
  if (saved === undefined) return step;
  return {
    ...step,
    disk: { server: event.server, first: saved.base + 1, terms: saved.entries.map(({ term }) => term) },
  };
}

/** A turn that ends in a crash is inspected at that crash, but the page shows its fields at the turn's last event. */
function shiftBeforeCrash(state: Inspected, events: readonly TraceEvent[]): Inspected {
  const event = events.at(state.n);
  return event?.kind === "crash" && event.server === state.server ? { ...state, n: state.n - 1 } : state;
}
