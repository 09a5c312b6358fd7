/**
 * Guesses which rule a failed Viewstamped Replication run broke, for cases in which the trace proves none. The report
 * marks such a guess as a hint.
 */
import { canonical } from "../../engine/trace/canonical";
import type { TraceEvent } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import type { Hint } from "../finding";
import type { TraceIndex } from "../trace-index";
import type { VrMistake } from "./mistakes";
import type { VrRuleName } from "./rule";

/** The rule to suspect when a given law or demand fails and there is no other evidence. */
const RULE_BY_LAW: { readonly [law: string]: VrRuleName } = {
  "index-of-start": "start-keeps-its-word",
  "start-keeps-its-promise": "start-keeps-its-word",
  "applied-in-order": "executed-in-order",
  "killed-is-silent": "silent-when-killed",
  "committed-by-a-majority": "commit-needs-f-backups",
  "one-leader-a-term": "primary-by-turns",
  "begun-by-a-majority": "majority-of-logs",
  "snapshots-cover-what-was-applied": "checkpoint-and-log-fit",
};

export function ruleOf({ law, n }: Violation, { events }: TraceIndex): VrRuleName | undefined {
  const last = events.at(n);
  return last?.kind === "throw" && last.error.code === "start-index" ? "start-keeps-its-word" : RULE_BY_LAW[law];
}

/**
 * Detects a replica that executes an operation at too low an op-number, because its log lacks the operations in
 * between.
 */
export function guessShiftedLog(run: TraceIndex, { law, n }: Violation): Hint<VrRuleName, VrMistake> | undefined {
  const last = run.events[n];
  if (law !== "same-command-same-index" || last.kind !== "apply") return undefined;
  const { index } = last;
  const first = run.eventsOf("apply").find((each) => each.index === index)!;
  for (const { server, command, ...at } of [last, first]) {
    const opNumber = opNumberOf(command, run.events);
    if (opNumber === undefined || opNumber <= index) continue;
    const followsCheckpoint = run.eventsOf("snapshot").some((each) => each.index === opNumber - 1);
    return {
      rule: followsCheckpoint ? "checkpoint-and-log-fit" : "prepared-in-order",
      servers: [server],
      n: at.n,
      atUs: at.atUs,
      mistake: { kind: "executed-too-early", index, opNumber, followsCheckpoint },
    };
  }
  return undefined;
}

/** Returns the op-number that a primary gave to a command. A command that was accepted twice has no single one. */
function opNumberOf(command: string, events: readonly TraceEvent[]): number | undefined {
  const opNumbers: number[] = [];
  let isThisCommand = false;
  for (const event of events) {
    if (event.kind === "start") isThisCommand = canonical(event.command) === canonical(command);
    if (event.kind === "started" && isThisCommand && event.isLeader) opNumbers.push(event.index);
  }
  return opNumbers.length === 1 ? opNumbers[0] : undefined;
}
