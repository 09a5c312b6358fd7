import type { Known, ServerState } from "../../../explain/server-state";
import { element } from "../../element";
import type { Run } from "./run";

function word({ value, isInferred }: Known<string>): string {
  return value === undefined ? "?" : `${isInferred ? "~" : ""}${value}`;
}

function row(cellName: "th" | "td", head: string, cells: readonly string[]): HTMLElement {
  const first = element(head === "" ? "td" : "th", "", head);
  return element("tr", "", first, ...cells.map((text) => element(cellName, "", text)));
}

/** Returns a table with one row for each server. It omits the columns that are unknown for all servers. */
export function serverTable(run: Run, states: readonly ServerState[]): HTMLElement {
  const facts = states.map((state, id) => run.factsOf(state, id));
  const columns = [...facts[0].keys()].filter((i) => i === 0 || facts.some((own) => own[i].text.value !== undefined));
  const rows = states.map(({ isUp, isPaused, term }, id) => {
    const [role, ...rest] = columns.map((i) => word(facts[id][i].text));
    const down = term.value === undefined ? "not started" : "down";
    return row("td", run.name(id), [isUp ? `${role}${isPaused ? ", paused" : ""}` : down, ...rest]);
  });
  const names = columns.map((i) => facts[0][i].name);
  return element("table", "", row("th", "", names), ...rows);
}
