/** Writes the files of a failed run: its timeline page and its log. */
import { basename, join, relative, resolve } from "node:path";
import { kitRoot, projectRoot } from "../base/kit-root";
import { sha256 } from "../base/platform/sha256";
import { writeTexts } from "../base/platform/files";
import { traceOf } from "../explain/parsed-trace";
import type { ExplainedResult } from "../explain/explain";
import type { RunReport } from "../explain/run-report";
import { exportCommand, shortToken, tokenFile } from "../report/run-commands";
import { buildCodeContext } from "../report/code-context";
import { renderFailure } from "../report/failure";
import type { FailureOptions } from "../report/failure-sections";
import { renderLog } from "../report/log";
import type { DrawnRun } from "../report/timeline/drawn-run";
import { renderRunPage } from "../report/timeline/run-page";
import { createPaint } from "../report/terminal/paint";
import type { PageParts } from "../report/markup";

/**
 * The maximum length of a file name. Tokens with many edits are long, and file systems don't allow much longer names.
 */
const NAME_MAX = 120;

/** If a trace has more characters than this, its log is written only on request. Logs that long would fill the disk. */
const LOGGED_MAX = 5_000_000;

/** Matches the path of a live run's recording, which can be given instead of a token. Captures the base name. */
const RECORDING_PATH = /^.*?([^/\\]+)\.jsonl$/;

/**
 * Turns a token (the text that replays a run) into a file name, without an extension. The name is also valid on
 * Windows.
 */
export function fileNameOf(token: string): string {
  const name = token.replace(RECORDING_PATH, "$1").replace(/[^\w.+=-]/g, "-");
  // Leave out a counterexample's encoded steps (the `+y` part), which mean nothing in a file name. The hash keeps the
  // name unique.
  const start = name.replace(/\+y.*/, "+y").slice(0, NAME_MAX);
  return start === name ? name : `${start}-${sha256([token]).slice(0, 8)}`;
}

/** Generic folder names that appear in every copy of a handout, so they don't identify a submission. */
const COMMON_FOLDER = /^(src|starter|raft1?|vr|px)$/;

/**
 * Returns the prefix of a submission's failure files: the folder's name (`ada-`), plus the parent's if generic
 * (`ada-src-`).
 */
export function filePrefixOf(impl: string): string {
  const name = basename(resolve(impl));
  const parent = resolve(impl, "..");
  const needsParent = COMMON_FOLDER.test(name) && ![projectRoot(), kitRoot()].includes(parent);
  return `${needsParent ? filePrefixOf(parent) : ""}${name.replace(/[^\w.-]/g, "-")}-`;
}

export interface FailureFiles {
  folder: string;
  /** Loads the page's script and styles on demand. */
  parts: () => PageParts;
  /** The log's width in columns. If absent, each server's column gets its own width. */
  width?: number;
  /** Receives the error if the files can't be written. Without this callback, the error is thrown. */
  onWriteError?: (error: unknown) => void;
}

function stemOf({ run }: RunReport, impl: string): string {
  return `${filePrefixOf(impl)}${fileNameOf(run.token)}`;
}

/**
 * Returns the page's path with slashes, relative to the user's working directory, or undefined if there is no trace.
 */
export function timelinePath(
  { runReport, trace, beginning }: ExplainedResult,
  impl: string,
  folder: string,
): string | undefined {
  if (runReport === undefined || (trace ?? beginning) === undefined) return undefined;
  return relative(process.cwd(), join(folder, `${stemOf(runReport, impl)}.html`)).replaceAll("\\", "/");
}

/** Writes a failed run into the folder, as a page and as plain text. Returns the page's path, if it was written. */
export function writeTimeline(
  result: ExplainedResult & Pick<DrawnRun, "warnings">,
  impl: string,
  { folder, parts, width, onWriteError }: FailureFiles,
): string | undefined {
  const { runReport, trace } = result;
  const codeContext = buildCodeContext(result);
  const page = renderRunPage(result, impl, parts(), codeContext);
  if (runReport === undefined || page === undefined) return undefined;
  const name = stemOf(runReport, impl);
  try {
    saveLongToken(runReport.run.token, folder);
    writeTexts(folder, {
      [`${name}.log`]: renderFailureLog(runReport, trace, { impl, width, codeContext: { tell: codeContext.tell } }),
      [`${name}.html`]: page,
    });
  } catch (error) {
    if (onWriteError === undefined) throw error;
    onWriteError(error);
    return undefined;
  }
  return timelinePath(result, impl, folder);
}

function renderFailureLog(
  runReport: RunReport,
  trace: string | undefined,
  options: Omit<FailureOptions, "paint">,
): string {
  const { run } = runReport;
  const { impl, width } = options;
  const verdict = renderFailure(runReport, { ...options, paint: createPaint(false) }).split("\n");
  if (trace !== undefined && trace.length <= LOGGED_MAX)
    return renderLog(traceOf(run, trace).events, [shortToken(run.token), ...verdict], { width });
  const command = exportCommand(run.token, impl);
  return [
    run.token,
    ...verdict,
    "",
    `This run has ${run.stats.events} events. To write its log:`,
    `  ${command}`,
    "",
  ].join("\n");
}

/** Writes a token that is too long to type to a file in `folder`. Commands accept that file in place of the token. */
export function saveLongToken(token: string, folder: string): void {
  const file = tokenFile(token);
  if (file !== undefined) writeTexts(folder, { [basename(file)]: `${token}\n` });
}
