/** Formats the report of `raftlab check-history`, which checks a history for linearizability, for a terminal. */
import { escapeDeep } from "../../base/text/displayed";
import { joinShown, line, padded, paragraph, shown, shownLine, trimEnd, type Shown } from "../../base/text/shown";
import type { Paint } from "../../report/terminal/paint";
import type { HistoryReport, PageOperation } from "./history-report";
import { formatCounts, shorten, smallestOf, formatSpan, stuckOf } from "./words";

const DESCRIPTION_MAX = 100;
const ROWS_MAX = 12;

function table(rows: readonly (readonly Shown[])[]): Shown[] {
  const widths = rows[0].map((_, i) => Math.max(...rows.map((row) => row[i].length)));
  return rows.map((row) => {
    const cells = row.map((cell, i) => padded(cell, widths[i]));
    return trimEnd(line`  ${joinShown(cells, "  ")}`);
  });
}

function formatOperations(operations: readonly PageOperation[], clock: "line" | "event"): Shown[] {
  const first = operations.slice(0, ROWS_MAX);
  const rows = first.map((each) => [
    shownLine(each.client),
    formatSpan(each),
    shownLine(shorten(each.text, DESCRIPTION_MAX)),
  ]);
  const lines = table([[line`client`, line`${clock}s`, line`operation → result`], ...rows]);
  const more = operations.length - first.length;
  return more === 0 ? lines : [...lines, line`  … and ${more} more: the picture shows them all`];
}

function formatViolation(report: HistoryReport, paint: Paint): Shown[] {
  const { data, stop } = report;
  const smallest = smallestOf(report);
  const stuck = stuckOf(report);
  const lines: Shown[] = [];
  if (smallest.length > 0) {
    lines.push(
      line``,
      paint.strong(line`The smallest set found that has no valid order:`),
      ...formatOperations(smallest, data.clock),
    );
  }
  if (stop !== undefined) {
    lines.push(line``, paint.strong(shown(stop)), ...(stuck.length > 0 ? formatOperations(stuck, data.clock) : []));
  }
  return lines;
}

/** @param picture the path of the HTML page, or a hint on how to get one */
export function formatHistoryReport(report: HistoryReport, picture: string, paint: Paint): Shown {
  const { verdict } = report;
  const { file, model, headline, sentences } = escapeDeep({ ...report, data: undefined });
  const paintHeadline = { linearizable: paint.good, not: paint.bad, unknown: paint.doubt }[verdict];
  const lines = [
    line`${file}: a ${model} history, ${formatCounts(report)}.`,
    line``,
    paintHeadline(headline),
    ...sentences.map((sentence) => line`  ${sentence}`),
  ];
  if (verdict === "not") lines.push(...formatViolation(report, paint));
  return paragraph([...lines, line``, line`Picture:  ${shownLine(picture)}`, line``]);
}
