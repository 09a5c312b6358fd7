/**
 * Formats what `raftlab upload` prints: its plan for each student's grade, the cautions before the instructor agrees,
 * and the outcome.
 */
import { counted } from "../base/text/counted";
import { formatChangeLines } from "../grade/changes/change-text";
import type { Step } from "./plan";
import type { Assignment } from "./service";

function countOf(steps: readonly Step[], kind: Step["kind"]): number {
  return steps.filter((step) => step.kind === kind).length;
}

function leftAloneLines(heading: string, steps: readonly Step[]): string[] {
  const lines = steps.flatMap((step) => ("why" in step ? [`  ${step.cell.name} ${step.why}.`] : []));
  return lines.length === 0 ? [] : [`${heading}:`, ...lines];
}

export function planLines(plan: readonly Step[]): string[] {
  const changes = plan
    .filter((step) => step.kind === "send")
    .map(({ cell, mark }) => {
      // If the points stay the same, say why the grade is sent anyway: the page is new, or the last upload needs a
      // repair.
      const inputs = cell.points !== mark.points ? [] : [cell.pages.at(-1) === mark.page.name ? "repair" : "new page"];
      return { who: cell.name, before: cell.points, after: mark.points, inputs, notes: [] };
    });
  const heading = changes.length === 0 ? "Nothing to upload" : `${counted(changes.length, "grade")} to upload`;
  const rest = [
    [countOf(plan, "same"), "is up to date", "are up to date"],
    [countOf(plan, "no submission"), "has no submission, and gets no grade", "have no submission, and get no grade"],
  ] as const;
  return [
    ...formatChangeLines({ isFirst: false, heading, shared: [], changes }),
    ...leftAloneLines("Left alone", plan),
    ...rest
      .filter(([count]) => count > 0)
      .map(([count, one, many]) => `${counted(count, `student ${one}`, `students ${many}`)}.`),
  ];
}

/** Returns what the instructor should know before she agrees. */
export function cautionLines(plan: readonly Step[], assignment: Assignment, chargesLateness: boolean): string[] {
  const cells = plan.filter(({ kind }) => kind === "send").map(({ cell }) => cell);
  const late = counted(cells.filter(({ isPenalized }) => isPenalized).length, "late student");
  const hidden = counted(cells.filter(({ isHidden }) => isHidden).length, "student");
  const policy = chargesLateness
    ? `These grades have your late penalty, so the status of ${late} becomes "None", and the platform's late policy deducts nothing more.`
    : `These grades have no late penalty, so the platform's late policy will deduct its own from ${late}.`;
  return [
    ...assignment.cautions,
    ...(cells.some(({ isPenalized }) => isPenalized) ? [policy] : []),
    ...(cells.some(({ isHidden }) => isHidden)
      ? [`The gradebook hides this grade and its page from ${hidden}, until you show it.`]
      : []),
  ];
}

export function outcomeLines(outcomes: readonly Step[]): string[] {
  // After an upload, "same" means that the platform has the student's points and page.
  const uploaded = outcomes.filter(({ kind }) => kind === "same").map(({ cell }) => cell);
  const changed = uploaded.filter(
    ({ points, counted }) => counted !== undefined && Math.abs(counted - points!) > 0.005,
  );
  return [
    ...leftAloneLines("Not uploaded", outcomes),
    ...(changed.length > 0 ? ["The platform's own rules change these grades in its gradebook:"] : []),
    ...changed.map(({ name, points, counted }) => `  ${name}  ${points} → ${counted}`),
    `${uploaded.length} of ${counted(outcomes.length, "grade")} uploaded, and read back.`,
  ];
}
