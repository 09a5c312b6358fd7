/** Says which runs the monitor of progress watches from start to end (laws/progress/monitor.ts). */
import type { Scenario } from "../course/scenario";
import { traitsOf } from "../course/test-traits";
import type { Edit } from "../engine/trace/edit";
import { situationOf } from "../engine/trace/steps";
import type { Kind } from "./kind";

/** The edits whose faults the trace shows. The others delay a message or move a clock without an event. */
const VISIBLE: readonly Edit["kind"][] = ["walk", "redraw", "powerCut", "isolation", "continuation"];

/**
 * Whether the monitor knows what a test's servers owe. They must be one group with fixed voters, in a lab part that
 * lists its requirements. A test that judges a rate tolerates some misses.
 */
export function canBeMonitored(test: Scenario): boolean {
  const { groups, service, changesVoters, judgesRate, abilities, walkable } = test;
  const isOneGroup = (groups?.length ?? 1) === 1 && !service?.hasGroups && !service?.server.isPlain && !changesVoters;
  const { requires } = traitsOf({ ...test, abilities: walkable?.abilities ?? abilities });
  return isOneGroup && !judgesRate && requires.length > 0;
}

function isMonitored({ list, abilities, hasCloseDraws }: Scenario, edits: readonly Edit[]): boolean {
  // The limit for a leader assumes fair random numbers.
  if (hasCloseDraws) return false;
  // The steps of a list hold messages back without an event, so only its final check is judged.
  if (list !== undefined) return list.steps.at(-1)?.kind === "check";
  return abilities !== undefined && edits.every(({ kind }) => VISIBLE.includes(kind));
}

export const planMonitoring: Kind = (plan) => {
  const { scenario, edited, refusal } = plan;
  if (canBeMonitored(scenario) && isMonitored(scenario, edited.all)) return { ...plan, isMonitored: true };
  // A situation waits for the monitor.
  const isSituation = edited.last("walk")?.situation ?? (scenario.list && situationOf(scenario.list));
  return {
    ...plan,
    refusal: refusal ?? (isSituation && "This run can't have lasting faults: copy the whole token again."),
  };
};
