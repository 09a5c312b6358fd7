/** Prints a grading's results to standard output, and its notes and progress to standard error. */
import { counted } from "../../../base/text/counted";
import { formatFixed, line, shown, shownLine, type Shown } from "../../../base/text/shown";
import { isLabGraded, type Unit } from "../../../grade/result";
import type { Listener } from "../../../grade/listener";
import { fitToWidth, terminalWidthOf } from "../../../report/terminal/wrap";
import { noProgress, createProgress, type Progress } from "../../../report/terminal/progress";
import { say, sayToStderr } from "../../say";

/** Shows progress as a bar on a terminal, and otherwise as one line per lab part. */
export const printer: Listener = {
  result: (text) => say(wrapForStream(process.stdout, shownLine(text))),
  note: (text) => sayToStderr(wrapForStream(process.stderr, shownLine(text))),
  progress: (what) =>
    process.stderr.isTTY || what === "lab parts" ? createProgress(process.stderr, what) : createLineProgress(what),
  graded: (unit, done, total) => {
    if (!process.stderr.isTTY) sayToStderr(line`${done}/${total} ${formatUnitResult(unit)}`);
  },
};

const ITEMS_PER_LINE = 25;

function createLineProgress(what: "previews" | "timelines"): Progress {
  const update = (done: number, total: number): void => {
    if (done % ITEMS_PER_LINE === 0) sayToStderr(line`${done}/${total} ${what}`);
  };
  return { ...noProgress, update };
}

/** Wraps a message for a terminal, unless that could split an option or a path that the user may copy. */
export function wrapForStream(stream: { isTTY?: boolean; columns?: number }, text: Shown, env = process.env): Shown {
  const width = terminalWidthOf(stream, env);
  const mustStayWhole = text.split(/\s/).some((word) => word.startsWith("--") || word.length > 0.75 * width);
  return stream.isTTY && !mustStayWhole ? fitToWidth(text, width) : text;
}

/** Formats the result of one submission in one lab part as a line of progress. */
export function formatUnitResult({ submission, result, cost }: Unit): Shown {
  const { lab, status, earned, points, because = "" } = result;
  const score = isLabGraded(result) ? line`${earned} of ${points} points` : line`no grade yet`;
  const what = status === "graded" ? score : line`${result.isUnsupported ? "no grade" : status}: ${shown(because)}`;
  const noted = result.tests.filter(({ note }) => note !== undefined).length;
  const also = noted === 0 ? "" : line`, ${counted(noted, "test depends", "tests depend")} on the machine`;
  return line`${shownLine(submission)} ${shownLine(lab)}: ${what}${also} (${formatFixed(cost.cpuMs / 1_000, 1)} s of CPU)`;
}
