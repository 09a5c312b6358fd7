/**
 * Finds which layer of a service is at fault: the replicas, such as Raft, or the service on top of them. A group is one
 * cluster of replicas. A sharded service has several.
 */
import type { EventOf, TraceEvent } from "../../engine/trace/event";
import { groupsIn } from "../../engine/trace/groups";
import type { Inspected } from "../../engine/trace/inspected";
import { parseFrame } from "../../engine/trace/stack-frame";
import type { Violation } from "../../laws/violation";
import { isLawOfReplicas } from "../../protocols/judge-run";
import { protocolIn } from "../../protocols/protocols";
import { type Broken, type Explanation, NO_EXPLANATION } from "../diagnosis";
import { brokenRules, diagnose } from "../explainers";
import { splitIntoGroups, type GroupTrace, includesAny, explanationInWholeRun, violationInGroup } from "../groups";
import { isAboutProgress } from "../ranking";
import { inTraceOrder } from "../search-lists";
import { leadersAtEnd } from "../trace-index";

/** The demands that the replicas must meet without the service's help. */
const REPLICA_DEMANDS: readonly string[] = ["leader", "same-term", "calm", "agreement"];

export interface Layer {
  kind:
    | "replica-law" // The law is about the replicas.
    | "replica-error" // The replicas' file threw an error.
    | "service-law" // The law is about the service, and nothing points to the replicas.
    | "replica-mistake-first" // The law is about the service, but a replica's mistake can have led to it.
    | "no-leader" // The service is stuck, and a group has no leader.
    | "either" // The service is stuck, and either layer may be why.
    | "unknown"; // The run has no group, or another file threw an error.
  /** Set if the replicas also made a mistake, which may be unrelated. */
  hasOtherMistake?: boolean;
}

export interface LayeredExplanation {
  layer: Layer;
  explanation: Explanation;
}

export function isAboutReplicas(events: readonly TraceEvent[], { law }: Violation): boolean {
  return isLawOfReplicas(protocolIn(events), law) || REPLICA_DEMANDS.includes(law);
}

/** Whether the report should say which layer is at fault. */
export function hasLayers([run]: readonly TraceEvent[]): boolean {
  return run?.kind === "run" && (run.facts.tellsLayers === true || groupsIn(run).length > 0);
}

/** Diagnoses a failed run of a service, and finds the layer at fault. */
export function diagnoseLayers(
  events: readonly TraceEvent[],
  violation: Violation,
  states?: readonly Inspected[],
): LayeredExplanation {
  const groups = splitIntoGroups(events, states);
  const own = groups.find((group) => includesAny(group, violation.servers));
  if (own !== undefined && isAboutReplicas(events, violation))
    return inLayer("replica-law", diagnoseGroup(own, violation));
  if (groups.length === 0) return inLayer("unknown");
  // An error belongs to the layer whose file threw it.
  const thrownAt = parseFrame(violation.frames.at(0));
  if (thrownAt === undefined) return explainServiceLaw(events, violation, groups);
  return inLayer(thrownAt.file === protocolIn(events).replica.file ? "replica-error" : "unknown");
}

function inLayer(kind: Layer["kind"], explanation = NO_EXPLANATION): LayeredExplanation {
  return { layer: { kind }, explanation };
}

/** Blames the replicas if their mistake can have led to the violation. Otherwise asks whether the service is stuck. */
function explainServiceLaw(
  events: readonly TraceEvent[],
  violation: Violation,
  groups: readonly GroupTrace[],
): LayeredExplanation {
  const haveReplicasErred = groups.some((group) => hasMistakeBefore(group, violation));
  // The laws can't read a program's own message format, so they can't rule out a bug in its service.
  const mayBlameReplicas = haveReplicasErred && !(events[0] as EventOf<"run">).facts.hasOwnMessages;
  const broken = mayBlameReplicas ? firstCauseIn(groups, violation) : [];
  if (broken.length > 0) return inLayer("replica-mistake-first", { ...NO_EXPLANATION, broken });
  const last = events[violation.n];
  // A lab may report a stuck run under a law of its own, so the demand in the last event decides.
  const isStuck = last?.kind === "unmet" && isAboutProgress({ law: last.demand });
  const found = isStuck ? explainStuckService(last, violation, groups) : inLayer("service-law");
  if (!haveReplicasErred) return found;
  // Their mistake wasn't blamed above, so it is only mentioned: a rule in `broken` would be shown as the cause.
  return { layer: { ...found.layer, hasOtherMistake: true }, explanation: { ...found.explanation, broken: [] } };
}

/**
 * Replicas can get stuck without breaking a rule. So each group that had to make progress is examined as in the
 * protocol's own labs, and the first one that shows anything is reported.
 */
function explainStuckService(
  { demand, servers }: EventOf<"unmet">,
  violation: Violation,
  groups: readonly GroupTrace[],
): LayeredExplanation {
  const requiredGroups = groups.filter((group) => includesAny(group, servers));
  const leaderless =
    demand === "operation" ? requiredGroups.find(({ events }) => leadersAtEnd(events).length === 0) : undefined;
  if (leaderless !== undefined)
    return inLayer("no-leader", diagnoseGroup(leaderless, { ...violation, law: "leader", servers }));
  const examined = requiredGroups.map((group) => diagnoseGroup(group, { ...violation, law: demand, servers }));
  const informative = examined.find(({ broken, facts = [] }) => broken.length > 0 || facts.length > 0);
  return inLayer("either", informative);
}

function hasMistakeBefore({ events, states, places }: GroupTrace, violation: Violation): boolean {
  return brokenRules(events, states).some(({ n }) => places[n] <= violation.n);
}

/** Returns the earliest certain mistake of any group that can have led to the violation. */
function firstCauseIn(groups: readonly GroupTrace[], violation: Violation): Broken[] {
  const firsts = groups.flatMap((group) => diagnoseGroup(group, violation).broken.slice(0, 1));
  return firsts
    .filter(({ isHint }) => isHint !== true)
    .sort(inTraceOrder)
    .slice(0, 1);
}

/** Returns the protocol's diagnosis of one group, as if it ran alone. */
function diagnoseGroup(group: GroupTrace, violation: Violation): Explanation {
  return explanationInWholeRun(diagnose(group.events, violationInGroup(violation, group), group.states), group);
}
