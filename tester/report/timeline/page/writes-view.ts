/** The timeline page's dialog that lists the writes to a field. A `place` is an index into the run's events. */
import { shown } from "../../../base/text/shown";
import { brief } from "../../../engine/trace/brief";
import { formatSeconds, type NodeId } from "../../../engine/trace/event";
import { lastNameOf } from "../../../explain/replay/field-path";
import { formatPlace, type SourceLine } from "../../../explain/replay/ran-line";
import { button, element, find } from "../../element";
import { renderSourceItems } from "../../html-frame";
import { NOT_RECORDED } from "../timeline-data";
import type { HistoryRow } from "../write-history";
import { fieldButton, linkFieldsInCode } from "./field-links";
import type { PageRun } from "./run";

type OnOpen = (place: number, line?: SourceLine) => void;

const MESSAGE_MAX = 80;
const ROWS_MAX = 1_000;

function timeOf(run: PageRun, n: number): string {
  return formatSeconds(run.events[run.writes.handledAt(n)].atUs);
}

/** Says what a node was handling: a message, or another event such as a timer. */
export function describeTrigger(run: PageRun, n: number): string {
  const place = run.animation.turnStart(run.placeOf(n));
  const event = run.events[place];
  // All that waited for the pause to end runs now, and with threads, a due timer runs in a message's turn.
  if (event.kind === "resume" || event.atUs !== run.events[run.writes.handledAt(n)].atUs) return "after a pause";
  const message = event.kind === "deliver" || event.kind === "return" ? run.messageAt(place) : undefined;
  if (message === undefined) return brief(shown(run.describer.line(event)), MESSAGE_MAX);
  return `${message.part} from ${run.animation.name(message.from)}: ${run.label(message)}`;
}

function renderRow(run: PageRun, field: string, row: HistoryRow, onOpen: OnOpen): HTMLElement {
  const { kind, ns, line, value, reads } = row;
  const n = ns.at(-1)!;
  if (kind === "restart" || kind === "gap") {
    const text = kind === "restart" ? "Restarts" : NOT_RECORDED;
    return element("li", "foot", `${text} (${n < run.data.omitted ? "the start" : timeOf(run, n)}).`);
  }
  const source = line === undefined ? undefined : run.data.writes!.lines[line];
  const link = (to: number): HTMLElement => button(timeOf(run, to), () => onOpen(run.placeOf(to), source), "link");
  const stored = element("samp", "", [source?.target ?? lastNameOf(field), value].filter(Boolean).join(" = "));
  const head = element("div", "head", link(n), stored, element("small", "", describeTrigger(run, n)));
  if (ns.length > 1) head.append(element("small", "end", `${ns.length} times since `, link(ns[0])));
  if (source === undefined)
    return element("li", "", head, element("p", "foot", "It has this value after this step. No line is known."));
  const code = element("ol", "src");
  const label = formatPlace(source);
  code.innerHTML = renderSourceItems([{ label, text: source.text, values: reads, look: "ran" }]);
  linkFieldsInCode(run, code, source.file, run.placeOf(n));
  return element("li", "", head, code);
}

/** Lists the writes of the first field, and offers the others that the same name may stand for. */
function renderList(run: PageRun, fields: string[], node: NodeId, place: number, onOpen: OnOpen): HTMLElement[] {
  const [field, ...others] = fields;
  const rows = run.writes.list(node, field, place);
  const offers = others.flatMap((other) => [" ", fieldButton(other, [...new Set([other, ...fields])], node, place)]);
  const note = (...parts: (string | Node)[]): HTMLElement => element("li", "foot", ...parts);
  return [
    ...(others.length > 0 ? [note("This name also stands for:", ...offers)] : []),
    ...rows.slice(0, ROWS_MAX).map((row) => renderRow(run, field, row, onOpen)),
    ...(rows.length > ROWS_MAX ? [note("For older writes, select an earlier event.")] : []),
    ...(rows.length === 0 ? [note("None was recorded.")] : []),
  ];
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
    const fields = JSON.parse(target.dataset.fields!) as string[];
    const node = Number(target.dataset.node);
    const place = Number(target.dataset.place);
    const time = formatSeconds(run.events[place].atUs);
    find("writes-title").textContent = `Writes to ${fields[0]} on ${run.animation.name(node)}, up to ${time}`;
    find("write-list").replaceChildren(...renderList(run, fields, node, place, open));
    if (dialog.open) dialog.querySelector("button")!.focus();
    else dialog.showModal();
    dialog.scrollTop = 0;
  });
}
