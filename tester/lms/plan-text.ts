/**
 * Formats what `raftlab upload` prints: its plan for each student's grade, the cautions before the instructor agrees,
 * and the outcome.
 */
import { counted } from "../base/text/counted";
import { formatChangeLines } from "../grade/changes/change-text";
import { isPenalizedTwice, type Decision } from "./plan";
import type { Assignment, Cell, Mark } from "./service";

type MarkedDecision = Extract<Decision, { mark: Mark }>;

/** Two students may have the same name. */
function labelOf({ name, login, id, user }: Cell): string {
  return `${name} (${login.replace(/@.*/, "") || id || `user ${user}`})`;
}

function labelsOf(decisions: readonly Decision[]): string {
  return decisions.map(({ cell }) => labelOf(cell)).join(", ");
}

function ofKind(decisions: readonly Decision[], kind: MarkedDecision["kind"]): MarkedDecision[] {
  return decisions.filter((decision): decision is MarkedDecision => decision.kind === kind);
}

/** The next step for the decisions that have each flag. */
const ADVICE = {
  isStale: "To grade what has changed, download it if you haven't yet, and grade again.",
  isByHand: "A grade entered by hand stays. To replace it, clear it and upload again.",
};

function leftAloneLines(heading: string, decisions: readonly Decision[]): string[] {
  const lines = decisions.flatMap((decision) =>
    "why" in decision ? [`  ${labelOf(decision.cell)} ${decision.why}.`] : [],
  );
  const advice = Object.entries(ADVICE).flatMap(([flag, text]) => (decisions.some((each) => flag in each) ? text : []));
  return lines.length === 0 ? [] : [`${heading}:`, ...lines, ...advice];
}

/** Says why a grade is sent, unless its new points do. */
function causesOf({ cell, mark }: MarkedDecision): string[] {
  if (mark.points === undefined) return ["the deadline has moved"];
  if (cell.points === mark.points) return [cell.pages.at(-1) === mark.page?.name ? "repair" : "new page"];
  return cell.version === "" && mark.points === 0 ? ["nothing handed in"] : [];
}

export function planLines(plan: readonly Decision[]): string[] {
  const changes = ofKind(plan, "send").map((decision) => {
    const { cell, mark } = decision;
    return { who: labelOf(cell), before: cell.points, after: mark.points, inputs: causesOf(decision), notes: [] };
  });
  const heading = changes.length === 0 ? "Nothing to upload" : `${counted(changes.length, "grade")} to upload`;
  const absent = plan.filter(({ kind }) => kind === "no submission");
  const same = ofKind(plan, "same");
  return [
    ...formatChangeLines({ isFirst: false, heading, shared: [], changes }),
    ...leftAloneLines("Left alone", plan),
    ...(same.length > 0 ? [`${counted(same.length, "student is", "students are")} up to date.`] : []),
    ...(absent.length > 0 ? [`No submission, and no new grade: ${labelsOf(absent)}.`] : []),
    ...waitingPageLines(plan),
  ];
}

function waitingPageLines(plan: readonly Decision[]): string[] {
  const waiting = plan.filter(
    (decision) =>
      "mark" in decision && decision.mark.keepsFeedback && decision.cell.pages.at(-1) !== decision.mark.page?.name,
  );
  return [...Map.groupBy(waiting, ({ cell }) => cell.pageWaitsUntil)].map(
    ([until, decisions]) =>
      `${counted(decisions.length, "page waits", "pages wait")} until ${until}. Then upload again.`,
  );
}

function visibilityLines(sent: readonly Decision[]): string[] {
  return [...Map.groupBy(sent, ({ cell }) => cell.hiddenUntil)].map(([until, decisions]) => {
    if (until !== undefined) return `${counted(decisions.length, "grade stays", "grades stay")} hidden until ${until}.`;
    return decisions.length === sent.length
      ? "Students see these grades at once."
      : `These students see their grades at once: ${labelsOf(decisions)}.`;
  });
}

/** Returns what the instructor should know before she agrees. */
export function cautionLines(plan: readonly Decision[], assignment: Assignment): string[] {
  const sent = ofKind(plan, "send");
  const waived = sent.filter(({ cell, mark }) => isPenalizedTwice(cell, mark)).length;
  const charged = sent.filter(({ cell, mark }) => cell.isPenalized && !mark.isFinal).length;
  const policy = [
    waived > 0 &&
      `These grades have your late penalty, so the status of ${counted(waived, "late student")} becomes "None", and the platform deducts nothing more.`,
    charged > 0 &&
      `These grades have no late penalty, so the platform will deduct its own from ${counted(charged, "late student")}.`,
  ];
  return [...assignment.cautions, ...policy.filter((each) => each !== false), ...visibilityLines(sent)];
}

export function outcomeLines(outcomes: readonly Decision[]): string[] {
  const uploaded = outcomes.filter((decision) => !("why" in decision)).map(({ cell }) => cell);
  const changed = uploaded.filter(
    ({ points, counted }) => counted !== undefined && Math.abs(counted - points!) > 0.005,
  );
  return [
    ...leftAloneLines("Not uploaded", outcomes),
    ...(changed.length > 0 ? ["The platform's own rules change these grades in its gradebook:"] : []),
    ...changed.map((cell) => `  ${labelOf(cell)}  ${cell.points} → ${cell.counted}`),
    `${uploaded.length} of ${counted(outcomes.length, "grade")} uploaded, and read back.`,
  ];
}
