/**
 * Divides a failure's sentences between the top of the timeline page (`headline` and `rule`), the `notes` below the
 * code, and the rows of the failing step (`verdict`).
 */
import { cutShown, line, shown, type Shown } from "../../base/text/shown";
import type { Failure } from "../../explain/run-report";
import { DEMANDS } from "../../laws/demands";
import { describeAudit } from "../audit-note";
import { chooseBestSentences } from "../best-sentence";
import { ClientKinds } from "../cluster-view/client-kinds";
import { collectFacts } from "../failure-sections";
import { clickableLine } from "../problems";
import { describeBrokenRule } from "../rule-text";
import type { DrawnRun } from "./drawn-run";
import type { TimelineReport } from "./timeline-data";

const HEADLINE_MAX = 220;
/** The length limits for a note, and for an expected or actual result. The "Report" tab has their whole text. */
const NOTE_MAX = 400;
const RESULT_MAX = 180;

type Heading = Pick<TimelineReport, "headline" | "rule" | "notes" | "verdict">;

/** @param testNote says what the test did */
export function buildHeading(
  { runReport, events, codeContext = {}, warnings = [] }: DrawnRun,
  testNote: Shown | undefined,
): Heading {
  const { run, failure } = runReport;
  if (failure === undefined) {
    const headline = run.verdict === "pass" ? "No law was broken" : shown(run.reason ?? run.verdict);
    return { headline, notes: [], verdict: [] };
  }
  const { source, sentences } = chooseBestSentences({ run, failure }, codeContext);
  const { origin, violation, layer, storm, often, earlierLab, readAgain } = failure;
  const [first, ...others] = sentences;
  const notes = new Set([
    ...others,
    source !== "rule" && origin?.addsInformation ? line`At ${origin.at}, ${origin.what}.` : undefined,
    ...warnings.slice(0, 1).map((each) => clickableLine(each)),
    // The message of a failed demand (required progress) only repeats its title.
    violation.law in DEMANDS ? undefined : violation.what,
    ...collectFacts(failure, { codeContext }),
    layer,
    violation.meanwhile,
    storm?.what,
    often,
    earlierLab,
    readAgain,
    describeAudit(run) ?? testNote,
  ]);
  const kinds = new ClientKinds(run.stats.servers, events);
  return {
    headline: kinds.addKinds(cutShown(source === "rule" ? line`${first}.` : first, HEADLINE_MAX)),
    rule: describeBrokenRule(runReport),
    notes: [...notes].flatMap((text) => (text && text !== first ? kinds.addKinds(cutShown(text, NOTE_MAX)) : [])),
    verdict: verdictRows(failure),
  };
}

function verdictRows({ violation: { expected, got, title }, origin }: Failure): Heading["verdict"] {
  // Two values that differ only in a part that was cut off look equal, so neither is shown.
  const compared = (text: Shown): string => (expected === got ? "" : cutShown(text, RESULT_MAX));
  const rows = { Expected: compared(expected), Got: compared(got), Law: origin?.isCertain ? title : "" };
  return Object.entries(rows).filter(([, text]) => text !== "");
}
