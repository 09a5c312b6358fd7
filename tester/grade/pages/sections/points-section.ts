/** The class report's histograms of points. */
import { displayStatusOf } from "../../hand-graded";
import { escape } from "../../../report/markup";
import { counted } from "../../../base/text/counted";
import { hasTotal, type Grade, isLabGraded } from "../../result";
import { medianOf } from "../../../base/median";
import { sheetOf } from "../../sheet";
import { roundPoints } from "../../../score/round-points";
import { section } from "../markup";
import { foldedSection } from "./section";

interface Bin {
  /** The range of points, such as `0`, `1–9` or `100`. */
  label: string;
  count: number;
}

/** The maximum number of bins between zero and full points. */
const INNER_BINS_MAX = 10;

/**
 * Returns a histogram in which zero and full points have their own bins.
 *
 * @param maxPoints the maximum points, which weights can make any positive number
 */
export function buildHistogram(values: readonly number[], maxPoints: number): Bin[] {
  const top = Math.ceil(maxPoints);
  const innerBins = Math.min(INNER_BINS_MAX, top);
  const bins = Array.from({ length: innerBins }, (_, i): Bin => {
    const low = i === 0 ? 1 : Math.ceil((top * i) / innerBins);
    const high = Math.ceil((top * (i + 1)) / innerBins) - 1;
    // If the maximum is small, the first bin holds only fractions below 1.
    const label = low > high ? `<${low}` : low === high ? String(low) : `${low}–${high}`;
    return { label, count: 0 };
  });
  const zeroBin: Bin = { label: "0", count: 0 };
  const fullBin: Bin = { label: String(maxPoints), count: 0 };
  for (const value of values) {
    const bin =
      value <= 0 ? zeroBin : value >= maxPoints ? fullBin : bins[Math.floor((Math.floor(value) * innerBins) / top)];
    bin.count++;
  }
  return [zeroBin, ...bins, fullBin];
}

/** Returns the histogram of the totals, or "" if there is none. */
export function pointsSection(grades: readonly Grade[]): string {
  const totals = grades.filter(hasTotal).map((grade) => sheetOf(grade).earned);
  const maxPoints = totals.length === 0 ? 0 : sheetOf(grades[0]).points;
  if (maxPoints === 0) return "";
  return section("points", "Points <small>submissions in each range</small>", histogram(totals, maxPoints));
}

/** Returns a histogram for each lab part, or "" unless there are several. */
export function labPointsSection(grades: readonly Grade[]): string {
  const labs = grades.at(0)?.labs.filter(({ points }) => points > 0) ?? [];
  const panels = labs.map(({ lab, points }) => {
    const own = grades.flatMap((grade) => grade.labs.filter((each) => each.lab === lab));
    const untested = (["not-run", "rejected", "graded by hand"] as const).flatMap((status) => {
      const count = own.filter((each) => displayStatusOf(each) === status).length;
      return count === 0 ? [] : [`${count} ${status.replace("-", " ")}`];
    });
    const values = own.filter(isLabGraded).map(({ earned }) => earned);
    return `<div><h3>Lab ${escape(lab.toUpperCase())} <small>${untested.join(", ")}</small></h3>${histogram(values, points)}</div>`;
  });
  return panels.length < 2
    ? ""
    : foldedSection("labs", "Points by lab part", `<div class="panels">${panels.join("\n")}</div>`);
}

function histogram(values: readonly number[], maxPoints: number): string {
  const bins = buildHistogram(values, maxPoints);
  const highest = Math.max(1, ...bins.map(({ count }) => count));
  const median = medianOf(values) ?? NaN;
  const medianBin = values.length === 0 ? -1 : buildHistogram([median], maxPoints).findIndex(({ count }) => count > 0);
  const columns = bins.map(({ label, count }, i) => {
    const range = escape(label).replace(/–.*/, "<i>$&</i>");
    const note = i === medianBin ? `<small>median ${roundPoints(median)}</small>` : "";
    const bar = `<span class="column" style="--share:${(count / highest).toFixed(3)}"></span>`;
    return `<li aria-label="${counted(count, "submission")} with ${escape(label)} points"><span>${range}</span>${bar}<b>${count || ""}</b>${note}</li>`;
  });
  return `<ol class="histogram">${columns.join("")}</ol>`;
}
