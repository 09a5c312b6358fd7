/** Works out the hints for a failure. Each one says something that the failure's report doesn't. */
import { joined, line, shownLine, type Shown } from "../../../base/text/shown";
import { nameOf, secondsOf, type TraceEvent } from "../../../engine/trace/event";
import type { Broken } from "../../../explain/diagnosis";
import type { ExplainedResult } from "../../../explain/explain";
import { traceOf } from "../../../explain/parsed-trace";
import { RunLines, type RanLine } from "../../../report/branches/lines-that-ran";
import { codeContextOf } from "../../../report/code-context";
import { failureText } from "../../../report/failure";
import { paintFor } from "../../../report/terminal/paint";
import { changeOf, fieldsOf } from "./hinted-fields";

type Inspection = Pick<ExplainedResult, "runReport" | "trace" | "states" | "code">;

export interface Hints {
  /** The name of the rule that was broken first. */
  rule: string;
  /** The number of the event at which the rule is broken. */
  event: number;
  /** The lines of each hint, vaguest hint first. */
  hints: Shown[][];
}

/** A line that changes a field, and the start of the last turn in which it ran. */
type Change = RanLine & Pick<TraceEvent, "n" | "atUs">;

const CHANGES_MAX = 6;

/** Returns undefined unless the diagnosis is certain. */
export function hintsFor(result: Inspection): Hints | undefined {
  const { runReport } = result;
  if (runReport?.diagnosis === undefined || runReport.failure?.origin?.isCertain !== true) return undefined;
  const [broken] = runReport.diagnosis.broken;
  const { rule, n: event, servers } = broken;
  const fields = fieldsOf(rule);
  if (fields.length === 0) return { rule, event, hints: [] };
  const codeContext = codeContextOf(result);
  const report = failureText(runReport, { impl: "", paint: paintFor(false), codeContext });
  const names = joined(fields.map(shownLine), ", ");
  const hints: Shown[][] = [];
  if (!fields.some((field) => new RegExp(`\\b${field}\\b`).test(report)))
    hints.push([line`Find every place in your code that reads or changes: ${names}.`]);
  const changes = lastChanges(result, broken);
  const isFramed = (each: Change): boolean =>
    each.file === codeContext.site?.file && report.includes(` ${each.line} | `);
  if (!changes.every(isFramed)) {
    const server = shownLine(nameOf(servers[0], runReport.run.stats.servers));
    const heading = line`These lines change a field that matters here (${names}). The mistake shows at event ${event}. Until then, ${server} last ran them at these times:`;
    hints.push([heading, ...changes.flatMap(changeLines)]);
  }
  return { rule, event, hints };
}

/** Returns the latest changes of the rule's fields on the blamed server, oldest turn first. */
function lastChanges({ runReport, trace, states, code }: Inspection, broken: Broken): Change[] {
  if (!runReport || !trace || !states || !code) return [];
  const { events } = traceOf(runReport.run, trace);
  const run = new RunLines(events, states, code);
  const pattern = changeOf(fieldsOf(broken.rule));
  const changes = new Map<string, Change>();
  for (const event of events.slice(0, broken.n + 1)) {
    const turn = run.turnAt(event.n);
    if (turn?.trigger !== event || turn.server !== broken.servers[0]) continue;
    for (const ran of run.linesOf(turn))
      if (isChange(ran, pattern)) changes.set(`${ran.file}:${ran.line}`, { ...ran, n: event.n, atUs: event.atUs });
  }
  return [...changes.values()].sort((a, b) => a.n - b.n).slice(-CHANGES_MAX);
}

function isChange({ text, outcome }: RanLine, pattern: RegExp): boolean {
  const isSkipped = outcome === "false" && /^\W*(else )?(if|while|for)\b/.test(text);
  return !isSkipped && pattern.test(text.replace(/\/\/.*/, ""));
}

function changeLines({ file, line: number, text, within, n, atUs }: Change): Shown[] {
  const place = `${file}:${number}${within.name === undefined ? "" : `, in ${within.name}`}`;
  return [line`  ${secondsOf(atUs)}, event ${n}: ${shownLine(place)}`, line`      ${shownLine(text.trim())}`];
}
