/** Renders the timeline page's dialog that lists its keys and symbols. */
import { useProtocolWords, type Numbers } from "../../engine/trace/numbers";
import { escape } from "../html-text";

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

/** @param term the HTML of a key or a symbol */
function renderDefinition(term: string, meaning: string): string {
  return `<dt>${term}</dt><dd>${escape(meaning)}</dd>`;
}

export function renderHelp(numbers: Numbers): string {
  const keys = KEYS.map(([key, what]) => renderDefinition(`<kbd>${escape(key)}</kbd>`, what));
  const signs = SIGNS.map(([sign, what]) => renderDefinition(sign, useProtocolWords(what, numbers)));
  return `<dialog id="help" aria-label="Keys and symbols">
<div class="columns">
<div><h2>Keys</h2><dl>${keys.join("\n")}</dl></div>
<div><h2>Symbols of the full timeline</h2><dl>${signs.join("\n")}</dl></div>
</div>
<form method="dialog"><button autofocus>Close</button></form>
</dialog>`;
}
