/** Guesses why a Viewstamped Replication run failed. */
import type { Violation } from "../../laws/violation";
import type { Finding } from "../finding";
import { sentForeignSnapshot } from "../foreign-snapshot";
import type { RunView } from "../run-view";
import { canonical } from "../../engine/trace/canonical";
import type { TraceEvent } from "../../engine/trace/event";
import { serviceHints } from "../service/hints";
import { ProgressHints } from "./progress";
import { RULES, type VrRuleName } from "./rule";

type VrHint = Pick<Finding<VrRuleName>, "rule" | "what"> & Partial<Finding<VrRuleName>>;

/** The rule to suspect when a given law or demand fails and there is no other evidence. */
const LAWS: { readonly [law: string]: VrRuleName } = {
  "index-of-start": "start-keeps-its-word",
  "start-keeps-its-promise": "start-keeps-its-word",
  "applied-in-order": "executed-in-order",
  "killed-is-silent": "silent-when-killed",
  "committed-by-a-majority": "commit-needs-f-backups",
  "one-leader-a-term": "primary-by-turns",
  "begun-by-a-majority": "majority-of-logs",
  "snapshots-cover-what-was-applied": "checkpoint-and-log-fit",
};

export function suspicions(run: RunView, violation: Violation): Finding<VrRuleName>[] {
  const { n, atUs, servers: who, what } = violation;
  const sent = sentForeignSnapshot(run, violation);
  if (sent !== undefined) return [{ ...sent, rule: "checkpoint-and-log-fit" }];
  const hint =
    ofLaw(violation) ??
    serviceHints(run, violation, RULES).at(0) ??
    new ProgressHints(run, violation).hint() ??
    ofShiftedLog(run, violation);
  return hint === undefined ? [] : [{ n, atUs, servers: who, ...hint, isHint: true }];

  function ofLaw({ law }: Violation): VrHint | undefined {
    const last = run.events.at(n);
    const isIndex = last?.kind === "throw" && last.error.code === "start-index";
    const rule = isIndex ? "start-keeps-its-word" : LAWS[law];
    return rule && { rule, what: what.replace(/\.$/, "") };
  }
}

/**
 * Detects a replica that executes an operation at too low an op-number, because its log lacks the operations in
 * between.
 */
function ofShiftedLog(run: RunView, { law, n }: Violation): VrHint | undefined {
  const last = run.events[n];
  if (law !== "same-command-same-index" || last.kind !== "apply") return undefined;
  const { index } = last;
  const first = run.eventsOf("apply").find((each) => each.index === index)!;
  for (const { server, command, ...at } of [last, first]) {
    const place = placeOf(command, run.events);
    if (place === undefined || place <= index) continue;
    const isCovered = run.eventsOf("snapshot").some((each) => each.index === place - 1);
    const what = `${run.name(server)} executes a command as operation ${index}, but start gave it op-number ${place}`;
    return {
      rule: isCovered ? "checkpoint-and-log-fit" : "prepared-in-order",
      servers: [server],
      n: at.n,
      atUs: at.atUs,
      what: isCovered ? `${what}, and a checkpoint ends at ${place - 1}` : what,
    };
  }
  return undefined;
}

/** Returns the op-number that a primary first gave to a command. */
function placeOf(command: string, events: readonly TraceEvent[]): number | undefined {
  let isAsked = false;
  for (const event of events) {
    if (event.kind === "start") isAsked = canonical(event.command) === canonical(command);
    if (event.kind === "started" && isAsked && event.isLeader) return event.index;
  }
  return undefined;
}
