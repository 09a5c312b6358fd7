/**
 * Renders the first screen of a run's timeline page, the "Story" tab: the numbered steps of the run's narrative, the
 * student's code, and the conflicting key/value operations. The page's script adds the diagrams later.
 */
import { nameOf, formatSeconds } from "../../engine/trace/event";
import type { Numbers } from "../../engine/trace/numbers";
import { STEP_HEADINGS } from "../cluster-view/captions";
import { escape } from "../html-text";
import type { NarrativeRow, NarrativeStep } from "../narrative/step";
import { renderStepCode } from "./step-code-html";
import { findOpeningStep } from "./steps";
import type { TimelineReport } from "./timeline-data";

function renderTime({ atUs, isSpread }: NarrativeRow): string {
  return `<time>${isSpread ? "by " : ""}${formatSeconds(atUs)}</time>`;
}

function renderStep(step: NarrativeStep, i: number, { verdict, headline }: TimelineReport): string {
  const { kind, faults } = step;
  const before = faults ? `<div class="faults"><span>${escape(faults.text)}</span>${renderTime(faults)}</div>\n` : "";
  // `verdict` has the rows that the failing step shows, such as the expected and the actual result.
  const rows = verdict.map(([name, text]) => `<i>${name}</i><span>${escape(text)}</span>`).join("");
  const text = step.text === headline && verdict.length > 0 ? "" : escape(step.text);
  const results = kind === "violation" ? `<span class="results">${rows}</span>` : "";
  const title = `<strong>${STEP_HEADINGS[kind]}${renderTime(step)}</strong>`;
  const content =
    kind === "event" ? `<span>${text}</span>${renderTime(step)}` : `<span>${title}${text}${results}</span>`;
  return `${before}<label class="${kind}"><input type="radio" name="step"><b>${i + 1}</b>${content}</label>`;
}

export function renderNarrativeTab(report: TimelineReport, { term }: Numbers): string {
  const { steps, lanes, servers } = report.data;
  const names = lanes.map((node) => `<span>${nameOf(node, servers)}</span>`).join("");
  return `<div id="names" aria-hidden="true">${names}</div>
<div id="steps" role="radiogroup" aria-label="The steps">
${steps.map((step, i) => renderStep(step, i, report)).join("\n")}
</div>
<div id="key" class="foot" data-term="${escape(term)}">${report.legend ? `<span>${escape(report.legend)}</span>` : ""}</div>
<div id="findings">${renderNotes(report)}${renderOperations(report)}</div>`;
}

/** Each end of a bar is a line of the grid, so bars overlap exactly if their operations did. */
function renderOperations({ operations, data: { servers } }: TimelineReport): string {
  if (operations === undefined) return "";
  const { key, bars } = operations;
  const clerks = [...new Set(bars.map(({ clerk }) => clerk))];
  const ends = bars.flatMap(({ from, until }) => [from.n, until?.n ?? Infinity]).sort((a, b) => a - b);
  const names = clerks.map((clerk, i) => `<b style="grid-area:${i + 1}/1">${nameOf(clerk, servers)}</b>`);
  const items = bars.map(({ clerk, label, from, until, look }) => {
    // Grid lines count from 1, and the first column has the clerks' names.
    const [first, last] = [from.n, until?.n ?? Infinity].map((n) => ends.indexOf(n) + 2);
    const times = `${(from.atUs / 1_000_000).toFixed(3)} to ${until ? formatSeconds(until.atUs) : "the end"}`;
    const gridArea = `grid-area:${clerks.indexOf(clerk) + 1}/${first}/auto/${last}`;
    return `<span class="${look}" style="${gridArea}"><code>${look === "wrong" ? "✕ " : ""}${escape(label)}</code><small>${times}</small></span>`;
  });
  return `<section id="overlaps" class="finding" aria-label="The conflicting operations">
<div class="head"><b>What the clients did to ${escape(key)}</b><small class="end">An excerpt, in order, not to scale</small></div>
<div id="operations">${[...names, ...items].join("")}</div></section>`;
}

function renderNotes({ notes }: TimelineReport): string {
  const items = notes.map((text) => `<li>${escape(text)}</li>`).join("");
  return items && `<ul id="notes" class="finding" aria-label="What the run shows">${items}</ul>`;
}

/** The card is hidden if no step has code. It is written with only the code frame, and the script adds the rest. */
export function renderCodeCard({ data: { steps, stepCode, listings } }: TimelineReport): string {
  const step = Math.max(0, findOpeningStep(steps));
  const hasCode = stepCode.some((ends) => ends.length > 0);
  const framed = (stepCode.at(step) ?? []).filter(({ sections }) => sections[0].isFrame);
  const frames = framed.map((end) => ({ ...end, sections: end.sections.slice(0, 1) }));
  const content = frames.length > 0 ? renderStepCode(frames, step, listings !== undefined) : "";
  return `<section id="step-code" class="card" aria-label="The code of the selected step"${hasCode ? "" : " hidden"}>${content}</section>`;
}
