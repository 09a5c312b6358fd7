/**
 * Renders the HTML report of `raftlab check-history`: the linearizability verdict, the tables of operations, and the
 * frame of the chart.
 */
import { escapeDeep } from "../../base/text/displayed";
import { renderDocument, escape, type PageParts } from "../../report/markup";
import type { HistoryReport, PageOperation } from "./history-report";
import { formatCounts, shorten, smallestOf, formatSpan, stuckOf } from "./words";

function renderRow(operation: PageOperation): string {
  const { client, text } = operation;
  const what = `<td class="what" title="${escape(text)}">${escape(shorten(text, 240))}</td>`;
  return `<tr><td>${escape(client)}</td><td>${formatSpan(operation)}</td>${what}</tr>`;
}

function renderTable(caption: string, operations: readonly PageOperation[], clock: string): string {
  if (operations.length === 0) return "";
  return `<table>
<caption>${caption}</caption>
<thead><tr><th>client</th><th>${clock}s</th><th>operation → result</th></tr></thead>
<tbody>
${operations.map(renderRow).join("\n")}
</tbody>
</table>`;
}

function renderViolationTables(report: HistoryReport): string {
  if (report.verdict !== "not") return "";
  const { clock } = report.data;
  return `<div class="tables">
${renderTable("◆ The smallest set found that has no valid order", smallestOf(report), clock)}
${renderTable("✕ None of these can extend the longest valid order", stuckOf(report), clock)}
</div>`;
}

const SIGNS = { linearizable: "✓", not: "✕", unknown: "?" } as const;

function renderOptions({ data }: HistoryReport): string {
  const ofPart = data.parts.map(
    ({ name, verdict, operations }, i) =>
      `<option value="${i}">${SIGNS[verdict]} ${escape(name)} (${operations})</option>`,
  );
  return [...ofPart, `<option value="all">all (${data.operations.length})</option>`].join("\n");
}

function renderLegend({ verdict }: HistoryReport): string {
  const bar = (className: string, text: string) => `<span><span class="bar swatch ${className}"></span>${text}</span>`;
  return [
    bar("", "from invocation to return"),
    bar("open", "never returned"),
    `<span><span class="point">3</span>takes effect here, third in the order</span>`,
    ...(verdict === "not" ? [bar("smallest", "◆ smallest set"), bar("stuck", "✕ can’t come next")] : []),
  ].join("\n");
}

export function renderHistoryPage(raw: HistoryReport, parts: PageParts): string {
  // Sanitize the whole report here, because the page's script displays the data without sanitizing it.
  const report: HistoryReport = escapeDeep(raw);
  const { file, model, headline, sentences, stop, data, verdict } = report;
  const paragraphs = [...sentences, ...(stop === undefined ? [] : [stop])].map((text) => `<p>${escape(text)}</p>`);
  const body = `<header tabindex="0">
<h1>${SIGNS[verdict]} ${escape(headline)}</h1>
${paragraphs.join("\n")}
<p class="faint">${escape(`${file}: a ${model} history, ${formatCounts(report)}.`)}</p>
${renderViolationTables(report)}
</header>
<div id="controls">
<label>${model === "register" ? "Register" : "Key"} <select id="part">
${renderOptions(report)}
</select></label>
${verdict === "not" ? '<label><input type="checkbox" id="only"> only the smallest set</label>' : ""}
<span>Zoom <button id="wider" aria-label="Zoom out">−</button> <button id="closer" aria-label="Zoom in">+</button></span>
<div class="legend">
${renderLegend(report)}
</div>
</div>
<main id="chart" aria-label="One lane per client, with time from left to right"><div id="canvas"></div></main>
<footer>
<section id="detail" aria-live="polite" aria-label="The selected operation"></section>
<p class="faint keys">Press Tab to reach the operations, and the arrow keys to move between them. <kbd>n</kbd> and
<kbd>p</kbd> select the next and the previous operation in the order.</p>
</footer>`;
  const title = `${file}: ${verdict === "not" ? "not linearizable" : verdict}`;
  return renderDocument({ title, ...parts, data, body });
}
