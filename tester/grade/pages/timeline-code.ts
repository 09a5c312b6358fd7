/**
 * The code that a replay shows of a failure. It takes an inspected run, as a timeline does, so the timeline's file
 * carries it to the submission's page. Without timelines, a file with only the code takes that place.
 */
import { statSync } from "node:fs";
import { readPart } from "../../base/read-part";
import type { ExplainedResult } from "../../explain/index";
import { codeContextOf } from "../../report/code-context";
import { codeSection, itemLine } from "../../report/failure";
import { DEFAULT_IMPL } from "../../report/run-commands";
import { paintFor } from "../../report/terminal/paint";
import { WIDTH } from "../../report/terminal/width";

/** More than a code frame and the sentences above it can take. */
const TAIL_BYTES = 32_768;

/** Returns the name of the file that holds only the code, given that of the timeline. */
export function codeFileFor(timeline: string): string {
  return timeline.replace(/\.html$/, ".code");
}

/** Returns who is stuck where, and the code frame. The text is empty if the run points to no line. */
export function codeTextOf(result: ExplainedResult): string {
  const codeContext = codeContextOf(result);
  const stuck = (codeContext.stuck ?? []).map((sentence) => itemLine(sentence, WIDTH));
  const frame = codeSection({ codeContext, impl: DEFAULT_IMPL, paint: paintFor(false) });
  return [...stuck, ...frame].join("\n").replace(/^\n/, "");
}

/** Returns a timeline's last line but one. Base64 keeps the submission's text from ending the comment. */
export function codeLine(text: string): string {
  return `<!-- raftlab code ${Buffer.from(text).toString("base64")} -->\n`;
}

/** Returns the code that is stored in a timeline or in its place, if any. */
export function codeIn(timeline: string): string | undefined {
  const path = [timeline, codeFileFor(timeline)].find((each) => statSync(each, { throwIfNoEntry: false })?.isFile());
  if (path === undefined) return undefined;
  const tail = readPart(path, -TAIL_BYTES).toString("utf8");
  const encoded = /<!-- raftlab code ([\w+/=]+) -->\n[^\n]*\n$/.exec(tail)?.[1];
  return encoded && Buffer.from(encoded, "base64").toString("utf8");
}
