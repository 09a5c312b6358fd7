import { deflate } from "../../base/platform/deflate";
import { pictureOf } from "../../explain/pictures";
import { RAFT_NUMBERS, withNumbers, type Numbers } from "../../engine/trace/numbers";
import { documentOf, escape, escapeLines, type PageParts } from "../markup";
import { WHERE_TO_RUN, withoutFetching } from "../run-commands";
import { packTimeline } from "./packing";
import type { TimelineReport } from "./timeline-data";

const KEYS: readonly [keys: string, what: string][] = [
  ["n, p", "next or previous key event"],
  ["c, v", "go to the cause or the violation"],
  ["f", "open your code (Esc returns to the timeline)"],
  ["s", "play the key events"],
  ["Space", "play or pause"],
  [". ,", "step forward or back"],
  ["↓, ↑", "next or previous event in the lane"],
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
  ["◆ ▲ ✕", "a key event; the cause; the violation"],
  ["~ ?", "inferred from messages; unknown"],
];

function list(pairs: readonly (readonly [string, string])[], isText: boolean): string {
  return pairs.map(([a, b]) => `<dt>${isText ? `<kbd>${escape(a)}</kbd>` : a}</dt><dd>${escape(b)}</dd>`).join("\n");
}

function header({ token, headline, diagnosis, law, test, isFailure, facts, replay, data }: TimelineReport): string {
  const rest = [...facts, `Replay: ${replay}`, WHERE_TO_RUN].map((text) => `<p>${escape(withoutFetching(text))}</p>`);
  const omitted =
    data.omitted === 0 ? "" : `<p>This run is long, so the page omits its first ${data.omitted} events.</p>`;
  const site = data.listings?.site;
  const link = site === undefined ? "" : `<button id="site">Show ${escape(site.file)}:${site.line}</button>`;
  return `<header>
<h1>${isFailure ? '<span class="bad">✕</span>' : "✓"} ${escape(headline)}</h1>
${diagnosis.length === 0 ? "" : `<p id="diagnosis">${escape(diagnosis.join(" "))}</p>`}
${law === "" ? "" : `<p id="law" class="faint">Broken law: ${escape(law)}</p>`}
${link}${test === "" ? "" : `<p id="test" class="faint">${escape(test)}</p>`}${omitted}
<details><summary class="faint">${escape(token)}, ${data.events.length} events</summary>
${rest.join("\n")}
</details>
</header>`;
}

function opening(report: TimelineReport): string {
  const { frame, diagram = "" } = report;
  const code = frame && `<section><pre tabindex="0">${escapeLines(frame)}</pre></section>`;
  const story = diagram && `<section><h2>The whole run</h2>${diagram}</section>`;
  return `<div id="opening">${header(report)}${code}${story}</div>`;
}

function controls({ term }: Numbers): string {
  return `<div id="controls">
<h2>Timeline</h2>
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

const CODE_PANEL = `<section id="code" aria-label="Your code" hidden>
<div id="places"><select id="files" aria-label="File"></select><span id="functions"></span></div>
<div id="source" tabindex="0" role="group" aria-label="The file, with the lines that ran in the selected event"></div>
</section>`;

function main(numbers: Numbers, { isFailure, data: { listings } }: TimelineReport): string {
  return `<main>
<section id="cluster" aria-label="The cluster at the selected event"></section>
<aside>
<div id="tabs">
<button aria-controls="story" aria-pressed="true">${isFailure ? "What led to this" : "Key events"}</button>
<button aria-controls="detail" aria-pressed="false">This event</button>
<button aria-controls="servers" aria-pressed="false">Servers</button>
${listings === undefined ? "" : '<button aria-controls="code" aria-pressed="false">Your code</button>'}
</div>
<div id="panel" tabindex="0">
<ol id="story"></ol>
<section id="detail" aria-label="The selected event" hidden></section>
<div id="servers" hidden></div>
${CODE_PANEL}
</div>
</aside>
<section id="lines" aria-label="A lane for each server and client, with time running downward">
${controls(numbers)}
<div id="chart">
<div id="top"><div id="heads"></div></div>
<div id="frame" tabindex="0" role="application" aria-label="The timeline. The arrow keys move between events, n and p move between key events, and ? lists all keys." aria-describedby="said"><div id="space"><canvas id="canvas"></canvas></div></div>
</div>
<canvas id="overview" aria-hidden="true"></canvas>
</section>
</main>
<p id="said" class="unseen" aria-live="polite"></p>`;
}

function help(numbers: Numbers): string {
  return `<dialog id="help" aria-label="Keys and symbols">
<div class="columns">
<div><h2>Keys</h2><dl>${list(KEYS, true)}</dl></div>
<div><h2>Symbols</h2><dl>${withNumbers(list(SIGNS, false), numbers)}</dl></div>
</div>
<form method="dialog"><button autofocus>Close</button></form>
</dialog>`;
}

/** Returns a run's timeline page, as one self-contained HTML file. */
export function timelinePage(report: TimelineReport, parts: PageParts): string {
  const { numbers = RAFT_NUMBERS } = pictureOf(report.data.protocol);
  const body = [opening(report), main(numbers, report), help(numbers)].join("\n");
  const data = deflate(packTimeline(report.data));
  const title = `${report.isFailure ? "✕" : "✓"} ${report.token}`;
  const packedData = `<script type="application/octet-stream" id="data">${data}</script>`;
  return documentOf({ title, body: `${body}\n${packedData}`, ...parts });
}
