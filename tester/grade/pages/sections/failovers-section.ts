/**
 * The class report's chart of everybody's failovers. It is made for a lecture, so it names nobody, and its colors show
 * the lesson of Figure 16 in the Raft paper: how widely the timeouts vary.
 */
import { medianOf } from "../../../base/median";
import { sumBy } from "../../../base/sum";
import { counted } from "../../../base/text/counted";
import { escape } from "../../../report/markup";
import { renderChart, type Panel } from "../../../report/performance/chart";
import { timersOf, type Curve } from "../../../report/performance/curve";
import { describeTimeouts, formatFailover, formatShare } from "../../../report/performance/numbers";
import type { Grade } from "../../result";
import { section } from "../markup";

/** The groups of programs, by the width of their range of timeouts. Each has a series of chart.css. */
const GROUPS = [
  { label: "over 100 ms", series: 0, fromMs: 101 },
  { label: "25 to 100 ms", series: 1, fromMs: 25 },
  { label: "under 25 ms", series: 2, fromMs: 0 },
  { label: "not seen", series: 4, fromMs: -Infinity },
];

/** Returns the curves of the submission's first lab part that plays failovers. */
function curvesOfGrade({ labs }: Grade): Curve[] {
  const byPart = labs.map(({ tests }) => tests.flatMap(({ curves = [] }) => curves));
  return byPart.find(({ length }) => length > 0) ?? [];
}

function describeGroup(curves: readonly Curve[]): string[] {
  // Each program counts the same, although the tests play more failovers for some.
  const meanShare = (field: "splitVotes" | "misses"): number =>
    sumBy(curves, (curve) => curve[field] / curve.failovers) / curves.length;
  return [
    formatFailover(medianOf(curves.map(({ medianMs }) => medianMs))!, curves[0].limitMs),
    formatShare(meanShare("splitVotes")),
    formatShare(meanShare("misses")),
  ];
}

function buildPanel(programs: readonly Curve[][], links: Curve["links"]): Panel {
  const lines = programs.flatMap((curves) => {
    const timers = timersOf(curves);
    const widthMs = timers === undefined ? -1 : timers.longestMs - timers.shortestMs;
    const { series } = GROUPS.find(({ fromMs }) => widthMs >= fromMs)!;
    const title = describeTimeouts(timers);
    return curves.filter((curve) => curve.links === links).map((curve) => ({ curve, series, title }));
  });
  const legend = GROUPS.flatMap(({ label, series }) => {
    const curves = lines.filter((line) => line.series === series).map(({ curve }) => curve);
    const detail = counted(curves.length, "program");
    return curves.length === 0 ? [] : [{ series, label, detail, values: describeGroup(curves) }];
  });
  // The rare groups are drawn last, so that the usual one doesn't cover them.
  return { lines: lines.sort((a, b) => a.series - b.series), legend };
}

/** Returns "" if no grade has a curve, as in a class whose lab parts play no failovers. */
export function failoversSection(grades: readonly Grade[]): string {
  const programs = grades.map(curvesOfGrade).filter(({ length }) => length > 0);
  if (programs.length === 0) return "";
  const missing = grades.length - programs.length;
  const rest = missing === 0 ? "" : ` ${counted(missing, "submission has", "submissions have")} none.`;
  const columns = ["timeouts vary by", "median", "split votes", "over the limit"];
  // The more lines there are, the fainter each is, so that the chart is darkest where most programs are.
  const opacity = Math.min(1, Math.max(0.2, 4.5 / Math.sqrt(programs.length)));
  return section(
    "failovers",
    `Time without a leader <small>${escape(`One curve for each of ${counted(programs.length, "program")}.${rest}`)}</small>`,
    `<button type="button" id="full-screen" hidden>Full screen</button>`,
    `<div style="--line-opacity:${opacity.toFixed(2)}">${renderChart((links) => buildPanel(programs, links), columns)}</div>`,
  );
}
