/**
 * Fits a failure into a given number of rows: the law, the cause and one code frame. Its parts claim their rows in the
 * order of their worth. `replay` and the timeline show everything that is left out.
 */
import { line, shownLine, type Shown } from "../base/text/shown";
import { NO_EARLIER_MISTAKE, type Failure, type RunReport } from "../explain/run-report";
import { DEMANDS } from "../laws/demands";
import { auditNote } from "./audit-note";
import { bestSentences, type BestSentences } from "./best-sentence";
import {
  codeSection,
  evidencePart,
  factsOf,
  indentLines,
  lastWriteLines,
  originLines,
  stormLines,
  violationLines,
  type FailureOptions,
} from "./failure";
import { isListed } from "./story/listed-run";
import { storyLines } from "./story/story-text";
import { clipToRows, leadingPart, sentencesPart, shareRows, wholePart, type ReportPart } from "./terminal/rows";
import { WIDTH } from "./terminal/width";
import { testNote } from "./test-note";

export interface BriefOptions extends FailureOptions {
  /** The most important one comes first. Each is shown whole or not at all. */
  warnings?: readonly Shown[] | undefined;
  /** Lines with a command to try, and the line that names the timeline. They aren't wrapped. */
  offers?: readonly Shown[] | undefined;
  page?: Shown | undefined;
}

/** The failure of these demands means little without the limit and the measured value. */
const MEASURED_DEMANDS: readonly string[] = ["traffic", "state-size", "snapshot-size", "operation-speed", "own"];

/** The part that holds the best sentences, by their source. */
const LEADS = { law: "what", rule: "origin", stalls: "facts", facts: "facts" } as const;

/** The rows of a frame with three lines of code, and with about ten. */
const SHORT_FRAME_ROWS = 6;
const USUAL_FRAME_ROWS = 12;

/** A program's own error may be one endless sentence. Only such a text is ever cut short. */
function violationPart(what: Shown, width: number, isOwnError: boolean): ReportPart {
  return isOwnError ? (rows) => clipToRows([what], rows, width) : sentencesPart([what], width);
}

function lawParts(run: RunReport["run"], failure: Failure, options: FailureOptions) {
  const { paint, width = WIDTH } = options;
  const { violation, title, place } = failure;
  const { what, frames, compared } = violationLines(violation, options);
  // The paper's section and the servers, which the sentences name too, aren't worth a second row.
  const full = line`  Broken law: ${title}, ${place}`;
  const short = line`  Broken law: ${shownLine(violation.title)}, ${shownLine(place.split(",")[0])}`;
  const heading = wholePart([full.length <= width ? full : short], width);
  return {
    test: wholePart(isListed(run) ? [] : indentLines([auditNote(run) ?? testNote(run)]), width),
    law: (rows: number) => heading(rows).map(paint.strong),
    what: violationPart(what, width, violation.law === "submission"),
    stack: leadingPart(frames, width),
    compared: wholePart(compared, width),
    evidence: withoutBlankLine(evidencePart(failure, options)),
  };
}

function causeParts(failure: Failure, best: BestSentences, options: BriefOptions) {
  const { codeContext, warnings = [], paint, width = WIDTH } = options;
  const facts = new Set([...(LEADS[best.source] === "facts" ? best.sentences : []), ...factsOf(failure, options)]);
  facts.delete(failure.violation.what);
  const rule =
    failure.origin?.isCertain === false || failure.rule === NO_EARLIER_MISTAKE ? failure.layer : failure.rule;
  return {
    story: wholePart(codeContext?.story === undefined ? [] : storyLines(codeContext.story, width), width),
    rule: wholePart(indentLines([rule]), width),
    origin: sentencesPart(originLines(failure), width),
    facts: sentencesPart(indentLines([...facts]), width),
    storm: leadingPart(stormLines(failure, options), width),
    often: wholePart(indentLines([failure.often]), width),
    warnings: (rows: number) => leadingPart(warnings, width)(rows).map(paint.doubt),
  };
}

function withoutBlankLine(part: ReportPart): ReportPart {
  return (rows) => part(rows + 1).slice(1);
}

/** Returns the parts in the order in which they are printed. */
function partsOf(run: RunReport["run"], failure: Failure, best: BestSentences, options: BriefOptions) {
  const { codeContext, offers = [], page } = options;
  return {
    ...lawParts(run, failure, options),
    ...causeParts(failure, best, options),
    aboveFrame: () => (codeContext?.site === undefined ? [] : [line``]),
    frame: withoutBlankLine((rows) => codeSection(options, rows)),
    lastWrite: () => lastWriteLines(options),
    belowFrame: () => [line``],
    page: () => (page === undefined ? [] : [page]),
    offers: () => offers,
  };
}

type Claim = [part: keyof ReturnType<typeof partsOf>, rows?: number];

/** Returns the parts in the order of their worth. A part may claim more rows later. */
function claimsOf({ violation: { law } }: Failure, { source }: BestSentences): Claim[] {
  // A demand's sentence only repeats its title.
  const seen: Claim[] = law in DEMANDS ? [] : [["what", 2]];
  const measured: Claim[] = MEASURED_DEMANDS.includes(law) || source === "law" ? [["compared", 4]] : [];
  return [
    [LEADS[source], source === "stalls" ? 9 : 6],
    ["law"],
    ["warnings", 4],
    ["frame", SHORT_FRAME_ROWS],
    ["offers"],
    ...measured,
    ["origin"],
    ["stack", 2],
    ["story", 6],
    ["rule", 2],
    ...seen,
    ["lastWrite"],
    ["frame", USUAL_FRAME_ROWS],
    ["facts", 6],
    ["rule"],
    ["storm"],
    ["often"],
    ["compared"],
    ["evidence", 7],
    ["story"],
    ["warnings"],
    ["aboveFrame"],
    ["belowFrame"],
    ["page"],
    ["frame"],
    ["test"],
    ["what"],
    ["facts"],
    ["stack", 4],
    ["evidence"],
  ];
}

/** Returns at most `rows` rows. */
export function briefFailure({ run, failure }: RunReport, options: BriefOptions, rows: number): Shown[] {
  if (failure === undefined) return [];
  const best = bestSentences({ run, failure }, options.codeContext);
  const parts = partsOf(run, failure, best, options);
  const claims = claimsOf(failure, best).map(([name, most = rows]) => [parts[name], most] as const);
  return shareRows(Object.values(parts), claims, rows, options.width ?? WIDTH);
}
