/**
 * Collects what an inspected run adds to a failure's report: the place in the code, and the output up to the mistake.
 */
import type { EventOf, TraceEvent } from "../engine/trace/event";
import { findCode, type FoundCode, type InspectedResult } from "../explain/locate/find-code";
import { traceOf } from "../explain/parsed-trace";
import type { RunReport } from "../explain/run-report";
import { withoutKitWarnings } from "../run/last-events";
import { IMPORTABLE } from "../submission/imports";
import { isListed } from "./story/listed-run";
import { storyIn, type Story } from "./story/story";
import { printsIn, type Print } from "./terminal/server-logs";

export interface CodeContext extends FoundCode {
  /** What the server with the first mistake had printed by then, or else all output up to the violation. */
  printed?: Print[] | undefined;
  /** Set for a counterexample, even if it wasn't inspected. */
  story?: Story;
}

export function codeContextOf(result: InspectedResult): CodeContext {
  const { runReport, trace, states, code } = result;
  if (runReport?.failure === undefined || !trace) return {};
  const told = isListed(runReport.run) ? { story: storyIn(traceOf(runReport.run, trace).events) } : {};
  if (!states || !code) return told;
  const { events } = traceOf(runReport.run, trace);
  const isTypeScript = Object.keys(code.texts ?? {}).some((file) => IMPORTABLE.test(file));
  return {
    ...told,
    printed: printedBefore(runReport, isTypeScript ? events : withoutKitWarnings(events)),
    ...findCode(result),
  };
}

function printedBefore({ run, failure, diagnosis }: RunReport, all: TraceEvent[]): CodeContext["printed"] {
  const printedIf = (isKept: (log: EventOf<"log">) => boolean): Print[] =>
    printsIn({ events: all.filter((event) => event.kind !== "log" || isKept(event)) });
  const first = failure?.origin && diagnosis!.broken[0];
  const own = first ? printedIf(({ server, atUs }) => server === first.servers[0] && atUs <= first.atUs) : [];
  if (own.length > 0) return own;
  // A history is checked when the run ends, which may be long after the violation.
  return printedIf(({ atUs }) => atUs <= run.violation!.atUs);
}
