/**
 * Explains a failed run. It starts with the protocol's own diagnosis. If the run has clients, it adds facts about
 * the service, because messages between replicas don't explain what a client saw.
 */
import type { TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import type { Violation } from "../../laws/violation";
import { protocolIn } from "../../protocols/protocols";
import { findStuckClerk } from "../../run/order/stuck-clerk";
import type { Explanation, Fact } from "../diagnosis";
import { diagnose } from "../explainers";
import { collectStopFacts } from "../stop-facts";
import { wordStopFact } from "../wording/run-facts";
import { SERVICE_FACTS } from "../wording/clerks/facts";
import { describeLayer } from "../wording/clerks/layers";
import { namesIn, toFact } from "../wording/wording";
import { collectServiceFacts } from "./facts";
import { SERVICE_RULES } from "./hints";
import { diagnoseLayers, hasLayers } from "./layers";
import { collectLabelFacts } from "./request-facts";
import { ServiceRun } from "./service-run";

/** Diagnoses a failed run. An "invoke" event starts a client's operation, and a rule with `isHint` is only a guess. */
export function explainRun(
  events: readonly TraceEvent[],
  violation: Violation,
  states?: readonly Inspected[],
): Explanation {
  const replicas = explainReplicas(events, violation, states);
  if (!events.some(({ kind }) => kind === "invoke")) return replicas;
  const run = new ServiceRun(events);
  const labelFacts = collectLabelFacts(run, violation);
  // If two writes carry the same request ID, that explains whatever a server does with the second.
  const hasDuplicateRequestId = labelFacts.some(({ kind }) => kind === "same-label");
  const broken = replicas.broken.filter(({ isHint }) => !(isHint && hasDuplicateRequestId));
  const [first] = broken;
  const blamesService = SERVICE_RULES.some((rule) => rule === first?.rule);
  const facts = [
    ...replicas.facts,
    ...labelFacts.map((fact) => toFact(SERVICE_FACTS, fact, run)),
    ...(blamesService ? [] : wordServiceFacts(run, violation)),
  ];
  return { ...replicas, broken, facts };
}

/** Returns the protocol's diagnosis. The facts about an error or an exceeded budget come first. */
function explainReplicas(
  events: readonly TraceEvent[],
  violation: Violation,
  states?: readonly Inspected[],
): Explanation & { facts: Fact[] } {
  const layered = hasLayers(events) ? diagnoseLayers(events, violation, states) : undefined;
  const explanation = layered?.explanation ?? diagnose(events, violation, states);
  const stopFacts = collectStopFacts(events, violation).map((fact) => wordStopFact(fact, namesIn(events)));
  return {
    ...explanation,
    ...(layered && { layer: describeLayer(layered.layer, protocolIn(events).title) }),
    facts: [...stopFacts, ...(explanation.facts ?? [])],
  };
}

function wordServiceFacts(run: ServiceRun, violation: Violation): Fact[] {
  if (violation.law !== "budget")
    return collectServiceFacts(run, violation).map((fact) => toFact(SERVICE_FACTS, fact, run));
  const stuck = findStuckClerk(run.events);
  return stuck === undefined ? [] : [{ kind: "stuck-meanwhile", ...stuck }];
}
