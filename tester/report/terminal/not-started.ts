/**
 * Tells a student what to write first when a run reaches a gap: a `todo` call that the starter code has in place of
 * missing code.
 */
import type { Violation } from "../../laws/violation";
import { fitToWidth, WIDTH } from "./wrap";
import { line, paragraph, shown, shownLine, type Shown } from "../../base/text/shown";
import type { Paint } from "./paint";
import { pathIn } from "../source-lines";
import { labName } from "./test-lines";
import { findTopPlace } from "../../engine/trace/stack-frame";

export type ReachedGap = Pick<Violation, "todo" | "frames">;

/** Returns the location of the `todo`, such as `starter/raft.ts:85`, or the entry file if the location is unknown. */
function gapLocation({ frames }: ReachedGap, impl: string): Shown {
  return pathIn(impl, findTopPlace(frames) ?? "raft.ts");
}

/** Returns the message for a run that reached a `todo`. It never includes a stack trace. */
export function notStartedText(gap: ReachedGap, impl: string, paint: Paint, width = WIDTH): Shown {
  const { lab, what } = gap.todo ?? { lab: "2a", what: "the first gap" };
  const lines = [
    paint.strong(line`Not started: you still have to write ${shown(what)} for Lab ${labName(lab)}.`),
    line`It goes here:       ${gapLocation(gap, impl)}`,
    line`What to build:      labs/${shownLine(lab)}/README.md`,
  ];
  return paragraph(lines.map((each) => fitToWidth(each, width)));
}

/** Mentions a `todo` next to a failure, whose run hasn't reached it. */
export function gapReminder(gap: ReachedGap, impl: string, width: number): Shown {
  const what = shown(gap.todo?.what ?? "the first gap");
  return fitToWidth(line`You still have to write ${what}, at ${gapLocation(gap, impl)}.`, width);
}
