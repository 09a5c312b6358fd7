import { counted } from "../../../base/text/counted";
import { MARKS, type TestColumn } from "../class-data";
import { foldedSection } from "./section";

/** Returns the heat map's frame and controls. The script draws only the visible cells, so the class can be large. */
export function heatSection(submissions: number, tests: readonly TestColumn[]): string {
  if (tests.length === 0) return "";
  const body = `<div class="controls">
<label>Rows <select id="heat-rows"><option value="points">by points</option><option value="name">by name</option></select></label>
<label>Columns <select id="heat-columns"><option value="lab">by lab, then most failed first</option><option value="rate">most failed first</option></select></label>
<label>Size <select id="heat-size"><option value="whole">whole class</option><option value="names">with names</option></select></label>
<span class="legend" id="heat-legend">${Object.entries(MARKS).map(legendItem).join("")}</span>
</div>
<div id="heat-frame" tabindex="0" role="application" aria-label="Heat map of ${counted(submissions, "submission")} and ${counted(tests.length, "test")}. Use the arrow keys to select a cell. Enter opens the student’s page." aria-describedby="heat-cell">
<div id="heat-extent"><canvas id="heat-canvas"></canvas></div>
</div>
<p id="heat-cell" aria-live="polite"><span class="faint">Select a cell to see its details.</span></p>
<noscript><p>The heat map needs JavaScript, which is turned off.</p></noscript>`;
  return foldedSection("heat", "Heat map of submissions and tests", body);
}

function legendItem([mark, { sign, word }]: [string, { sign: string; word: string }]): string {
  return `<span><span class="swatch mark-${mark}" data-mark="${mark}">${sign}</span>${word}</span>`;
}
