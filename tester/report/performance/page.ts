/** Renders the page that shows a student how her program performs. It has no script. */
import { counted } from "../../base/text/counted";
import { shareOfLimit } from "../../engine/cluster/limit-uses";
import { escape, renderDocument, table, topBar } from "../markup";
import { renderChart, type Panel } from "./chart";
import { timersOf, type Curve } from "./curve";
import { describeHeartbeats, describeTimeouts, formatFailover, formatNumber, formatShare } from "./numbers";
import type { CostRow, LimitRow, PartFigures } from "./part-figures";
import { findBestVersion, passesAll, type Version, type VersionCurve } from "./versions";

/** What is known about one lab part. */
export interface PartPerformance {
  /** Such as `Lab 2A: elections`. */
  title: string;
  /** The latest comes first. Empty if the part plays no failovers. */
  versions: readonly Version[];
  /** The names of its tests that have points. */
  tests: readonly string[];
  /** From the last time that all its tests passed. */
  figures?: PartFigures | undefined;
  /** Whether the code has changed since then. */
  isOlderCode: boolean;
}

/** Formats a local time as `Jan 5, 16:04`. */
function formatTime(ms: number): string {
  const [, month, day, , time] = new Date(ms).toString().split(" ");
  return `${month}\u00a0${Number(day)},\u00a0${time?.slice(0, 5)}`;
}

function describeCurve(curve: VersionCurve): string[] {
  const { quantilesMs, limitMs, misses, splitVotes, failovers, calm } = curve;
  const worst = formatFailover(quantilesMs.at(-1)!, limitMs);
  return [
    formatFailover(curve.medianMs, limitMs),
    misses === 0 ? worst : `${worst} in\u00a0${misses}\u00a0of\u00a0${failovers}`,
    formatShare(splitVotes / failovers),
    calm === undefined ? "not counted" : `${calm.elections} in\u00a0${Math.round(calm.ms / 1_000)}\u00a0s`,
  ];
}

function describeVerdicts(version: Version, { versions, tests }: PartPerformance): { text: string; look: string } {
  const { passed, failed } = version.verdicts;
  const unrun = tests.filter((test) => !passed.includes(test)).length;
  if (failed.length > 0) return { text: `✕ fails ${counted(failed.length, "test")}`, look: "fail" };
  if (unrun > 0) return { text: `${counted(unrun, "test")} not run`, look: "" };
  const isBest =
    versions.filter((each) => passesAll(each, tests)).length > 1 && version === findBestVersion(versions, tests);
  return { text: isBest ? "✓ the fastest that passes" : "✓ passes", look: "" };
}

function adviceList(versions: readonly Version[]): string {
  const items = versions.flatMap(({ advice, curves }) =>
    advice === undefined ? [] : `<p><b>${escape(describeTimeouts(timersOf(curves)))}.</b> ${escape(advice)}</p>`,
  );
  return [...new Set(items)].join("\n");
}

function buildPanel(part: PartPerformance, links: Curve["links"]): Panel {
  const drawn = part.versions.flatMap((version, age) => {
    const { curves, testedAtMs, series } = version;
    const tag = describeVerdicts(version, part);
    const timers = timersOf(curves);
    const when = age === 0 ? "latest" : formatTime(testedAtMs);
    const label = describeTimeouts(timers);
    const detail = [describeHeartbeats(timers), when].filter(Boolean).join(", ");
    return curves.filter((curve) => curve.links === links).map((curve) => ({ curve, series, label, detail, tag }));
  });
  return {
    lines: drawn.map(({ curve, series, label }) => ({ curve, series, title: label })).reverse(),
    legend: drawn.map(({ curve, ...row }) => ({ ...row, values: describeCurve(curve) })),
  };
}

function failoversPart(part: PartPerformance): string {
  const { versions } = part;
  if (versions.length === 0) return "";
  const counts = versions[0].curves.map(({ failovers, links }) => `${failovers} times on ${links} links`);
  return `<h3>Time without a leader</h3>
<p>The tests took your leader away ${counts.join(" and ")}. The further left a curve is, the sooner there is a new leader. Longer timeouts
move it to the right, and so does each split vote, if there are any. Timeouts that are too short cause needless elections: a follower deposes a healthy leader.
Change your timers and test again: your last few versions stay here, and so does the fastest that passes.</p>
${renderChart((links) => buildPanel(part, links), ["your version", "median", "worst", "split votes", "needless elections"])}
${adviceList(versions)}`;
}

function numbersTable(kind: string, titles: readonly string[], rows: readonly (readonly string[])[]): string {
  const head = titles.map((title) => `<th scope="col">${title}</th>`).join("");
  const drawRow = ([first, ...rest]: readonly string[]): string =>
    `<tr><th scope="row">${first}</th>${rest.map((cell) => `<td>${cell}</td>`).join("")}</tr>`;
  return table(`class="numbers ${kind}"`, head, rows.map(drawRow));
}

function costsPart(costs: readonly CostRow[]): string {
  if (costs.length === 0) return "";
  const isCommit = costs[0].op === undefined;
  const rows = costs.map(({ op, servers, samples, answerUs, everywhereUs, messages, saves }) => [
    `${op === undefined ? "" : `<code>${escape(op)}</code> with `}${counted(servers, "server")}<small>median of ${samples}</small>`,
    ...[answerUs, everywhereUs].flatMap((us) => (us === undefined ? [] : `${formatNumber(us / 1_000)}\u00a0ms`)),
    formatNumber(messages),
    formatNumber(saves),
  ]);
  const times = isCommit ? ["first server applies", "all have applied"] : ["answered after"];
  return `<div><h3>What ${isCommit ? "a commit" : "an operation"} costs</h3>
<p>One at a time, on ordinary links, with no faults. The messages are all requests and replies until ${isCommit ? "all servers have applied it" : "the answer"}, heartbeats included.</p>
${numbersTable("costs", [isCommit ? "cluster" : "operation", ...times, "messages", "saves"], rows)}</div>`;
}

function limitsTable(limits: readonly LimitRow[]): string {
  const rows = limits
    .toSorted((a, b) => shareOfLimit(b) - shareOfLimit(a))
    .map((row) => {
      const { what, value, limit, isLower, why, token } = row;
      const share = shareOfLimit(row);
      const gauge = `<span class="gauge" style="--share:${Math.min(1, share).toFixed(3)}"></span>`;
      return [
        `${escape(what)}<small>${escape(why === undefined ? token : `${token}: ${why}`)}</small>`,
        `<b>${formatNumber(value)}</b>`,
        `${isLower ? "≥" : "≤"}\u00a0${formatNumber(limit)}`,
        isLower ? "<small>a minimum</small>" : `${escape(formatShare(share))}${gauge}`,
      ];
    });
  return numbersTable("limits", ["what, and in which run", "yours", "limit", "used"], rows);
}

function limitsPart({ limits, budgets, runs }: PartFigures): string {
  return `<div><h3>Limits</h3>
<p>Your value that came nearest to each limit, in ${counted(runs, "run")}. A wait begins when a test demands progress. Extra runs and the tests of many failovers aren't counted.</p>
${limits.length === 0 ? "" : limitsTable(limits)}
<details><summary>Limits that stop a runaway program</summary>${limitsTable(budgets)}</details></div>`;
}

function partSection(part: PartPerformance): string {
  const { title, figures, isOlderCode } = part;
  const note = `<p><span class="tag cause">older code</span> Your code has changed since the tables below were measured.</p>`;
  const tables = figures && `<div class="tables">${costsPart(figures.costs)}${limitsPart(figures)}</div>`;
  return `<section>
<h2>${escape(title)}</h2>
${failoversPart(part)}
${tables === undefined ? "" : `${isOlderCode ? note : ""}${tables}`}
</section>`;
}

/** @param parts in the order in which the page shows them */
export function renderPerformancePage(name: string, parts: readonly PartPerformance[], style: string): string {
  const title = "How your program performs";
  const body = `${topBar([name, "Performance"])}
<main>
<div class="title"><h1>${title}</h1><p class="faint">All times are virtual, so they don't depend on your computer. Reload this page after you have tested again.</p></div>
${parts.map(partSection).join("\n")}
</main>`;
  return renderDocument({ title, style, body });
}
