/**
 * Renders the skeleton of a run's timeline page: the headline, the tabs and their panels, and the packed run. In the
 * browser, the script in page/ finds the empty elements by their IDs, and fills them in.
 */
import { deflate } from "../../base/platform/deflate";
import { pictureOf } from "../../explain/pictures";
import { formatSeconds } from "../../engine/trace/event";
import { RAFT_NUMBERS, type Numbers } from "../../engine/trace/numbers";
import { renderDocument, escape, escapeLines, topBar, type PageParts } from "../markup";
import { renderRule } from "../rule-text";
import { WHERE_TO_RUN, withoutFetching } from "../run-commands";
import { renderHelp } from "./help-html";
import { packTimeline } from "./packing";
import { renderCodeCard, renderNarrativeTab } from "./narrative-html";
import type { TimelineReport } from "./timeline-data";

/** A longer headline needs a smaller font. */
const LONG_HEADLINE = 105;

/** A grader's page has no command, so it shows the run's token. */
function renderTopBar({ crumbs, isFailure, replay, token, audienceTag = "" }: TimelineReport): string {
  const tag = isFailure ? '<span class="tag fail">✕ Failed</span>' : "";
  const [label, text] = replay === undefined ? ["Token", token] : ["Replay", withoutFetching(replay)];
  return topBar(crumbs, `${tag}<span class="end">${label} <code>${escape(text)}</code></span>${audienceTag}`);
}

/** Renders the headline, the broken rule, and a note on anything that the page lacks. */
function renderHeading({ headline, rule, isFailure, cutAtUs, data: { omitted, writes } }: TimelineReport): string {
  const gaps = [
    omitted > 0 && `This run is long, so the page omits its first ${omitted} events.`,
    cutAtUs !== undefined && `This run is long, so the page skips from ${formatSeconds(cutAtUs)} to the failure.`,
    isFailure &&
      writes === undefined &&
      "The code that ran was not recorded, so the page can’t list its lines or writes.",
  ].filter(Boolean);
  const note = gaps.length === 0 ? "" : `<p class="faint">${gaps.join(" ")}</p>`;
  const size = headline.length > LONG_HEADLINE ? ' class="long"' : "";
  return `<div id="heading"><h1${size}>${escape(headline)}</h1>${rule ? renderRule(rule) : ""}${note}</div>`;
}

interface Tab {
  id: string;
  /** The HTML of its button and of its panel. */
  name: string;
  content: string;
}

function listTabs(report: TimelineReport, numbers: Numbers): Tab[] {
  const { events, listings } = report.data;
  const eventCount = `<small>${events.length.toLocaleString("en-US")} events</small>`;
  const tabs = [
    { id: "story", name: "Story", content: renderNarrativeTab(report, numbers) },
    { id: "lines", name: `Full timeline ${eventCount}`, content: renderChartTab(numbers) },
    { id: "servers", name: "Servers", content: '<div id="fields" tabindex="0"></div>' },
  ];
  if (listings !== undefined) tabs.push({ id: "code", name: "All code", content: CODE_PANEL });
  if (report.isFailure) tabs.push({ id: "report", name: "Report", content: renderReportTab(report) });
  return tabs;
}

function renderTabs(tabs: readonly Tab[]): string {
  const buttons = tabs.map(
    ({ id, name }) => `<button role="tab" id="tab-${id}" aria-controls="${id}">${name}</button>`,
  );
  const panels = tabs.map(
    ({ id, content }) => `<div id="${id}" role="tabpanel" aria-labelledby="tab-${id}" hidden>${content}</div>`,
  );
  return `<div id="tabs" role="tablist" aria-label="Views of the run">${buttons.join("")}</div>
${panels.join("\n")}`;
}

/** Shows the terminal's report, and how to replay the run. */
function renderReportTab({ report, replay }: TimelineReport): string {
  const howToReplay =
    replay === undefined
      ? "The page of the grade has the command that replays this run."
      : `Replay: ${replay}\n${WHERE_TO_RUN}`;
  return `<pre tabindex="0">${escapeLines(withoutFetching(`${report}\n\n${howToReplay}`))}</pre>`;
}

const CODE_PANEL = `<div id="places"><select id="files" aria-label="File"></select><span id="functions"></span></div>
<ol id="source" class="src" tabindex="0" aria-label="The file, with the lines that ran in the selected event"></ol>`;

/** The style sheet decides which of the cards beside the tabs are in view. `said` is for screen readers. */
function renderMain(numbers: Numbers, report: TimelineReport): string {
  return `<main>
${renderHeading(report)}
${renderTabs(listTabs(report, numbers))}
<div id="side">
${renderCodeCard(report)}
<div id="more-findings" class="card"></div>
<section id="moment" class="card" aria-label="The cluster at the selected step" tabindex="0"></section>
</div>
<div id="player" class="card">
<section id="cluster" aria-label="The cluster at the selected event"></section>
<section id="detail" aria-label="The selected event" tabindex="0"></section>
</div>
<p id="said" class="unseen" aria-live="polite"></p>
</main>`;
}

/** The first stop of the Tab key. It shows only while it has the focus. */
const SKIP_BUTTON = '<button id="skip">Skip to your code</button>';

/** The dialog that opens when the reader clicks the name of a field. */
const WRITES_DIALOG = `<dialog id="writes" aria-labelledby="writes-title">
<form method="dialog" class="head"><h2 id="writes-title"></h2><button class="end" autofocus>Close</button></form>
<ol id="write-list"></ol>
<p class="foot">These lines write this field, a part of it, or a field that holds it. A write through another variable is listed only if the field’s value shows it.</p>
</dialog>`;

/** Returns a run's timeline page, as one self-contained HTML file. */
export function renderTimelinePage(report: TimelineReport, parts: PageParts): string {
  const { numbers = RAFT_NUMBERS } = pictureOf(report.data.protocol);
  const body = [
    SKIP_BUTTON,
    renderTopBar(report),
    renderMain(numbers, report),
    renderHelp(numbers),
    WRITES_DIALOG,
  ].join("\n");
  const data = deflate(packTimeline(report.data));
  const title = `${report.isFailure ? "✕" : "✓"} ${report.token}`;
  const packedData = `<script type="application/octet-stream" id="data">${data}</script>`;
  return renderDocument({ title, body: `${body}\n${packedData}`, ...parts });
}

/**
 * Renders the timeline page's tab "Full timeline": the controls and the empty canvases that page/chart.ts draws on.
 */
function renderChartTab({ term }: Numbers): string {
  return `<div id="controls">
<span><button id="wider" aria-label="Zoom out">−</button> <button id="closer" aria-label="Zoom in">+</button></span>
<button id="axis" aria-pressed="false">To scale</button>
<button id="sift" aria-expanded="false" aria-controls="filters">Filter</button>
<input id="words" type="search" placeholder="Search" aria-label="Search">
<button id="all" hidden></button>
<output id="count" aria-live="polite"></output>
<button id="ask" aria-label="Keys and symbols">?</button>
<div id="filters" hidden>
<span>Lanes <span id="lanes"></span></span>
<label>Messages <select id="method"><option value="">all</option></select></label>
<label>${term[0].toUpperCase()}${term.slice(1)} <input id="term" type="number" min="0" placeholder="any"></label>
<label><input id="timers" type="checkbox"> Timers</label>
<label><input id="repeats" type="checkbox"> Repeats</label>
</div>
</div><div id="chart">
<div id="top"><div id="heads"></div></div>
<div id="frame" tabindex="0" role="application" aria-label="The timeline. The arrow keys move between events, n and p move between steps, and ? lists all keys." aria-describedby="said"><div id="space"><canvas id="canvas"></canvas></div></div>
</div>
<canvas id="overview" aria-hidden="true"></canvas>`;
}
