/** Splits a run into its groups of replicas, so that each can be diagnosed as if it ran alone. */
import { groupsIn, GroupView } from "../engine/trace/groups";
import type { EventOf, TraceEvent } from "../engine/trace/event";
import type { Inspected } from "../engine/trace/inspected";
import type { Broken, Fact } from "./diagnosis";

export interface GroupTrace {
  view: GroupView;
  events: TraceEvent[];
  /** For each item of `events`, the number that it has in the whole run. */
  places: number[];
  /** The group's part of an inspected replay. */
  states: Inspected[];
}

/** A run without groups is one group. Servers that run no replica are left out. */
export function splitIntoGroups(events: readonly TraceEvent[], states: readonly Inspected[] = []): GroupTrace[] {
  const run = events[0] as EventOf<"run">;
  const all = { name: run.role, servers: [...Array(run.servers).keys()], isPlain: undefined };
  const groups = groupsIn(run).length === 0 ? [all] : groupsIn(run);
  return groups
    .filter(({ isPlain }) => !isPlain)
    .map((group) => {
      const view = new GroupView(run, group);
      const trace = view.extractTrace(events);
      return { view, ...trace, states: translateStates(view, trace.places, states) };
    });
}

/** Translates an inspected replay of the whole run to one group's event and server numbers. */
function translateStates(view: GroupView, places: readonly number[], states: readonly Inspected[]): Inspected[] {
  const own = states.filter(({ server }) => view.group.servers.includes(server));
  let n = 0;
  return own.map((state) => {
    while (places[n + 1] <= state.n) n++;
    return { ...state, n, server: view.numberOf(state.server) };
  });
}

/** Translates a finding from one group's trace to the event and server numbers of the whole run. */
export function brokenInWholeRun(broken: Broken, { view, places }: GroupTrace): Broken {
  const servers = broken.servers.map((id) => view.nodeOf(id));
  const ranAt = broken.ranAt && { ranAt: broken.ranAt.map((n) => places[n]) };
  return { ...broken, servers, n: places[broken.n], earlier: broken.earlier && places[broken.earlier], ...ranAt };
}

/** Translates a fact in the same way. */
export function factInWholeRun(fact: Fact, { view, places }: GroupTrace): Fact {
  const nodes = fact.nodes?.map((id) => view.nodeOf(id));
  return { ...fact, nodes, at: fact.at?.map((n) => places[n]) };
}
