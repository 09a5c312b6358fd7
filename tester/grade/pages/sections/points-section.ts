/** The class report's histograms of points. */
import { shownStatusOf } from "../../hand-graded";
import { escape } from "../../../report/markup";
import { counted } from "../../../base/text/counted";
import { hasTotal, type Grade, isLabGraded } from "../../result";
import { distributionOf, medianOf, type Bin } from "../distribution";
import { sheetOf } from "../../sheet";
import { roundPoints } from "../../../score/round-points";
import { section } from "../markup";
import { track } from "./section";

interface PointsPanel {
  title: string;
  /** The points of the submissions that have a grade. */
  values: number[];
  most: number;
  /** Phrases such as "3 rejected", which say how many submissions got zero because the lab part wasn't tested. */
  idle: string[];
}

function panelsOf(grades: readonly Grade[]): PointsPanel[] {
  const total: PointsPanel = {
    title: "All labs",
    values: grades.filter(hasTotal).map((grade) => sheetOf(grade).earned),
    most: sheetOf(grades[0]).points,
    idle: [],
  };
  const labs = grades[0].labs.map(({ lab, points }): PointsPanel => {
    const own = grades.flatMap((grade) => grade.labs.filter((each) => each.lab === lab));
    const idle = (["not-run", "rejected", "graded by hand"] as const).flatMap((status) => {
      const found = own.filter((each) => shownStatusOf(each) === status).length;
      return found === 0 ? [] : [`${found} ${status.replace("-", " ")}`];
    });
    const values = own.filter(isLabGraded).map(({ earned }) => earned);
    return { title: `Lab ${lab.toUpperCase()}`, values, most: points, idle };
  });
  if (labs.length > 1) return [total, ...labs];
  // With one lab part, show the total only if a weight, a late penalty or an adjustment makes it differ.
  return total.values.join() === labs[0].values.join() ? labs : [{ ...total, title: "Total" }, ...labs];
}

/** A class smaller than this gets no histograms, because the table of submissions is enough. */
const SUBMISSIONS_MIN = 12;

/** Returns histograms of the total and of each lab part, or "" for a small class. */
export function pointsSection(grades: readonly Grade[]): string {
  if (grades.length < SUBMISSIONS_MIN) return "";
  const panels = panelsOf(grades).filter(({ most }) => most > 0);
  return section(
    "points",
    "How the points are distributed",
    '<div class="panels">',
    ...panels.map(panelMarkup),
    "</div>",
  );
}

function panelMarkup({ title, values, most, idle }: PointsPanel): string {
  const bins = distributionOf(values, most);
  const highest = Math.max(1, ...bins.map((bin) => bin.count));
  const median = medianOf(values);
  const said = [
    median === undefined ? "no grade yet" : `median ${roundPoints(median)} of ${most}`,
    ...(idle.length === 0 ? [] : [idle.join(", ")]),
  ];
  return `<table class="histogram">
<caption><b>${title}</b> <span class="faint">${said.map(escape).join("<br>")}</span></caption>
<thead class="unseen"><tr><th>points</th><th>submissions</th></tr></thead>
<tbody>
${bins.map((bin) => binMarkup(bin, highest)).join("\n")}
</tbody>
</table>`;
}

function binMarkup(bin: Bin, highest: number): string {
  return `<tr title="${escape(`${counted(bin.count, "submission")} with ${bin.label} points`)}"><th scope="row">${bin.label}</th><td>${track(bin.count / highest, bin.count || "·")}</td></tr>`;
}
