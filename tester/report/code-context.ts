/**
 * Collects what an inspected run adds to a failure's report: the place in the code, and the output up to the mistake.
 */
import type { EventOf, TraceEvent } from "../engine/trace/index";
import { findCode, traceOf, type FoundCode, type InspectedResult, type RunReport } from "../explain/index";
import { withoutKitWarnings } from "../run/index";
import { IMPORTABLE } from "../submission/index";
import { printsIn, type Print } from "./terminal/server-logs";

export interface CodeContext extends FoundCode {
  /** What the server with the first mistake had printed by then, or else all output up to the violation. */
  printed?: Print[] | undefined;
}

export function codeContextOf(result: InspectedResult): CodeContext {
  const { runReport, trace, states, code } = result;
  if (runReport?.failure === undefined || !trace || !states || !code) return {};
  const { events } = traceOf(runReport.run, trace);
  const isTypeScript = Object.keys(code.texts ?? {}).some((file) => IMPORTABLE.test(file));
  return { printed: printedBefore(runReport, isTypeScript ? events : withoutKitWarnings(events)), ...findCode(result) };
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
