/** Sorts a run's events into topics, such as votes or timers, by which its text log is filtered and colored. */
import type { TraceEvent } from "../engine/trace/event";

/** The topics of log lines, with their descriptions, in display order. */
const TOPICS = {
  vote: "RequestVote requests and replies",
  log: "AppendEntries requests and replies",
  rpc: "other RPCs between servers",
  term: "terms and leaders",
  timer: "timers set, cleared and fired",
  persist: "saves to disk",
  apply: "entries and snapshots delivered to the service",
  client: "commands, operations and their results",
  loss: "lost or delayed messages, and RPCs with no reply",
  fault: "injected faults: crashes, restarts, partitions",
  print: "the servers' own output",
  error: "errors, exceeded budgets and failed checks",
} as const;

export type Topic = keyof typeof TOPICS;

export const TOPIC_NAMES = Object.keys(TOPICS) as Topic[];

/**
 * Returns an event's topic, or undefined for the first and last events of a run, which are always shown.
 *
 * @param callTopic the topic of the RPC that the event belongs to, if it has a specific one
 */
export function topicOf({ kind }: TraceEvent, callTopic: Topic = "rpc"): Topic | undefined {
  switch (kind) {
    case "run":
    case "end":
      return undefined;
    case "send":
    case "deliver":
    case "answer":
    case "return":
      return callTopic;
    case "lose":
    case "held":
    case "noreply":
      return "loss";
    case "state":
      return "term";
    case "arm":
    case "disarm":
    case "fire":
      return "timer";
    case "save":
      return "persist";
    case "apply":
    case "applySnapshot":
    case "snapshot":
      return "apply";
    case "start":
    case "started":
    case "invoke":
    case "ok":
      return "client";
    case "log":
      return "print";
    case "throw":
    case "overrun":
    case "unmet":
      return "error";
    default:
      return "fault";
  }
}
