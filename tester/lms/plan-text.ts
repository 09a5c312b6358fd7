/**
 * Formats what `raftlab upload` prints: its plan for each student's grade, the cautions before the instructor agrees,
 * and the outcome.
 */
import { groupBy } from "../base/group-by";
import { counted } from "../base/text/counted";
import { formatChangeLines } from "../grade/changes/change-text";
import { isPenalizedTwice, type Step } from "./plan";
import type { Assignment, Cell, Mark } from "./service";

type MarkedStep = Extract<Step, { mark: Mark }>;

/** Two students may have the same name. */
function labelOf({ name, login, id, user }: Cell): string {
  return `${name} (${login.replace(/@.*/, "") || id || `user ${user}`})`;
}

function labelsOf(steps: readonly Step[]): string {
  return steps.map(({ cell }) => labelOf(cell)).join(", ");
}

function stepsOfKind(steps: readonly Step[], kind: MarkedStep["kind"]): MarkedStep[] {
  return steps.filter((step): step is MarkedStep => step.kind === kind);
}

function leftAloneLines(heading: string, steps: readonly Step[]): string[] {
  const lines = steps.flatMap((step) => ("why" in step ? [`  ${labelOf(step.cell)} ${step.why}.`] : []));
  const advice = steps.some((step) => "isStale" in step)
    ? ["To grade what has changed, download and grade again."]
    : [];
  return lines.length === 0 ? [] : [`${heading}:`, ...lines, ...advice];
}

/** Says why a grade is sent, unless its new points do. */
function causesOf({ cell, mark }: MarkedStep): string[] {
  if (mark.points === undefined) return ["the deadline has moved"];
  if (cell.points === mark.points) return [cell.pages.at(-1) === mark.page?.name ? "repair" : "new page"];
  return cell.version === "" && mark.points === 0 ? ["nothing handed in"] : [];
}

export function planLines(plan: readonly Step[]): string[] {
  const changes = stepsOfKind(plan, "send").map((step) => {
    const { cell, mark } = step;
    return { who: labelOf(cell), before: cell.points, after: mark.points, inputs: causesOf(step), notes: [] };
  });
  const heading = changes.length === 0 ? "Nothing to upload" : `${counted(changes.length, "grade")} to upload`;
  const absent = plan.filter(({ kind }) => kind === "no submission");
  const same = stepsOfKind(plan, "same");
  return [
    ...formatChangeLines({ isFirst: false, heading, shared: [], changes }),
    ...leftAloneLines("Left alone", plan),
    ...(same.length > 0 ? [`${counted(same.length, "student is", "students are")} up to date.`] : []),
    ...(absent.length > 0 ? [`No submission, and no new grade: ${labelsOf(absent)}.`] : []),
    ...waitingPageLines(plan),
  ];
}

function waitingPageLines(plan: readonly Step[]): string[] {
  const waiting = plan.filter(
    (step) => "mark" in step && step.mark.keepsFeedback && step.cell.pages.at(-1) !== step.mark.page?.name,
  );
  return [...groupBy(waiting, ({ cell }) => cell.pageWaitsUntil)].map(
    ([until, steps]) => `${counted(steps.length, "page waits", "pages wait")} until ${until}. Then upload again.`,
  );
}

function visibilityLines(sent: readonly Step[]): string[] {
  return [...groupBy(sent, ({ cell }) => cell.hiddenUntil)].map(([until, steps]) => {
    if (until !== undefined) return `${counted(steps.length, "grade stays", "grades stay")} hidden until ${until}.`;
    return steps.length === sent.length
      ? "Students see these grades at once."
      : `These students see their grades at once: ${labelsOf(steps)}.`;
  });
}

/** Returns what the instructor should know before she agrees. */
export function cautionLines(plan: readonly Step[], assignment: Assignment): string[] {
  const sent = stepsOfKind(plan, "send");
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

export function outcomeLines(outcomes: readonly Step[]): string[] {
  const uploaded = outcomes.filter((step) => !("why" in step)).map(({ cell }) => cell);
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
