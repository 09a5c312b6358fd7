/**
 * Renders the HTML of a run's timeline page: the headline, the tabs and their panels, the help dialog and the packed
 * run. The script in page/ fills in the panels in the browser.
 */
import { deflate } from "../../base/platform/deflate";
import { pictureOf } from "../../explain/pictures";
import { RAFT_NUMBERS, useProtocolWords, type Numbers } from "../../engine/trace/numbers";
import { renderDocument, escape, escapeLines, topBar, type PageParts } from "../markup";
import { renderRule } from "../rule-text";
import { WHERE_TO_RUN, withoutFetching } from "../run-commands";
import { packTimeline } from "./packing";
import { renderCodeCard, renderNarrativeTab } from "./narrative-html";
import type { TimelineReport } from "./timeline-data";

/** A longer headline needs a smaller font. */
const LONG_HEADLINE = 105;

const KEYS: readonly [keys: string, what: string][] = [
  ["n, p", "next or previous step"],
  ["c, v", "go to the cause or the failure"],
  ["f", "open your code (Esc moves to the timeline beside it)"],
  ["s", "play the steps"],
  ["Space", "play or pause"],
  [". ,", "step forward or back"],
  ["↓, ↑", "in the full timeline: next or previous event in the lane"],
  ["→, ←", "move to the next or previous lane"],
  ["m", "go to the other end of the message"],
  ["Home, End", "first or last event"],
  ["+, −", "zoom in or out (or Ctrl + wheel)"],
  ["t", "draw time to scale, or use equal rows"],
  ["/", "search (Esc leaves the field)"],
  ["?", "show this help"],
];

const SIGNS: readonly [sign: string, what: string][] = [
  ['<svg><rect x="13" width="18" height="18"/></svg>', "leader: a wide band in its term’s color"],
  ['<svg><path d="M16 0v18M28 0v18M16 4h12M16 9h12M16 14h12"/></svg>', "candidate: a ladder"],
  ['<svg><rect x="21" width="3" height="18" stroke="none"/></svg>', "follower: a line"],
  ['<svg><path d="M2 6L38 12"/><path d="M42 13l-9-5-1 6z"/></svg>', "request: an arrow to the row where it arrives"],
  ['<svg><path stroke-dasharray="5 3" d="M2 6L38 12"/><path d="M42 13l-9-5-1 6z"/></svg>', "reply"],
  [
    '<svg><path d="M2 6L30 11M26 6l8 10M34 6l-8 10" stroke-width="2"/></svg>',
    "message that was lost, blocked, too late, or sent to a server that was down",
  ],
  ["⌿ ┆ ┆", "cut off: shaded between dashed lines"],
  ["‖ ⁞ ⁞", "paused: shaded and dotted"],
  ["▨", "down: hatched"],
  ["▸", "repeats, folded into one row: click to unfold"],
  ["○ ●", "commits; applies"],
  ["◆ ▲ ✕", "a step; the cause; the failure"],
  ["~ ?", "inferred from messages; unknown"],
];

function renderDefinitions(pairs: readonly (readonly [string, string])[], isText: boolean): string {
  return pairs.map(([a, b]) => `<dt>${isText ? `<kbd>${escape(a)}</kbd>` : a}</dt><dd>${escape(b)}</dd>`).join("\n");
}

function renderTopBar({ crumbs, isFailure, replay, token }: TimelineReport): string {
  const tag = isFailure ? '<span class="tag fail">✕ Failed</span>' : "";
  const [label, text] = replay === undefined ? ["Token", token] : ["Replay", withoutFetching(replay)];
  return topBar(crumbs, `${tag}<span class="end">${label} <code>${escape(text)}</code></span>`);
}

function renderHeading({ headline, rule, isFailure, data: { omitted, writes } }: TimelineReport): string {
  const gaps = [
    omitted > 0 && `This run is long, so the page omits its first ${omitted} events.`,
    isFailure &&
      writes === undefined &&
      "The code that ran was not recorded, so the page can’t list its lines or writes.",
  ].filter(Boolean);
  const note = gaps.length === 0 ? "" : `<p class="faint">${gaps.join(" ")}</p>`;
  const size = headline.length > LONG_HEADLINE ? ' class="long"' : "";
  return `<div id="heading"><h1${size}>${escape(headline)}</h1>${rule ? renderRule(rule) : ""}${note}</div>`;
}

function renderTabs({ isFailure, data: { events, listings } }: TimelineReport): string {
  const all = [
    ["story", "Story"],
    ["lines", `Full timeline <small>${events.length.toLocaleString("en-US")} events</small>`],
    ["servers", "Servers"],
    ...(listings === undefined ? [] : [["code", "All code"]]),
    ...(isFailure ? [["report", "Report"]] : []),
  ];
  const buttons = all.map(([id, name]) => `<button role="tab" id="tab-${id}" aria-controls="${id}">${name}</button>`);
  return `<div id="tabs" role="tablist" aria-label="Views of the run">${buttons.join("")}</div>`;
}

function renderPanel(id: string, content: string): string {
  return `<div id="${id}" role="tabpanel" aria-labelledby="tab-${id}" hidden>${content}</div>`;
}

function renderControls({ term }: Numbers): string {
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
</div>`;
}

const CODE_PANEL = `<div id="places"><select id="files" aria-label="File"></select><span id="functions"></span></div>
<ol id="source" class="src" tabindex="0" aria-label="The file, with the lines that ran in the selected event"></ol>`;

const CHART = `<div id="chart">
<div id="top"><div id="heads"></div></div>
<div id="frame" tabindex="0" role="application" aria-label="The timeline. The arrow keys move between events, n and p move between steps, and ? lists all keys." aria-describedby="said"><div id="space"><canvas id="canvas"></canvas></div></div>
</div>
<canvas id="overview" aria-hidden="true"></canvas>`;

function renderMain(numbers: Numbers, report: TimelineReport): string {
  const { replay, isFailure, data } = report;
  const howToReplay =
    replay === undefined
      ? "The page of the grade has the command that replays this run."
      : `Replay: ${replay}\n${WHERE_TO_RUN}`;
  const text = `${report.report}\n\n${howToReplay}`;
  return `<main>
${renderHeading(report)}
${renderTabs(report)}
${renderPanel("story", renderNarrativeTab(report, numbers))}
${renderPanel("lines", renderControls(numbers) + CHART)}
${renderPanel("servers", '<div id="fields" tabindex="0"></div>')}
${data.listings === undefined ? "" : renderPanel("code", CODE_PANEL)}
${isFailure ? renderPanel("report", `<pre tabindex="0">${escapeLines(withoutFetching(text))}</pre>`) : ""}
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

const WRITES = `<dialog id="writes" aria-labelledby="writes-title">
<form method="dialog" class="head"><h2 id="writes-title"></h2><button class="end" autofocus>Close</button></form>
<ol id="write-list"></ol>
<p class="foot">These lines write this field, a part of it, or a field that holds it. A write through another variable is listed only if the field’s value shows it.</p>
</dialog>`;

function renderHelp(numbers: Numbers): string {
  return `<dialog id="help" aria-label="Keys and symbols">
<div class="columns">
<div><h2>Keys</h2><dl>${renderDefinitions(KEYS, true)}</dl></div>
<div><h2>Symbols of the full timeline</h2><dl>${useProtocolWords(renderDefinitions(SIGNS, false), numbers)}</dl></div>
</div>
<form method="dialog"><button autofocus>Close</button></form>
</dialog>`;
}

/** Returns a run's timeline page, as one self-contained HTML file. */
export function renderTimelinePage(report: TimelineReport, parts: PageParts): string {
  const { numbers = RAFT_NUMBERS } = pictureOf(report.data.protocol);
  const body = [renderTopBar(report), renderMain(numbers, report), renderHelp(numbers), WRITES].join("\n");
  const data = deflate(packTimeline(report.data));
  const title = `${report.isFailure ? "✕" : "✓"} ${report.token}`;
  const packedData = `<script type="application/octet-stream" id="data">${data}</script>`;
  return renderDocument({ title, body: `${body}\n${packedData}`, ...parts });
}
