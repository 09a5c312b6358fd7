/**
 * Renders the timeline page's card with the student's code that ran in one step of the narrative. The card has one part
 * for each end of the step's message, its sender and its receiver.
 */
import { renderSourceItems } from "../html-frame";
import { escape } from "../html-text";
import { NOT_RECORDED, type CodeEnd, type CodeSection } from "./timeline-data";

const NO_CODE = '<p class="foot">None of your code ran in this step, or the tester couldn’t record it.</p>';

function renderSection({ place, name, when, lines, isFrame, isGap, focus }: CodeSection): string {
  if (isGap) return `<p class="foot">${NOT_RECORDED}: the recording stops at ${when}.</p>`;
  const rest = [name && `in ${name}`, when].flatMap((text) => (text ? escape(text) : []));
  const heading = [`<bdi class="place">${escape(place)}</bdi>`, ...rest].join(", ");
  const attributes = `${isFrame ? ' class="frame"' : ""}${focus === undefined ? "" : ` data-focus="${focus}"`}`;
  return `<div${attributes}><small>${heading}</small><ol class="src">${renderSourceItems(lines)}</ol></div>`;
}

function renderEnd({ n, title, when, sections, isMain }: CodeEnd, hasFiles: boolean): string {
  const link = hasFiles ? `<button class="link end" value="${n}">Whole file</button>` : "";
  const head = title && `<div class="head"><b>${escape(title)}</b><small>${when}</small>${link}</div>`;
  return `<div class="side${isMain ? " main" : ""}" data-n="${n}">${head}<div class="ran-lines" tabindex="0" role="group" aria-label="${escape(title || "Your code")}">${sections.map(renderSection).join("")}</div></div>`;
}

/** @param hasFiles whether the page has the tab "All code" */
export function renderStepCode(ends: readonly CodeEnd[], step: number, hasFiles: boolean): string {
  return `<div class="head"><b>Your code in step ${step + 1}</b><small class="end">A gray bar marks the lines that ran</small></div>
${ends.map((end) => renderEnd(end, hasFiles)).join("\n") || NO_CODE}`;
}
