/**
 * Works out the hints for a failure. Each one says something that the failure's report doesn't: first a hint from the
 * lab's README, then which fields to look at, and then the lines that last changed them.
 *
 * A run fails by violating a law, an invariant such as "one leader per term". Its diagnosis lists the rules of the
 * protocol that were broken on the way, such as "one vote per term". `failure.origin` is the event at which the mistake
 * first shows, and `isCertain` means that it is proven.
 */
import { joinShown, line, shownLine, type Shown } from "../../../base/text/shown";
import { nameOf, formatSeconds, type TraceEvent } from "../../../engine/trace/event";
import { changedField, pathOf } from "../../../explain/replay/names";
import { RunLines } from "../../../explain/replay/lines-that-ran";
import { findCode } from "../../../explain/locate/find-code";
import { traceOf } from "../../../explain/parsed-trace";
import type { ExplainedResult } from "../../../explain/explain";
import type { RanLine } from "../../../explain/replay/ran-line";
import { buildCodeContext, type CodeContext } from "../../../report/code-context";
import { fitCodeFrame } from "../../../report/code-frame";
import { renderFailure } from "../../../report/failure";
import { createPaint } from "../../../report/terminal/paint";
import { WIDTH } from "../../../report/terminal/wrap";
import { protocolIn } from "../../../protocols/protocols";
import { findReadmeHint } from "../../../report/readme-hint";
import { fieldsOf } from "./hinted-fields";

/**
 * `states` has the servers' recorded fields. `code` has the student's source and its probes, the instrumented
 * expressions that report their values.
 */
type HintInputs = Pick<ExplainedResult, "runReport" | "trace" | "states" | "code">;

export interface Hints {
  /** The name of the rule that was certainly broken first, or else of the law. */
  rule: string;
  /** The number of the event at which it is broken. */
  event: number;
  /** The lines of each hint, vaguest hint first. */
  hints: Shown[][];
}

/** A line that changes a field, and the start of the last turn (a server's handling of one event) in which it ran. */
type FieldChange = RanLine & Pick<TraceEvent, "n" | "atUs">;

/** The fields that matter to a failure, on one server and up to one event. */
interface HintSubject {
  fields: readonly string[];
  server: number;
  n: number;
}

const CHANGES_MAX = 6;

/** Returns undefined if the run has no diagnosis. */
export function computeHints(result: HintInputs): Hints | undefined {
  const { failure, diagnosis } = result.runReport ?? {};
  if (failure === undefined || diagnosis === undefined) return undefined;
  const { law, n } = result.runReport!.run.violation!;
  const { rule, n: event } = failure.origin?.isCertain ? diagnosis.broken[0] : { rule: law, n };
  return { rule, event, hints: [...generateHints(result)] };
}

export function hasHint(result: HintInputs): boolean {
  return generateHints(result).next().done !== true;
}

/** Yields the hints, vaguest first. The later ones take longer to work out. */
function* generateHints(result: HintInputs): Generator<Shown[]> {
  const { runReport, trace } = result;
  if (runReport?.diagnosis === undefined || trace === undefined) return;
  // If the report marks a line at which a server is waiting, it already shows what holds the server up, and hints about
  // a rule's other causes would only mislead.
  if (findCode(result).site?.isWait) return;
  const { run, diagnosis, failure } = runReport;
  const { events } = traceOf(run, trace);
  // A README's hint points to one specific mistake, so it needs an event that shows that mistake. A mere observation
  // could have many causes. `readAgain` names the README's section, or is "" if there is none.
  const canUseReadmeHint = failure?.origin !== undefined && diagnosis.readAgain !== "";
  const readmeText = canUseReadmeHint ? findReadmeHint(diagnosis.broken[0].rule, protocolIn(events).name) : undefined;
  if (readmeText !== undefined) yield [readmeText];
  // Without a proven rule, any choice of fields would be a guess.
  const [broken] = diagnosis.broken;
  const fields = failure?.origin?.isCertain ? fieldsOf(broken) : [];
  if (fields.length > 0 && usesPaperNames(result, fields))
    yield* generateFieldHints(result, { fields, server: broken.servers[0], n: broken.n }, buildCodeContext(result));
}

/** If the student's fields have other names than the paper's, a list of them would be wrong or incomplete. */
function usesPaperNames({ code }: HintInputs, fields: readonly string[]): boolean {
  const names = new Set(code?.probes?.flatMap((probe) => pathOf(probe)).map((name) => name.toLowerCase()));
  return fields.every((field) => names.has(field.toLowerCase()));
}

/**
 * Yields up to two hints: the fields to look at, and the lines that last changed them. Each is skipped if the failure's
 * report already shows as much.
 */
function* generateFieldHints(result: HintInputs, subject: HintSubject, codeContext: CodeContext): Generator<Shown[]> {
  const { fields, n } = subject;
  const options = { impl: "", paint: createPaint(false), width: WIDTH, codeContext };
  const report = renderFailure(result.runReport!, options);
  const names = joinShown(fields.map(shownLine), ", ");
  if (!fields.some((field) => new RegExp(`\\b${field}\\b`).test(report)))
    yield [line`Find every place in your code that reads or changes: ${names}.`];
  const changes = findLastChanges(result, subject);
  const framed = codeContext.site ? fitCodeFrame(codeContext.site, options).lines : [];
  const isInFrame = (change: FieldChange): boolean =>
    framed.some((each) => each.file === change.file && each.line === change.line);
  if (changes.every(isInFrame)) return;
  const server = shownLine(nameOf(subject.server, result.runReport!.run.stats.servers));
  const heading = line`These lines change a field that matters here (${names}). The mistake appears at event ${n}.`;
  yield [
    line`${heading} Here is when ${server} last ran each one, up to that event:`,
    ...changes.flatMap(formatChange),
  ];
}

/** Returns the latest changes of the subject's fields, oldest turn first. */
function findLastChanges(
  { runReport, trace, states, code }: HintInputs,
  { fields, server, n }: HintSubject,
): FieldChange[] {
  if (!runReport || !trace || !states || !code) return [];
  const { events } = traceOf(runReport.run, trace);
  const executedLines = new RunLines(events, states, code);
  const changes = new Map<string, FieldChange>();
  for (const event of events.slice(0, n + 1)) {
    const turn = executedLines.turnAt(event.n);
    // Visit each turn of this server once, at the event that starts it.
    if (turn?.trigger !== event || turn.server !== server) continue;
    const writes = executedLines.hitsOf(turn).filter(({ probe }) => fields.includes(changedField(probe) ?? ""));
    for (const ran of executedLines.linesOf(turn))
      if (writes.some(({ probe }) => probe.file === ran.file && probe.line === ran.line))
        changes.set(`${ran.file}:${ran.line}`, { ...ran, n: event.n, atUs: event.atUs });
  }
  return [...changes.values()].sort((a, b) => a.n - b.n).slice(-CHANGES_MAX);
}

function formatChange({ file, line: number, text, within, n, atUs }: FieldChange): Shown[] {
  const place = `${file}:${number}${within.name === undefined ? "" : `, in ${within.name}`}`;
  return [line`  ${formatSeconds(atUs)}, event ${n}: ${shownLine(place)}`, line`      ${shownLine(text.trim())}`];
}
