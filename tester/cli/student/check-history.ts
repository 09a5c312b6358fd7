/**
 * `raftlab check-history`: reads a recorded history of client operations from a file, checks whether it is
 * linearizable, and reports the result as text, HTML or JSON.
 */
import { writeUserFile } from "../../base/user-path";
import { counted } from "../../base/text/counted";
import { decodeInPieces } from "../../base/text/decode";
import { FileError, readFileUpTo, STANDARD_INPUT } from "../../base/platform/text-file";
import { line, shown, shownLine } from "../../base/text/shown";
import { sumBy } from "../../base/sum";
import { UsageError } from "../../base/usage-error";
import { FILE_MAX } from "../../history/read/limits";
import { renderHistoryPage } from "../../history/views/html";
import { HistoryReader, MODELS, type ModelName, type ParsedHistory } from "../../history/read/history";
import { formatHistoryReport } from "../../history/views/terminal";
import { buildHistoryReport } from "../../history/judged-history";
import { smallestOf, stuckOf } from "../../history/views/words";
import type { HistoryReport, PageOperation } from "../../history/views/history-report";
import type { HistoryResults } from "../../history/views/json";
import { BUDGET } from "../../laws/linearizability/budget";
import { readPageParts } from "../../report/page-parts";
import { quoteArgument } from "../../report/run-commands";
import { EXIT } from "../../run/outcome";
import { writeJson } from "../output";
import { paintOfOutput, print, sayToStderr } from "../say";

/** The raw command-line options of `raftlab check-history`. */
export interface CheckHistoryOptions {
  model: string;
  budget?: string;
  html?: string;
  json?: string;
}

/** Above either limit, the page that draws the history would be too large for a browser. */
const DRAWN_OPERATIONS_MAX = 100_000;
const DRAWN_CHARS_MAX = 64 * 1024 * 1024;

/** The maximum number of malformed lines to report. */
const PROBLEMS_MAX = 10;

const EXITS = { linearizable: EXIT.pass, not: EXIT.fail, unknown: EXIT.unknown } as const;

/** Runs `raftlab check-history FILE`, which checks a history for linearizability. */
export function checkHistory(file: string, options: CheckHistoryOptions): number {
  const model = parseModel(options.model);
  const budget = { ...BUDGET, steps: options.budget === undefined ? BUDGET.steps : parseBudget(options.budget) };
  const name = file === "-" ? "standard input" : file;
  const history = readHistory(file, name, model);
  if (history instanceof FileError) return reportUnchecked(name, [history.message], options);
  const reasons = describeProblems(name, history);
  if (reasons.length > 0) return reportUnchecked(name, reasons, options, history);
  const report = buildHistoryReport(name, history, budget);
  const isDrawn = isDrawable(report);
  if (options.html !== undefined && isDrawn)
    writeUserFile(options.html, renderHistoryPage(report, readPageParts("history-page")));
  if (options.json !== undefined) writeJson(options.json, buildHistoryResults(report));
  const picture = isDrawn ? pictureHint(file, options) : NO_PICTURE;
  print(formatHistoryReport(report, picture, paintOfOutput()));
  return EXITS[report.verdict];
}

function parseModel(text: string): ModelName | "auto" {
  const known = ["auto", ...MODELS] as const;
  const model = known.find((each) => each === text);
  if (model === undefined) throw new UsageError(`There is no model "${text}". The models are ${known.join(", ")}.`);
  return model;
}

function parseBudget(text: string): number {
  const steps = Number(text);
  if (Number.isSafeInteger(steps) && steps > 0) return steps;
  throw new UsageError(`"${text}" is not a budget. Use a number of steps, such as ${BUDGET.steps}.`);
}

function readHistory(file: string, name: string, model: ModelName | "auto"): ParsedHistory | FileError {
  let bytes: Uint8Array;
  try {
    bytes = readFileUpTo(file === "-" ? STANDARD_INPUT : file, FILE_MAX);
  } catch (error) {
    if (error instanceof FileError) return error;
    throw error;
  }
  return parseBytes(bytes, model, () =>
    sayToStderr(line`${shownLine(name)} is not UTF-8, so it is read as Windows-1252.`),
  );
}

/** @param onGuess called if the encoding had to be guessed */
function parseBytes(bytes: Uint8Array, model: ModelName | "auto", onGuess?: () => void): ParsedHistory {
  const { encoding, pieces } = decodeInPieces(bytes);
  if (encoding === "windows-1252") onGuess?.();
  const reader = new HistoryReader(model);
  for (const piece of pieces) {
    reader.feed(piece);
    if (reader.shouldStop) break;
  }
  return reader.end();
}

/** Returns one sentence for each reason why the history can't be checked. */
function describeProblems(name: string, { problems, operations, failed }: ParsedHistory): string[] {
  const sentences = problems.slice(0, PROBLEMS_MAX).map(({ line, text }) => `${name}: line ${line} ${text}.`);
  const more = problems.length - sentences.length;
  if (more > 0) sentences.push(`${name}: ${counted(more, "more line")} can't be parsed.`);
  if (problems.length === 0 && operations.length + failed === 0)
    sentences.push(`${name} contains no client operations.`);
  return sentences;
}

/** Reports a history that can't be checked. `history` is absent if the file can't be read. */
function reportUnchecked(
  file: string,
  sentences: string[],
  { json }: CheckHistoryOptions,
  history?: ParsedHistory,
): number {
  for (const sentence of sentences) sayToStderr(line`raftlab: ${shown(sentence)}`);
  const results = uncheckedResults(file, sentences, history);
  sayToStderr(shown(results.headline));
  writeJson(json, results);
  return EXIT.unknown;
}

function whyUnchecked(history: ParsedHistory | undefined): string {
  if (history === undefined) return "the file can't be read";
  return history.problems.length === 0 ? "the history is empty" : "the history is malformed";
}

function uncheckedResults(file: string, sentences: string[], history?: ParsedHistory): HistoryResults {
  const headline = `Unknown: ${whyUnchecked(history)}, so it was not checked.`;
  return {
    format: "raftlab/history/1",
    exitCode: EXIT.unknown,
    file,
    model: history?.hasModel ? history.name : "auto",
    verdict: "unknown",
    headline,
    sentences,
    clock: history?.clock ?? "line",
    operations: 0,
    parts: [],
    problems: history?.problems ?? [],
  };
}

/** Checks a history for a script, without printing. @throws FileError if the file can't be read */
export function checkHistoryQuietly(file: string | Uint8Array, model: string, steps = BUDGET.steps): HistoryResults {
  const [name, bytes] = typeof file === "string" ? [file, readFileUpTo(file, FILE_MAX)] : ["the history", file];
  const history = parseBytes(bytes, parseModel(model));
  const reasons = describeProblems(name, history);
  if (reasons.length > 0) return uncheckedResults(name, reasons, history);
  return buildHistoryResults(buildHistoryReport(name, history, { ...BUDGET, steps }));
}

function buildHistoryResults(report: HistoryReport): HistoryResults {
  const { file, model, verdict, headline, sentences, data } = report;
  const toPlainOperation = ({ client, text, from, to }: PageOperation) => ({ client, text, from, to });
  return {
    format: "raftlab/history/1",
    file,
    model,
    verdict,
    exitCode: EXITS[verdict],
    headline,
    sentences,
    clock: data.clock,
    operations: data.operations.length,
    parts: data.parts,
    problems: [],
    ...(verdict !== "not"
      ? {}
      : {
          violation: {
            part: data.parts[data.first].name,
            smallest: smallestOf(report).map(toPlainOperation),
            ordered: data.operations.filter(({ part, place }) => part === data.first && place !== null).length,
            stuck: stuckOf(report).map(toPlainOperation),
          },
        }),
  };
}

const NO_PICTURE = `none, because it would be too large for a browser. The limit is ${DRAWN_OPERATIONS_MAX.toLocaleString("en-US")} operations, or fewer with long values.`;

function isDrawable({ data: { operations } }: HistoryReport): boolean {
  const chars = sumBy(operations, ({ text, label, after = "" }) => text.length + label.length + after.length);
  return operations.length <= DRAWN_OPERATIONS_MAX && chars <= DRAWN_CHARS_MAX;
}

function pictureHint(file: string, { html }: CheckHistoryOptions): string {
  return html ?? `npx raftlab check-history ${file === "-" ? "FILE" : quoteArgument(file)} --html history.html`;
}
