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
import { isKind } from "../search-lists";
import { collectStopFacts } from "../stop-facts";
import { wordStopFact } from "../wording/run-facts";
import { SERVICE_FACTS, describeLayer } from "../wording/clerks/facts";
import { namesIn, toFact } from "../wording/wording";
import { collectServiceFacts } from "./facts";
import { diagnoseLayers, hasLayers } from "./layers";
import { isServiceRule } from "./mistakes";
import { collectLabelFacts } from "./request-facts";
import { ServiceRun } from "./service-run";

/** Diagnoses a failed run of any protocol, with or without clients. */
export function explainRun(
  events: readonly TraceEvent[],
  violation: Violation,
  states?: readonly Inspected[],
): Explanation {
  const { layer, explanation } = hasLayers(events)
    ? diagnoseLayers(events, violation, states)
    : { explanation: diagnose(events, violation, states) };
  // The facts about an error or an exceeded budget come first.
  const stopFacts = collectStopFacts(events, violation).map((fact) => wordStopFact(fact, namesIn(events)));
  const withoutClients = {
    ...explanation,
    layer: layer && describeLayer(layer, protocolIn(events).title),
    facts: stopFacts.concat(explanation.facts ?? []),
  };
  const hasClients = events.some(isKind("invoke"));
  return hasClients ? withClientFacts(withoutClients, new ServiceRun(events), violation) : withoutClients;
}

function withClientFacts(
  { facts = [], broken, ...rest }: Explanation,
  run: ServiceRun,
  violation: Violation,
): Explanation {
  const labelFacts = collectLabelFacts(run, violation).map((fact) => toFact(SERVICE_FACTS, fact, run));
  // If two writes carry the same request ID, that explains whatever a server does with the second, so guesses go.
  const dropsGuesses = labelFacts.some(isKind("same-label"));
  const kept = broken.filter(({ isHint }) => !(isHint && dropsGuesses));
  // A rule of the service already says what the service did wrong.
  const serviceFacts = isServiceRule(kept.at(0)?.rule) ? [] : wordServiceFacts(run, violation);
  return { ...rest, broken: kept, facts: [...facts, ...labelFacts, ...serviceFacts] };
}

function wordServiceFacts(run: ServiceRun, violation: Violation): Fact[] {
  if (violation.law !== "budget")
    return collectServiceFacts(run, violation).map((fact) => toFact(SERVICE_FACTS, fact, run));
  // A budget cuts the run off, so no operation has failed. But a clerk may have been stuck until then.
  const stuck = findStuckClerk(run.events);
  return stuck === undefined ? [] : [{ kind: "stuck-meanwhile", ...stuck }];
}
