/** Renders the timeline page's tab "Full timeline": the controls and the empty canvases that page/chart.ts draws on. */
import type { Numbers } from "../../engine/trace/numbers";

export function renderChartTab({ term }: Numbers): string {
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
