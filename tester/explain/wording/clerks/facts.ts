/** Words any fact about a service's run. */
import { counted } from "../../../base/text/counted";
import { brief } from "../../../engine/trace/brief";
import { formatSeconds } from "../../../engine/trace/event";
import type { ServiceFact } from "../../service/facts";
import type { Label } from "../../service/request-facts";
import type { SlowOperationFact, Stage } from "../../service/slow-operation";
import { type Wording, type Names, word } from "../wording";
import { describeOperation } from "./operations";
import { STUCK_OPERATION_FACTS } from "./stuck-operation";
import type { Layer } from "../../service/layers";

export const SERVICE_FACTS: Wording<ServiceFact> = {
  /** S0 applied C1's put of "x" at index 3, but its later reply to the get left that write out. */
  "write-applied": ({ write, apply }, { name }) =>
    `${name(apply.server)} applied ${describeOperation(write, { name })} at index ${apply.index}, but its later reply to the get left that write out.`,
  /** S0 applied no entry between receiving C0's get of "k" and replying to it. */
  "no-entry": ({ operation, answer }, { name }) =>
    `${name(answer.server)} applied no entry between receiving ${describeOperation(operation, { name })} and replying to it.`,
  /** C0 sent the same request 4 times: 1 never arrived, and 2 arrived but got no reply. */
  retries: ({ client, times, lost, unanswered }, { name }) => {
    const fates = [lost > 0 && `${lost} never arrived`, unanswered > 0 && `${unanswered} arrived but got no reply`];
    return `${name(client)} sent the same request ${times} times: ${fates.filter(Boolean).join(", and ")}.`;
  },
  /** In S0's snapshot, "results" takes up 900 of 1000 characters. */
  "largest-field": ({ server, field, size, snapshotSize }, { name }) =>
    `In ${name(server)}'s snapshot, ${brief(JSON.stringify(field), 24)} takes up ${size} of ${snapshotSize} characters.`,
  /** S0 saved its newest snapshot at 1.000 s, and applied 90 entries after that. */
  "last-snapshot": ({ server, newest, appliedSince }, { name }) => {
    const entries = counted(appliedSince, "entry", "entries");
    if (newest === undefined) return `${name(server)} applied ${entries}, and never saved a snapshot.`;
    return `${name(server)} saved its newest snapshot at ${formatSeconds(newest.atUs)}, and applied ${entries} after that.`;
  },
  /** C0's append of "x" was first sent with {seq: 1}, and retried with {seq: 2}. */
  "changed-retry": ({ write, label, retryLabel }, names) =>
    `${describeOperation(write, names)} was first sent with {${formatLabel(label)}}, and retried with {${formatLabel(retryLabel)}}.`,
  /** C1's put of "y" and C0's put of "x" were both sent with {id: 0, seq: 1}. */
  "same-label": ({ write, label, other }, names) =>
    `${describeOperation(other, names)} and ${describeOperation(write, names)} were both sent with {${formatLabel(label)}}.`,
  /** The snapshots that hold C0's append of "x" don't mention its id: 123456. */
  "not-in-snapshot": ({ write, label }, names) =>
    `The snapshots that hold ${describeOperation(write, names)} don't mention its ${formatLabel(label)}.`,
  "many-requests": describeSlowOperations,
  "time-spent": describeSlowOperations,
  "sent-by-timer": describeSlowOperations,
  "timer-waited": describeSlowOperations,
  ...STUCK_OPERATION_FACTS,
};

function formatLabel(label: Label): string {
  return brief(label.map(([name, field]) => `${name}: ${brief(JSON.stringify(field), 21)}`).join(", "), 60);
}

const AFTER_TIMER: Record<Stage, string> = {
  clerk: "goes on",
  send: "sends the entry to the other servers",
  answer: "replies",
};

/** On average, an operation takes 60 ms. S0 spends at least 50 ms of that waiting for a timer before it replies. */
function describeSlowOperations({ kind, durationMs, requests, wait }: SlowOperationFact, { name }: Names): string {
  const takes = `On average, an operation takes ${durationMs} ms${kind === "many-requests" ? ` and ${requests} requests` : ""}.`;
  if (wait === undefined) return takes;
  return `${takes} ${name(wait.node)} spends at least ${wait.lengthMs} ms of that waiting for a timer before it ${AFTER_TIMER[wait.stage]}.`;
}

/** Each takes the protocol's name, such as `Raft`. */
const LAYERS: Wording<Layer, string> = {
  "replica-law": (_, replica) => `Layer: this law is about ${replica}.`,
  "replica-error": (_, replica) => `Layer: the error is in ${replica}. Also check what the service passes to it.`,
  "service-law": () => "Layer: this law is about the service.",
  "replica-mistake-first": (_, replica) => `Layer: this law is about the service, but ${replica} made a mistake first.`,
  "no-leader": (_, replica) => `Layer: this law is about the service, but ${replica} has no leader at the end.`,
  either: (_, replica) => `Layer: the cause may be in the service or in ${replica}.`,
  unknown: () => "",
};

/** Says whether the replicas or the service on top of them are at fault. */
export function describeLayer(layer: Layer, replica = "the replica"): string {
  const text = word(LAYERS, layer, replica);
  if (!layer.hasOtherMistake) return text;
  return `${text} The tester also saw a mistake in ${replica}, which may be unrelated: run the tests for ${replica}.`;
}
