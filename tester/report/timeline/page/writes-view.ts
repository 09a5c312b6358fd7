/** The timeline page's dialog that lists the writes to a field. A `place` is an index into the run's events. */
import { shown } from "../../../base/text/shown";
import { brief } from "../../../engine/trace/brief";
import { formatSeconds } from "../../../engine/trace/event";
import { button, element, find } from "../../element";
import { renderSourceItems } from "../../html-frame";
import { NOT_RECORDED, type FileLine } from "../timeline-data";
import { handledAtUs, listWrites, type HistoryRow } from "../write-history";
import { linkFieldsInCode } from "./field-links";
import type { PageRun } from "./run";

type OnOpen = (place: number, line: FileLine) => void;

const MESSAGE_MAX = 80;

/** Says what a node was handling: a message, or another event such as a timer. */
function describeTrigger(run: PageRun, place: number): string {
  const event = run.events[place];
  const message = event.kind === "deliver" || event.kind === "return" ? run.messageAt(place) : undefined;
  if (message === undefined) return brief(shown(run.describer.line(event)), MESSAGE_MAX);
  return `${message.part} from ${run.animation.name(message.from)}: ${run.label(message)}`;
}

function renderRow(run: PageRun, { ns, line, value, reads, isRestart }: HistoryRow, onOpen: OnOpen): HTMLElement {
  const timeOf = (n: number): string => formatSeconds(handledAtUs(run.data, n));
  const n = ns.at(-1)!;
  if (line === undefined) {
    const text = isRestart ? "Restarts" : NOT_RECORDED;
    return element("li", "foot", `${text} (${n < run.data.omitted ? "the start" : timeOf(n)}).`);
  }
  const source = run.data.writes!.lines[line];
  const link = (to: number): HTMLElement => button(timeOf(to), () => onOpen(run.placeOf(to), source), "link");
  const stored = element("samp", "", value ? `${source.target} = ${value}` : source.target);
  const head = element("div", "head", link(n), stored, element("small", "", describeTrigger(run, run.placeOf(n))));
  if (ns.length > 1) head.append(element("small", "end", `${ns.length} times since `, link(ns[0])));
  const code = element("ol", "src");
  const label = `${source.file.replace(/.*\//, "")}:${source.line}`;
  code.innerHTML = renderSourceItems([{ label, text: source.text, values: reads, look: "ran" }]);
  linkFieldsInCode(run, code, run.placeOf(n));
  return element("li", "", head, code);
}

/** Opens the dialog whenever a button of field-links.ts is pressed. */
export function listenForFields(run: PageRun, onOpen: OnOpen): void {
  const dialog = find<HTMLDialogElement>("writes");
  const open: OnOpen = (place, line) => {
    dialog.close();
    onOpen(place, line);
  };
  document.addEventListener("click", ({ target }) => {
    if (!(target instanceof HTMLElement && target.matches(".field"))) return;
    const name = target.textContent!;
    const node = Number(target.dataset.node);
    const { n } = run.events[Number(target.dataset.place)];
    const rows = listWrites(run.data, node, name, n).map((row) => renderRow(run, row, open));
    const time = formatSeconds(handledAtUs(run.data, n));
    find("writes-title").textContent = `Writes to ${name} on ${run.animation.name(node)}, up to ${time}`;
    find("write-list").replaceChildren(...(rows.length > 0 ? rows : [element("li", "foot", "None was recorded.")]));
    if (dialog.open) dialog.querySelector("button")!.focus();
    else dialog.showModal();
    dialog.scrollTop = 0;
  });
}
