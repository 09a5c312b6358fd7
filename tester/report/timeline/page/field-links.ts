/**
 * Turns the names of fields on the timeline page into buttons that open their writes (writes-view.ts). A `place` is an
 * index into the run's events.
 */
import { serverOf, type NodeId } from "../../../engine/trace/event";
import { element } from "../../element";
import { MEMBER } from "../write-history";
import type { PageRun } from "./run";

/** @param fields those that the name may stand for, such as `Raft.log` @param place the last event of a turn */
export function fieldButton(name: string, fields: readonly string[], node: NodeId, place: number): HTMLElement {
  const button = element("button", "field", name);
  Object.assign(button.dataset, { fields: JSON.stringify(fields), node, place });
  button.title = "Show its writes";
  return button;
}

/** Links the names in a list of a node's fields, such as `Raft.log`, whose values are those after a turn. */
export function linkFieldNames(run: PageRun, labels: Iterable<Element>, node: NodeId, place: number): void {
  for (const label of run.data.writes === undefined ? [] : labels) {
    const [whole, owner, name] = /^(.*\.|)(.*)$/s.exec(label.textContent!)!;
    const field = run.fields.fieldNamed(node, whole);
    if (field !== undefined) label.replaceChildren(owner, fieldButton(name, [field], node, place));
  }
}

/** Returns the fields that a member stands for. Those that its own file writes take precedence. */
function fieldsOf(run: PageRun, text: string, file: string): string[] {
  const members = run.data.writes!.members.filter((each) => each.text === text);
  const own = members.filter((each) => `/${each.file}`.endsWith(`/${file}`));
  return [...new Set((own.length > 0 ? own : members).map(({ field }) => field))];
}

/**
 * Links the fields in some lines of a file. `entry.term` isn't linked if the code only writes `this.term`.
 *
 * @param event the index of an event of the turn in which they ran
 */
export function linkFieldsInCode(run: PageRun, lines: Element, file: string, event: number): void {
  if (run.data.writes === undefined) return;
  const node = serverOf(run.events[event]) in run.nodes ? serverOf(run.events[event]) : run.serverAt(event);
  const place = run.animation.turnEnd(run.writes.handledAt(run.events[event].n));
  for (const code of lines.querySelectorAll("li code")) {
    const members = [...code.textContent!.matchAll(MEMBER)];
    let offset = 0;
    for (const part of Array.from(code.childNodes)) {
      const start = offset;
      offset += part.textContent!.length;
      // Comments, strings and the names of calls are elements.
      for (const member of part instanceof Text ? members.toReversed() : []) {
        const [name, holder] = member;
        const fields = member.index < start || member.index >= offset ? [] : fieldsOf(run, `${holder}.${name}`, file);
        if (fields.length === 0) continue;
        const text = (part as Text).splitText(member.index - start);
        text.splitText(name.length);
        const button = fieldButton(name, fields, node, place);
        // A whole file would have hundreds of stops for the Tab key.
        if (!code.closest("li")!.className) button.tabIndex = -1;
        text.replaceWith(button);
      }
    }
  }
}
