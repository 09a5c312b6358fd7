/**
 * Formats what `raftlab upload` prints: its plan for each student's grade, the cautions before the instructor agrees,
 * and the outcome.
 */
import { counted } from "../base/text/counted";
import { formatChangeLines } from "../grade/changes/change-text";
import { shellWord } from "../grade/students/match/match";
import { handleOf } from "./consent";
import { isAskable, isPenalizedTwice, standingPoints, type Decision, type Upload } from "./plan";
import type { Assignment, Cell, Mark } from "./service";
import { zeroRows } from "../grade/students/adjustments/zero-rows";

type MarkedDecision = Extract<Decision, { mark: Mark }>;

function labelOf(cell: Cell): string {
  return `${cell.name} (${handleOf(cell)})`;
}

function labelsOf(decisions: readonly Decision[]): string {
  return decisions.map(({ cell }) => labelOf(cell)).join(", ");
}

function ofKind(decisions: readonly Decision[], kind: MarkedDecision["kind"]): MarkedDecision[] {
  return decisions.filter((decision): decision is MarkedDecision => decision.kind === kind);
}

const STALE_ADVICE = "To grade what has changed, download it if you haven't yet, and grade again.";

function leftAloneLines(heading: string, decisions: readonly Decision[]): string[] {
  const lines = decisions.flatMap((decision) =>
    "why" in decision ? [`  ${labelOf(decision.cell)} ${decision.why}.`] : [],
  );
  const advice = decisions.some((each) => "isStale" in each) ? [STALE_ADVICE] : [];
  return lines.length === 0 ? [] : [`${heading}:`, ...lines, ...advice];
}

/** Says why a grade would change, unless it is new or merely rises. */
function causesOf({ cell, mark, objection }: MarkedDecision): string[] {
  switch (objection) {
    case "person":
      return [cell.points === undefined ? "cleared by hand" : "entered by hand"];
    case "another folder":
      return ["sent from another graded folder", ...mark.explain(cell.points)];
    case "penalty":
      return ["the platform will deduct its late penalty"];
    case "lower":
      return mark.explain(standingPoints(cell));
    case undefined:
      return cell.points !== mark.points ? [] : [cell.pages.at(-1) === mark.page.name ? "repair" : "new page"];
  }
}

function changeLines(heading: string, decisions: readonly MarkedDecision[]): string[] {
  const changes = decisions.map((decision) => {
    const { cell, mark } = decision;
    const before = standingPoints(cell);
    return { who: labelOf(cell), before, after: mark.points, inputs: causesOf(decision), notes: [] };
  });
  return formatChangeLines({ isFirst: false, heading, shared: [], changes });
}

/** @param nowMs the present time, which tells missing work from work that isn't due yet */
export function planLines(plan: readonly Decision[], upload: Upload, nowMs: number): string[] {
  const sent = ofKind(plan, "send");
  const same = ofKind(plan, "same");
  return [
    ...changeLines(sent.length === 0 ? "Nothing to upload" : `${counted(sent.length, "grade")} to upload`, sent),
    ...(same.length > 0 ? [`${counted(same.length, "student is", "students are")} up to date.`] : []),
    ...leftAloneLines("Left alone", plan),
    ...missingWorkLines(plan, upload, nowMs),
    ...waitingPageLines(plan),
    ...consentLines(plan, upload),
  ];
}

function consentLines(plan: readonly Decision[], upload: Upload): string[] {
  const all = ofKind(plan, "needs consent");
  const byHand = all.filter((each) => !isAskable(each));
  const askable = all.filter(isAskable);
  const { maximum } = upload.assignment;
  const points = byHand.find(({ cell }) => cell.points !== undefined)?.cell.points ?? "POINTS";
  const example = ([{ cell }]: readonly Decision[]): string => `--replace ${shellWord(handleOf(cell))}`;
  return [
    ...(byHand.length === 0
      ? []
      : [
          ...changeLines("Held, because a person has graded them", byHand),
          `If you do nothing, she keeps her points. To have them in your tables too, make them her "total" in adjustments.csv, as in "${points} of ${maximum}". To overwrite the cell, name the student, as in ${example(byHand)}`,
        ]),
    ...(askable.length === 0
      ? []
      : [
          ...changeLines("Held for a second answer, which --yes doesn't give", askable),
          `To agree for one student, name her, as in ${example(askable)}`,
        ]),
  ];
}

/** Lists the students with neither work nor a grade. Each gets a row to paste once her team's time is up. */
function missingWorkLines(plan: readonly Decision[], { results, adjustmentsFile }: Upload, nowMs: number): string[] {
  const absent = plan.filter(({ kind, cell }) => kind === "no submission" && standingPoints(cell) === undefined);
  const hasTime = ({ cell }: Decision): boolean =>
    cell.isWaived === true || Math.max(cell.dueMs ?? 0, results.get(cell.user)?.dueMs ?? 0) > nowMs;
  const teams = new Set(plan.filter(hasTime).map(({ cell }) => cell.team || cell));
  const overdue = absent.filter(({ cell }) => !teams.has(cell.team || cell));
  const handles = overdue.flatMap(({ cell }) => results.get(cell.user)?.handle ?? []);
  const advice =
    "To give a 0, which later work replaces, paste that student's row into adjustments.csv, and grade again:";
  return [
    ...(absent.length > 0 ? [`No submission, and no grade: ${labelsOf(absent)}.`] : []),
    ...(handles.length > 0 ? [advice, ...zeroRows(handles, adjustmentsFile)] : []),
  ];
}

function waitingPageLines(plan: readonly Decision[]): string[] {
  const waiting = [...ofKind(plan, "send"), ...ofKind(plan, "same")].filter(
    ({ cell, mark }) => mark.keepsFeedback && cell.pages.at(-1) !== mark.page.name,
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
  const uploaded = ofKind(outcomes, "same").map(({ cell }) => cell);
  const overtaken = ofKind(outcomes, "needs consent");
  const changed = uploaded.filter(
    ({ points, counted }) => counted !== undefined && Math.abs(counted - points!) > 0.005,
  );
  return [
    ...leftAloneLines("Not uploaded", outcomes),
    ...(overtaken.length > 0 ? [`Not uploaded, because their grades have just changed: ${labelsOf(overtaken)}.`] : []),
    ...(changed.length > 0 ? ["The platform's own rules change these grades in its gradebook:"] : []),
    ...changed.map((cell) => `  ${labelOf(cell)}  ${cell.points} → ${cell.counted}`),
    `${uploaded.length} of ${counted(outcomes.length, "grade")} uploaded, and read back.`,
  ];
}
