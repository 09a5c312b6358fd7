/**
 * Collects what an inspected run adds to a failure's report: the place in the code, and the output up to the mistake.
 */
import { throwsHiddenErrors } from "../base/fault";
import { shownLine, type Shown } from "../base/text/shown";
import { nameOf, secondsOf, type EventOf, type TraceEvent } from "../engine/trace/event";
import type { ExplainedResult } from "../explain/explain";
import { traceOf } from "../explain/parsed-trace";
import type { RunReport } from "../explain/run-report";
import { withoutKitWarnings } from "../run/story";
import { IMPORTABLE } from "../submission/imports";
import { RunLines } from "./branches/lines-that-ran";
import { conditionNote } from "./branches/ran-line";
import { locate } from "./frame/locate";
import type { Hit, Recording } from "./frame/search";
import { placeAt, type Site } from "./frame/site";
import { Outline } from "./stuck/outline";
import { stuckIn } from "./stuck/stuck";
import { printsIn, type Print } from "./terminal/server-logs";

export interface CodeContext {
  /** `n` is the number of the event in which the marked line ran. */
  site?: (Site & { n: number }) | undefined;
  /** For a lack of progress: who is stuck, where in the code, and which servers are absent. */
  stuck?: Shown[] | undefined;
  /** Whether the cause is a lock that is never released. */
  isLocked?: true | undefined;
  /** What the server with the first mistake had printed by then, or else all output up to the violation. */
  printed?: Print[] | undefined;
}

type CodeInputs = Pick<ExplainedResult, "runReport" | "trace" | "states" | "code">;

export function codeContextOf(result: CodeInputs): CodeContext {
  const { runReport, trace, states, code } = result;
  if (runReport?.failure === undefined || !trace || !states || !code) return {};
  const { events } = traceOf(runReport.run, trace);
  const isTypeScript = Object.keys(code.texts ?? {}).some((file) => IMPORTABLE.test(file));
  const printed = printedBefore(runReport, isTypeScript ? events : withoutKitWarnings(events));
  try {
    const recording = { events, code, lines: new RunLines(events, states, code), outline: new Outline(code) };
    return { printed, ...findingsIn(runReport, recording) };
  } catch (error) {
    if (throwsHiddenErrors()) throw error;
    // The search reads the submission's code and data, which can take any form. The failure must still be reported.
    return { printed };
  }
}

function findingsIn(runReport: RunReport, recording: Recording): Omit<CodeContext, "printed"> {
  const { events, code, lines } = recording;
  const { hit: stuckAt, sentences, isLocked } = stuckIn(runReport, recording) ?? {};
  const stuck = sentences?.map(shownLine);
  const hit = isLocked ? stuckAt : locate(runReport, recording, stuckAt);
  const place = hit && placeAt(code, hit.line.file, hit.line.line);
  if (hit === undefined || place === undefined) return { stuck, isLocked };
  const when = `on ${nameOf(hit.turn.server, runReport.run.stats.servers)} at ${secondsOf(events[hit.n].atUs)}`;
  const values = lines.valuesOf(hit.turn, hit.line, hit.execution);
  return {
    stuck,
    isLocked,
    site: { ...place, n: hit.n, when, above: hit.above, column: hit.column, values, ...noteOf(hit) },
  };
}

function noteOf({ note, line }: Hit): Pick<Site, "note" | "isOfCondition"> {
  if (note !== undefined) return { note };
  const outcome = conditionNote(line);
  return outcome === undefined ? { note: "this line ran" } : { note: outcome, isOfCondition: true };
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
