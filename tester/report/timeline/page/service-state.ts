/** Shows a service's own fields at one step of the story, such as its store and its table of duplicates. */
import type { NodeId } from "../../../engine/trace/event";
import { escape } from "../../html-text";
import type { PageRun } from "./run";

/** Matches a map, a list or an object. These come before the numbers and flags. */
const TABLE = /[[{(]/;

/** Returns one server's fields after the event at `place`, or "" if no server shows any. */
export function serviceFieldsHtml(run: PageRun, server: NodeId, place: number): string {
  const { fields, animation } = run;
  if (run.nodes.every((node) => fields.ofService(node, place).size === 0)) return "";
  const [before, after] = [animation.turnStart(place) - 1, place].map((each) => fields.ofService(server, each));
  const items = [...after]
    .sort(([, a], [, b]) => Number(TABLE.test(b)) - Number(TABLE.test(a)))
    .map(([name, text]) => {
      const look = text === before.get(name) ? "" : ' class="changed"';
      return `<div${look}><dt>${escape(name)}</dt> <dd>${escape(text)}</dd></div>`;
    });
  const name = `The service on ${animation.name(server)}`;
  const list = items.length === 0 ? "<small>is not running</small>" : `<dl>${items.join("")}</dl>`;
  return `<div id="service" tabindex="0" role="group" aria-label="${name}"><b>${name}</b> ${list}</div>`;
}
