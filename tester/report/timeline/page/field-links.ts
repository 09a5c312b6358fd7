/**
 * Turns the names of fields on the timeline page into buttons that open their writes (writes-view.ts). A `place` is an
 * index into the run's events.
 */
import { serverOf, type NodeId } from "../../../engine/trace/event";
import { element } from "../../element";
import type { PageRun } from "./run";

/** Matches a field's name, and captures what stands before its dot: `this`, or the end of a subscript. */
const MEMBER = /(?<=([\w$]+|\])[!?]?\.#?)[\w$]+/g;

function fieldButton(name: string, node: NodeId, place: number): HTMLElement {
  const button = element("button", "field", name);
  Object.assign(button.dataset, { node, place });
  button.title = "Show its writes";
  return button;
}

/** Links the names in a list of a node's fields, such as `Raft.log`. */
export function linkFieldNames(run: PageRun, labels: Iterable<Element>, node: NodeId, place: number): void {
  for (const label of labels) {
    const [, owner, name] = /^(.*\.|)(.*)$/s.exec(label.textContent!)!;
    if (run.data.writes?.lists.some((each) => each.name === name))
      label.replaceChildren(owner, fieldButton(name, node, place));
  }
}

/** Links the fields in some lines of code. `entry.term` isn't linked if the code only writes `this.term`. */
export function linkFieldsInCode(run: PageRun, lines: Element, place: number): void {
  const { lines: writing = [], lists = [] } = run.data.writes ?? {};
  const names = new Set(lists.map(({ name }) => name));
  const written = new Set(writing.flatMap(({ target }) => [...target.matchAll(MEMBER)].map(String)));
  const node = serverOf(run.events[place]) in run.nodes ? serverOf(run.events[place]) : run.serverAt(place);
  for (const code of lines.querySelectorAll("li code")) {
    const members = [...code.textContent!.matchAll(MEMBER)];
    let offset = 0;
    for (const part of Array.from(code.childNodes)) {
      const start = offset;
      offset += part.textContent!.length;
      // Comments, strings and the names of calls are elements.
      for (const member of part instanceof Text ? members.toReversed() : []) {
        const [name] = member;
        if (member.index < start || member.index >= offset || !names.has(name) || !written.has(`${member}`)) continue;
        const text = (part as Text).splitText(member.index - start);
        text.splitText(name.length);
        const button = fieldButton(name, node, place);
        // A whole file would have hundreds of stops for the Tab key.
        if (!code.closest("li")!.className) button.tabIndex = -1;
        text.replaceWith(button);
      }
    }
  }
}
