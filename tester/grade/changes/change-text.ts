/** Formats the list of grades that changed between two gradings, for the terminal and the class report. */
import stringWidth from "string-width";
import type { Change, ChangeList } from "./change-list";

function pointsInWords({ before, after }: Change, { isFirst }: ChangeList): string {
  const [old, now] = [before, after].map((points) => String(points ?? "none"));
  return isFirst || (before === undefined && after === undefined) ? now : `${old} → ${now}`;
}

export function causesInWords({ inputs, notes }: Change): string {
  return [...inputs, ...notes.map((note) => `note: ${note}`)].join("; ");
}

export const NOTHING_UNUSUAL = "nobody is late, extended, adjusted, missing or matched by a guess";

/** Returns the sentence that stands for a list without any lines. */
function emptyListInWords({ isFirst, heading }: ChangeList): string {
  return isFirst ? `${heading}: ${NOTHING_UNUSUAL}.` : `${heading}.`;
}

/** A longer name doesn't move the other lines' columns. */
const NAME_COLUMNS_MAX = 30;

function padded(texts: readonly string[], most = Infinity): string[] {
  const widths = texts.map((text) => stringWidth(text));
  const width = widths.reduce((widest, each) => Math.max(widest, Math.min(each, most)), 0);
  return texts.map((text, i) => text + " ".repeat(Math.max(0, width - widths[i])));
}

export function changeLines(list: ChangeList): string[] {
  const { heading, shared, changes } = list;
  if (shared.length + changes.length === 0) return [emptyListInWords(list)];
  const names = padded(
    changes.map(({ who }) => who),
    NAME_COLUMNS_MAX,
  );
  const points = padded(changes.map((each) => pointsInWords(each, list)));
  const lines = changes.map((each, i) => `${names[i]}  ${points[i]}  ${causesInWords(each)}`.trimEnd());
  return [`${heading}:`, ...[...shared, ...lines].map((line) => `  ${line}`)];
}
