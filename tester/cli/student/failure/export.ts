/**
 * `raftlab export`: reruns a run and writes it as a Perfetto trace, JSON lines, a text log, an animated SVG or a test.
 */
import { writeUserFile } from "../../../base/user-path";
import { EXIT, type RunOutcome } from "../../../run/outcome";
import { exitCodeOf } from "../../../run/verdict";
import type { SuiteResult } from "../../../run/result";
import { isColoured, createTopicPainter } from "../../../report/terminal/paint";
import { renderLog, type LogLayout } from "../../../report/log";
import { buildPerfettoFile } from "../../../report/perfetto";
import { shortToken } from "../../../report/run-commands";
import { renderRunSvg, type TimeRange } from "../../../report/timeline/run-svg";
import { TOPIC_NAMES, type Topic } from "../../../report/topics";
import type { DrawnRun } from "../../../report/timeline/drawn-run";
import { line, shownLine, shownLines } from "../../../base/text/shown";
import { findNearestName, UsageError } from "../../../base/usage-error";
import { formatSeconds } from "../../../engine/trace/event";
import { Trace } from "../../../engine/trace/trace";
import { explain } from "../../../explain/explain";
import { rerunInChild } from "../../rerun";
import { chooseRepeatableRun } from "../../choose";
import { printRuns } from "../../output";
import { isLiveRecord, loadRecordAsSuite } from "../../live/replay";
import { printData, say, sayToStderr } from "../../say";
import { submissionFolder, type SubmissionOptions } from "../../submission";
import { exportTest } from "./export-test";

/** The raw command-line options of `raftlab export`. */
export interface ExportOptions extends SubmissionOptions {
  to?: string;
  out?: string;
  topics?: string;
  ignore?: string;
  from?: string;
  until?: string;
}

const FORMATS = ["perfetto", "jsonl", "log", "svg", "test"] as const;
type ExportFormat = (typeof FORMATS)[number];

function chooseFormat(to: string | undefined): ExportFormat {
  const found = FORMATS.find((format) => format === to);
  if (found !== undefined) return found;
  const problem = to === undefined ? "Name a format" : `"${to}" is not a format`;
  throw new UsageError(`${problem}: --to perfetto, --to jsonl, --to log, --to svg or --to test.`);
}

function parseTopics(text: string): Topic[] {
  return text.split(",").map((word) => {
    const found = TOPIC_NAMES.find((topic) => topic === word.trim());
    if (found !== undefined) return found;
    const hint = `Did you mean ${findNearestName(word, TOPIC_NAMES)}? The topics are ${TOPIC_NAMES.join(", ")}.`;
    throw new UsageError(`There is no topic "${word}". ${hint}`);
  });
}

function chooseTopics(format: ExportFormat, { topics, ignore }: ExportOptions): ReadonlySet<Topic> {
  if (format !== "log" && (topics ?? ignore) !== undefined) {
    throw new UsageError("--topics and --ignore work only with --to log.");
  }
  const chosen = new Set(topics === undefined ? TOPIC_NAMES : parseTopics(topics));
  for (const topic of ignore === undefined ? [] : parseTopics(ignore)) chosen.delete(topic);
  if (chosen.size === 0) throw new UsageError("These options exclude every topic. Leave at least one to show.");
  return chosen;
}

function parseTimeUs(option: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (/^(\d+\.?\d*|\.\d+) ?s?$/.test(text)) return Math.round(parseFloat(text) * 1_000_000);
  throw new UsageError(`"${text}" is not a time for ${option}. Use seconds since the start of the run, such as 1.5.`);
}

function chooseTimeRange(format: ExportFormat, { from, until }: ExportOptions): TimeRange {
  if (format !== "svg" && (from ?? until) !== undefined) {
    throw new UsageError("--from and --until work only with --to svg.");
  }
  const fromUs = parseTimeUs("--from", from);
  const untilUs = parseTimeUs("--until", until);
  if ((fromUs ?? 0) >= (untilUs ?? Infinity))
    throw new UsageError("--until must be later than the start of the animation.");
  return { fromUs, untilUs };
}

function renderSvg(
  outcome: RunOutcome,
  trace: string,
  states: DrawnRun["states"],
  impl: string,
  range: TimeRange,
): string {
  const { events } = Trace.parse(trace);
  const endUs = events[events.length - 1].atUs;
  if ((range.fromUs ?? -1) >= endUs)
    throw new UsageError(`The run ends at ${formatSeconds(endUs)}. Use an earlier time for --from.`);
  const { svg, cutAtUs } = renderRunSvg({ runReport: explain({ shown: outcome, trace }), events, states, impl }, range);
  if (cutAtUs !== undefined) {
    sayToStderr(
      line`The animation is limited to one minute, so it ends at ${formatSeconds(cutAtUs)}. Use --from for a later part.`,
    );
  }
  return svg;
}

/** A file gets plain text. A terminal gets colors, and columns that fit its width. */
function layoutFor(out: string | undefined, topics: ReadonlySet<Topic>): LogLayout {
  if (out !== undefined) return { topics };
  const width = process.stdout.isTTY ? process.stdout.columns : undefined;
  return { topics, width, paint: createTopicPainter(isColoured(process.stdout, process.env)) };
}

function formatTrace(format: ExportFormat, jsonl: string, { token, violation }: RunOutcome, layout: LogLayout): string {
  if (format === "jsonl") return jsonl;
  const { events } = Trace.parse(jsonl);
  if (format === "perfetto") return `${JSON.stringify(buildPerfettoFile(events, token, violation))}\n`;
  const broken = violation === undefined ? [] : [violation.title, violation.what];
  return renderLog(events, [shortToken(token), ...broken], layout);
}

/** Runs `raftlab export TOKEN --to …` and returns the exit code. Standard output gets only the exported data. */
export async function exportRun(token: string, options: ExportOptions): Promise<number> {
  const format = chooseFormat(options.to);
  const topics = chooseTopics(format, options);
  const range = chooseTimeRange(format, options);
  if (format === "test") return exportTest(token, options);
  const suite = isLiveRecord(token) ? loadRecordAsSuite(token, options.impl) : await rerunForExport(token, options);
  options.compareWithGrade?.(suite.scenarios);
  // `shown` is the outcome of the run, and `states` has the servers' fields over time, for the animation.
  const { shown, trace, states } = suite.scenarios[0] ?? {};
  if (shown === undefined || trace === undefined) {
    // The submission doesn't compile, the run never finished, or it was interrupted.
    printRuns(suite);
    return exitCodeOf(suite);
  }
  const text =
    format === "svg"
      ? renderSvg(shown, trace, states, suite.impl, range)
      : formatTrace(format, trace, shown, layoutFor(options.out, topics));
  // On a terminal, escape control characters the way JSON would.
  if (options.out === undefined) printData(process.stdout.isTTY && format !== "log" ? shownLines(text) : text);
  else {
    writeUserFile(options.out, text);
    const what = format === "svg" ? line`Animation` : line`${shown.stats.events} events`;
    say(line`${what} written to ${shownLine(options.out)}.`);
  }
  return EXIT.pass;
}

function rerunForExport(token: string, options: ExportOptions): Promise<SuiteResult> {
  const chosen = chooseRepeatableRun(token);
  const impl = submissionFolder(options, chosen.run.protocol);
  return rerunInChild(chosen, impl, options.to === "svg" ? "all" : undefined);
}
