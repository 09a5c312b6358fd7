/** Words the mistakes that the diagnosis of any protocol may find. */
import { brief } from "../../engine/trace/brief";
import { formatSeconds, type EventOf } from "../../engine/trace/event";
import type { ForeignSnapshot } from "../foreign-snapshot";
import type { SharedMistake } from "../shared-mistake";
import type { Names, MistakeWording } from "./wording";
import { listed } from "../../base/text/shown";
import type { ServiceMistake } from "../service/mistakes";
import type { ServiceOperation } from "../service/service-run";
import { describeOperation, describeRestore } from "./clerks/operations";
import type { ServerWait } from "../diagnosis";
import type { ActivitySinceBoot } from "../trace-index";

/** The most log indices to list for one operation. */
const INDICES_MAX = 4;

/** Words the event that best shows why a client got a wrong result. */
const SERVICE_MISTAKES: MistakeWording<ServiceMistake> = {
  /** C0 stops retrying after S0 replies with {"err":"ErrWrongLeader"} */
  "refusal-taken-as-success": ({ answer }, { server, name }) =>
    `${server} stops retrying after ${name(answer.server)} replies with ${brief(answer.reply)}`,
  /** C0's put of "x" returns before any server has applied it */
  "returns-unapplied": ({ write }, names) =>
    `${describeOperation(write, names)} returns before any server has applied it`,
  /** S0 replies to C0's put of "x" with {} immediately, and never saves or replicates it */
  "bypasses-log": ({ write, answer }, names) =>
    `${replies(write, answer, names)} immediately, and never saves or replicates it`,
  /** S0 replies to C0's put of "x" with {} before any server has applied it */
  "replies-unapplied": ({ write, answer, isLeader }, names) =>
    `${replies(write, answer, names)} ${isLeader ? "before any server has applied it" : "while it isn't the leader"}`,
  /** S0 replies to C0's put of "x" with {} when it applies index 3, which doesn't contain that value */
  "replies-at-other-entry": ({ write, answer, indices }, names) =>
    // If one turn applies several entries, the trace doesn't show which of them caused the reply.
    indices.length === 1
      ? `${replies(write, answer, names)} when it applies index ${indices[0]}, which doesn't contain that value`
      : `${replies(write, answer, names)} when it applies indices ${indices[0]} to ${indices.at(-1)}, none of which contains that value`,
  /** C0's append of "x" is in the log at indices 1 and 3 and takes effect more than once */
  "write-repeated": ({ write, indices, between, read }, names) => {
    if (indices.length < 2) return `${describeOperation(write, names)} takes effect more than once`;
    const logged = `${describeOperation(write, names)} is in the log at ${describeIndices(indices)}`;
    if (between === undefined) return `${logged} and takes effect more than once`;
    return `${logged}, before and after ${describeOperation(between, names)}, and a get reads ${JSON.stringify(brief(read))}`;
  },
  /** a get reads "ax", which has other text before C0's put of "x" */
  "put-adds-to-old-value": ({ write, read }, names) =>
    `a get reads ${JSON.stringify(brief(read))}, which has other text before ${describeOperation(write, names)}`,
  /** S0 replies to C0's get of "k" while it is cut off */
  "reads-while-cut-off": ({ get }, names) =>
    `${names.server} replies to ${describeOperation(get, names)} while it is cut off`,
  /** S0 replies to the get when it has applied only up to index 2, although C1's put of "x" is at index 3 */
  "reads-while-behind": ({ applied, missed }, names) =>
    `${names.server} replies to the get when it has applied only up to index ${applied}, although ${describeOperation(missed, names)} is at index ${missed.entries[0].index}`,
  /** S0 restarts with a saved snapshot, and later replies to the get with {"value":""} */
  "reads-after-restore": ({ restore, answer }, { server }) =>
    `${server} ${describeRestore(restore)}, and later replies to the get with ${brief(answer.reply)}`,
};

function replies(write: ServiceOperation, answer: EventOf<"answer">, names: Names): string {
  return `${names.name(answer.server)} replies to ${describeOperation(write, names)} with ${brief(answer.reply)}`;
}

function describeIndices(indices: readonly number[]): string {
  if (indices.length <= INDICES_MAX) return `indices ${listed(indices.map(String))}`;
  return `${indices.length} indices from ${indices[0]} to ${indices.at(-1)}`;
}

export const SHARED_MISTAKES: MistakeWording<SharedMistake> = {
  ...SERVICE_MISTAKES,
  "foreign-snapshot": describeForeignSnapshot,
  /** The law's own message, without its period. */
  violation: ({ violation }) => violation.what.replace(/\.$/, ""),
};

/** S0, which restarted at 2.000 s, sends S1 "" instead of the snapshot on its disk */
export function describeForeignSnapshot({ message, snapshot, boot }: ForeignSnapshot, { name }: Names): string {
  const restarted = boot === undefined ? "" : `, which restarted at ${formatSeconds(boot.atUs)},`;
  return `${name(message.server)}${restarted} sends ${name(message.to)} ${brief(JSON.stringify(snapshot))} instead of the snapshot on its disk`;
}

/** The words that a protocol such as VR or Paxos supplies to watch-explainer.ts. */
export interface WatchWording<Mistake extends { kind: string }> {
  mistakes: MistakeWording<Mistake | SharedMistake>;
  /** The sentence for a run with messages that the tester can't read. */
  unreadable: string;
  /** Describes the state of a server at the end of a run. */
  standing(activity: ActivitySinceBoot): Pick<ServerWait, "text" | "background">;
}
