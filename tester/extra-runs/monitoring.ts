/**
 * Says which runs the monitor of progress judges (laws/progress/monitor.ts).
 *
 * A token of a walk, a situation or a counterexample decides by itself. A test and its audits are judged unless the
 * course demands less than the READMEs, as under the scope `go-labs`.
 */
import type { Scenario } from "../course/scenario";
import type { Edit } from "../engine/trace/edit";
import { situationOf } from "../engine/trace/steps";
import type { Kind } from "./kind";
import { MONITORED_VERSION } from "./versions";

/** The edits whose faults the trace shows. The others delay a message or move a clock without an event. */
const VISIBLE: readonly Edit["kind"][] = ["walk", "redraw", "powerCut", "isolation", "continuation"];

/**
 * Whether the monitor knows what a test's servers owe. They must be one group with fixed voters, in a lab part that
 * lists its requirements. A test that judges a rate tolerates some misses.
 */
export function canBeMonitored({ groups, service, changesVoters, judgesRate, abilities, walkable }: Scenario): boolean {
  const isOneGroup = groups === undefined && !service?.hasGroups && !service?.server.isPlain && !changesVoters;
  return isOneGroup && !judgesRate && (walkable?.abilities ?? abilities)?.requires !== undefined;
}

function isMonitored({ list, abilities, hasCloseDraws }: Scenario, edits: readonly Edit[]): boolean {
  // The limit for a leader assumes fair random numbers.
  if (hasCloseDraws) return false;
  // The steps of a list hold messages back without an event.
  if (list !== undefined) return situationOf(list) !== undefined;
  if (!edits.every(({ kind }) => VISIBLE.includes(kind))) return false;
  const walk = edits.findLast((edit) => edit.kind === "walk");
  return walk === undefined ? abilities?.hasWideWalks === true : (walk.version ?? 0) >= MONITORED_VERSION;
}

export const planMonitoring: Kind = (plan) => {
  const { scenario, edited, refusal } = plan;
  if (canBeMonitored(scenario) && isMonitored(scenario, edited.all)) return { ...plan, isMonitored: true };
  // A situation waits for the monitor.
  const isSituation = edited.last("walk")?.situation ?? (scenario.list && situationOf(scenario.list));
  return { ...plan, refusal: refusal ?? (isSituation && "This run can't be a situation: copy the whole token again.") };
};
