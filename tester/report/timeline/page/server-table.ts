/**
 * Builds the timeline page's "Servers" tab: a table of every server's state at the selected event, and a list of each
 * server's fields.
 */
import type { NodeId } from "../../../engine/trace/event";
import type { Known } from "../../../explain/server-state";
import { roleTitleOf } from "../../cluster-view/server-appearance";
import { element, find } from "../../element";
import { withoutClass } from "../all-fields";
import { isStateStale, READ_EARLIER } from "../cut-turn";
import { fieldButton, linkFieldNames } from "./field-links";
import type { PageRun } from "./run";

/** Shows the servers' states after the turn that contains the event at `place`. */
export function showServers(run: PageRun, place: number, heading: string): void {
  const end = run.animation.turnEnd(place);
  find("fields").replaceChildren(element("h2", "", heading), serverTable(run, end), ...fieldLists(run, end));
}

function formatKnown({ value, isInferred }: Known<string>): string {
  return value === undefined ? "?" : `${isInferred ? "~" : ""}${value}`;
}

function row(cellName: "th" | "td", head: string, cells: readonly string[]): HTMLElement {
  const first = element(head === "" ? "td" : "th", "", head);
  return element("tr", "", first, ...cells.map((text) => element(cellName, "", text)));
}

/** Returns a table with one row for each server. It omits the columns that are unknown for all servers. */
function serverTable(run: PageRun, place: number): HTMLElement {
  const states = run.animation.states.at(place);
  const facts = states.map((state, id) => run.factsOf(state, id));
  const columns = [...facts[0].keys()].filter(
    (i) => i === 0 || facts.some((serverFacts) => serverFacts[i].text.value !== undefined),
  );
  const rows = states.map((state, id) => {
    const [role, ...rest] = columns.map((i) => formatKnown(facts[id][i].text));
    const title = state.isUp ? `${role}${state.isPaused ? ", paused" : ""}` : roleTitleOf(run.animation, state);
    const remark = isStateStale(run.data, id, run.animation.turnEnd(place)) ? ` (${READ_EARLIER})` : "";
    return row("td", run.animation.name(id), [title + remark, ...rest]);
  });
  const names = columns.map((i) => facts[0][i].name);
  return element("table", "", row("th", "", names), ...rows);
}

/** Returns a server's own fields that have writes but no value, such as a timer. */
function listUnshownFields({ data, fields }: PageRun, server: NodeId): string[] {
  const written = data.writes?.lists.flatMap(({ node, field }) => (node === server ? field : [])) ?? [];
  return written.filter((field) => !withoutClass(field).includes(".") && !fields.showsPartOf(server, field));
}

/** Whether the reader has opened or closed each server's list. This persists when another event is selected. */
const toggled = new Map<number, boolean>();

/**
 * Returns a list of all fields for each server. The server that the event at `place` is about comes first, and its list
 * is open.
 */
function fieldLists(run: PageRun, place: number): HTMLElement[] {
  const acting = run.serverAt(place);
  const servers = run.nodes.slice(0, run.servers).sort((a, b) => Number(b === acting) - Number(a === acting));
  return servers.flatMap((id, i) => {
    const [before, after] = [run.animation.turnStart(place) - 1, place].map((each) => run.fields.at(id, each));
    if (after.size === 0) return [];
    const rows = [...after].map(([name, text]) =>
      element("tr", text === before.get(name) ? "" : "changed", element("th", "", name), element("td", "", text)),
    );
    const unshown = listUnshownFields(run, id).map((field) => {
      const name = fieldButton(withoutClass(field), [field], id, place);
      return element("tr", "", element("th", "", name), element("td", "faint", "no value to show"));
    });
    const summary = element("summary", "", `All fields of ${run.animation.name(id)}`);
    const list = element("details", "fields", summary, element("table", "", ...rows));
    linkFieldNames(run, list.querySelectorAll("th"), id, place);
    list.querySelector("table")!.append(...unshown);
    list.open = toggled.get(id) ?? i === 0;
    summary.addEventListener("click", () => toggled.set(id, !list.open));
    return list;
  });
}
