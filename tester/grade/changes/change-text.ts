/** Formats the list of grades that changed between two gradings, for the terminal and the class report. */
import { columnsOf } from "../../report/terminal/wrap";
import type { Change, ChangeList } from "./change-list";

function formatPointsChange({ before, after }: Change, { isFirst }: ChangeList): string {
  const [old, now] = [before, after].map((points) => String(points ?? "none"));
  return isFirst || (before === undefined && after === undefined) ? now : `${old} → ${now}`;
}

export function formatCauses({ inputs, notes }: Change): string {
  return [...inputs, ...notes.map((note) => `note: ${note}`)].join("; ");
}

export const NOTHING_UNUSUAL = "nobody is late, extended, adjusted, missing or matched by a guess";

/** Returns the sentence that stands for a list without any lines. */
function describeEmptyList({ isFirst, heading }: ChangeList): string {
  return isFirst ? `${heading}: ${NOTHING_UNUSUAL}.` : `${heading}.`;
}

/** A longer name doesn't move the other lines' columns. */
const NAME_COLUMNS_MAX = 30;

function padToSameWidth(texts: readonly string[], widthMax = Infinity): string[] {
  const widths = texts.map(columnsOf);
  const width = widths.reduce((widest, each) => Math.max(widest, Math.min(each, widthMax)), 0);
  return texts.map((text, i) => text + " ".repeat(Math.max(0, width - widths[i])));
}

export function formatChangeLines(list: ChangeList): string[] {
  const { heading, shared, changes } = list;
  if (shared.length + changes.length === 0) return [describeEmptyList(list)];
  const names = padToSameWidth(
    changes.map(({ who }) => who),
    NAME_COLUMNS_MAX,
  );
  const points = padToSameWidth(changes.map((each) => formatPointsChange(each, list)));
  const lines = changes.map((each, i) => `${names[i]}  ${points[i]}  ${formatCauses(each)}`.trimEnd());
  return [`${heading}:`, ...[...shared, ...lines].map((line) => `  ${line}`)];
}
