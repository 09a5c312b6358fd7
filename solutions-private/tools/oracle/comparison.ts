/** Compares the laws in tester/laws with the specification, run by run. */
import type { RunOutcome } from "../../../tester/run/outcome";
import type { TraceEvent } from "../../../tester/engine/trace/event";
import { breachesIn, PROPERTIES } from "./specification";

interface Compared {
  law?: string | undefined;
  /** How the laws and the specification disagree, if they do. */
  difference?: string;
}

/** The laws that the specification covers completely: the first one listed for each property. */
export const SPECIFIED_LAWS: ReadonlySet<string> = new Set(Object.values(PROPERTIES).map(([law]) => law));

/** Whether a law requires more than the specification does at this event. */
function isBeyond(law: string, event: TraceEvent, events: readonly TraceEvent[]): boolean {
  // Unlike the specification, this law also checks at the end of a run that no server became leader merely by timing
  // out.
  if (law === "elected-by-a-majority") return event.kind === "end";
  // The specification doesn't say which state may be lost in a crash.
  if (law !== "terms-never-go-back" || !("server" in event)) return false;
  const shown = events.slice(0, event.n).filter((each) => {
    return (each.kind === "state" || each.kind === "boot") && each.server === event.server;
  });
  return shown.at(-1)?.kind === "boot";
}

export function compare({ violation }: Pick<RunOutcome, "violation">, events: readonly TraceEvent[]): Compared {
  const breaches = breachesIn(events);
  const law = violation?.law;
  const isOwed = violation !== undefined && SPECIFIED_LAWS.has(violation.law);
  const agrees = breaches.some(({ property, n }) => n === violation?.n && PROPERTIES[property].includes(violation.law));
  if (agrees || (breaches.length === 0 && !isOwed)) return { law };
  if (breaches.length === 0 && isBeyond(violation!.law, events[violation!.n], events)) return { law };
  const specified = breaches.map(({ property, n }) => `${property} at event ${n}`).join(", ") || "nothing";
  const judged = violation === undefined ? "nothing" : `${violation.law} at event ${violation.n}`;
  return { law, difference: `the specification finds ${specified}, and the laws find ${judged}` };
}
