/** Splits a run into its groups of replicas, so that each can be diagnosed as if it ran alone. */
import { groupsIn, GroupView } from "../engine/trace/groups";
import type { EventOf, TraceEvent, NodeId } from "../engine/trace/event";
import type { Inspected } from "../engine/trace/inspected";
import type { Violation } from "../laws/violation";
import type { Broken, Explanation } from "./diagnosis";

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

/** Translates a whole explanation in the same way. */
export function explanationInWholeRun(explanation: Explanation, group: GroupTrace): Explanation {
  const { view, places } = group;
  const { broken, otherMistake, facts = [], waiting, hidden } = explanation;
  return {
    broken: broken.map((each) => brokenInWholeRun(each, group)),
    otherMistake: otherMistake && brokenInWholeRun(otherMistake, group),
    facts: facts.map((fact) => ({
      ...fact,
      nodes: fact.nodes?.map((id) => view.nodeOf(id)),
      at: fact.at?.map((n) => places[n]),
    })),
    waiting: waiting.map((wait) => ({ ...wait, server: view.nodeOf(wait.server) })),
    hidden,
  };
}

/** Translates a violation the other way, to the numbers of one group's trace. */
export function violationInGroup(violation: Violation, group: GroupTrace): Violation {
  const n = group.places.filter((place) => place <= violation.n).length - 1;
  const servers = violation.servers.filter((id) => includesAny(group, [id])).map((id) => group.view.numberOf(id));
  return { ...violation, n, servers };
}

export function includesAny({ view }: GroupTrace, servers: readonly NodeId[]): boolean {
  return servers.some((id) => view.group.servers.includes(id));
}
