/**
 * Draws the time without a leader as in Figure 16 of the Raft paper: the share of failovers that are over, against a
 * logarithmic time. Only the lines are SVG, which stretches to any box. The labels are HTML, and keep their size.
 */
import { escape, table } from "../markup";
import { LINKS, type Curve } from "./curve";

/** A line of a chart. chart.css has the styles `series-0` to `series-4`. */
interface ChartLine {
  curve: Curve;
  series: number;
  /** The text that appears under the pointer. */
  title: string;
}

/** A row of the table below a chart, which is also its legend. */
interface LegendRow {
  series: number;
  label: string;
  /** A second line for the label. */
  detail: string;
  /** A remark that stands out. `look` is a class of `.tag`. */
  tag?: { text: string; look: string };
  /** One text for each of the legend's columns. */
  values: readonly string[];
}

export interface Panel {
  /** Later lines cover earlier ones. */
  lines: readonly ChartLine[];
  legend: readonly LegendRow[];
}

/** The width and the height of the drawing, in its own units. */
const SIZE = 1_000;

/** The times that an axis may mark: 1, 2, 5, 10, 20, … ms. */
const TICKS_MS = [0, 1, 2, 3, 4, 5].flatMap((power) => [1, 2, 5].map((digit) => digit * 10 ** power));
const TICKS_MAX = 8;
const PERCENTS = [0, 25, 50, 75, 100];

interface TimeAxis {
  ticksMs: number[];
  /** Returns a time's place, from 0 at the left edge to 1 at the right. */
  placeOf: (ms: number) => number;
}

/** All panels share an axis, so that their curves can be compared. It ends a little after the longest limit. */
function buildAxis(curves: readonly Curve[]): TimeAxis {
  const shortestMs = Math.min(100, ...curves.map(({ quantilesMs }) => quantilesMs[0]));
  const fromMs = TICKS_MS.findLast((ms) => ms <= Math.max(10, shortestMs))!;
  const toMs = 1.3 * Math.max(1_000, ...curves.map(({ limitMs }) => limitMs));
  const all = TICKS_MS.filter((ms) => ms >= fromMs && ms <= toMs);
  return {
    ticksMs: all.length > TICKS_MAX ? all.filter((ms) => !String(ms).startsWith("2")) : all,
    placeOf: (ms) => Math.log(Math.max(ms, fromMs) / fromMs) / Math.log(toMs / fromMs),
  };
}

/** Returns a curve's points as times and shares. With misses, it ends at the limit, below 100 %. */
export function pointsOf({ quantilesMs, limitMs, misses, failovers }: Curve): [ms: number, share: number][] {
  const points = quantilesMs.flatMap((ms, i): [number, number][] =>
    ms < limitMs ? [[ms, i / (quantilesMs.length - 1)]] : [],
  );
  if (misses === 0) return points;
  return [...(points.length > 0 ? points : [[0, 0] as [number, number]]), [limitMs, 1 - misses / failovers]];
}

function drawLine({ curve, series, title }: ChartLine, { placeOf }: TimeAxis): string {
  const points = pointsOf(curve).map(([ms, share]) => [placeOf(ms), 1 - share].map((at) => Math.round(at * SIZE)));
  return `<polyline class="series-${series}" points="${points.join(" ")}"><title>${escape(title)}</title></polyline>`;
}

function drawPlot(lines: readonly ChartLine[], axis: TimeAxis, name: string): string {
  const left = (ms: number): string => `style="left:${(100 * axis.placeOf(ms)).toFixed(2)}%"`;
  const limitsMs = new Set(lines.map(({ curve }) => curve.limitMs));
  const marks = [
    ...PERCENTS.map((percent) => `<span class="share" style="bottom:${percent}%"><i>${percent}%</i></span>`),
    ...axis.ticksMs.map((ms) => `<span class="time" ${left(ms)}><i>${ms / 1_000}</i></span>`),
    ...[...limitsMs].map((ms) => `<span class="limit" ${left(ms)}><i>limit</i></span>`),
  ];
  return `<div class="plot" role="img" aria-label="${name}: the share of failovers that are over after each time. The table below has the figures.">
${marks.join("")}
<svg viewBox="0 0 ${SIZE} ${SIZE}" preserveAspectRatio="none">
${lines.map((line) => drawLine(line, axis)).join("\n")}
</svg>
</div>
<p class="axis">seconds without a leader</p>`;
}

function drawLegend(rows: readonly LegendRow[], columns: readonly string[]): string {
  const head = columns.map((title) => `<th scope="col">${title}</th>`).join("");
  const drawRow = ({ series, label, detail, tag, values }: LegendRow): string => {
    const sample = `<svg aria-hidden="true"><line class="series-${series}" x2="100%" y1="50%" y2="50%"/></svg>`;
    const cells = values.map((value) => `<td>${escape(value)}</td>`);
    const remark = tag ? `<span class="tag ${tag.look}">${escape(tag.text)}</span>` : "";
    return `<tr><th scope="row">${sample}${escape(label)}<small>${escape(detail)}</small>${remark}</th>${cells.join("")}</tr>`;
  };
  return table('class="key"', head, rows.map(drawRow));
}

const PANEL_NAMES: Record<Curve["links"], string> = { ordinary: "Ordinary links", slow: "Slow links" };

/**
 * Returns the chart, with a panel for each kind of links that has a line.
 *
 * @param columns the legend's headings, the first for its labels
 */
export function renderChart(panelOf: (links: Curve["links"]) => Panel, columns: readonly string[]): string {
  const panels = LINKS.map((links) => ({ name: PANEL_NAMES[links], ...panelOf(links) }));
  const axis = buildAxis(panels.flatMap(({ lines }) => lines.map(({ curve }) => curve)));
  const figures = panels
    .filter(({ lines }) => lines.length > 0)
    .map(
      ({ name, lines, legend }) => `<figure>
<figcaption>${name} <small>share of failovers that are over</small></figcaption>
${drawPlot(lines, axis, name)}
${drawLegend(legend, columns)}
</figure>`,
    );
  return `<div class="chart">\n${figures.join("\n")}\n</div>`;
}
