/** The rules of a key/value service (Raft §8), and the events that suggest that one was broken. */
import type { EventOf, TraceEvent } from "../../engine/trace/event";
import type { Finding, Subcase } from "../finding";
import type { NodeEvent } from "../trace-index";
import type { ServiceOperation } from "./service-run";

const SERVICE_RULES = [
  "answered-when-applied",
  "clerk-tries-on",
  "operation-executed-once",
  "operations-mean-what-they-say",
  "reads-see-all-writes",
  "snapshot-holds-the-service",
] as const;

export type ServiceRule = (typeof SERVICE_RULES)[number];

export function isServiceRule(rule: string | undefined): boolean {
  return SERVICE_RULES.some((each) => each === rule);
}

/** A guess, or undefined if the run suggests none. */
export type Guess = Finding<ServiceRule, ServiceMistake> | undefined;

/** Blames the server, or the clerk, of an event. */
export function guess(
  rule: ServiceRule,
  { n, atUs, server }: NodeEvent,
  mistake: ServiceMistake,
  subcase?: Subcase,
): Guess {
  return { rule, n, atUs, servers: [server], mistake, isHint: true, subcase };
}

/** wording/clerks/mistakes.ts has an example of each kind. */
export type ServiceMistake =
  | { kind: "refusal-taken-as-success"; answer: EventOf<"answer"> }
  | { kind: "returns-unapplied"; write: ServiceOperation }
  | { kind: "bypasses-log"; write: ServiceOperation; answer: EventOf<"answer"> }
  | { kind: "replies-unapplied"; write: ServiceOperation; answer: EventOf<"answer">; isLeader: boolean }
  | { kind: "replies-at-other-entry"; write: ServiceOperation; answer: EventOf<"answer">; indices: number[] }
  /** `between` is another write that lies between this one's entries. */
  | {
      kind: "write-repeated";
      write: ServiceOperation;
      indices: number[];
      between: ServiceOperation | undefined;
      read: string;
    }
  | { kind: "put-adds-to-old-value"; write: ServiceOperation; read: string }
  | { kind: "reads-while-cut-off"; get: ServiceOperation }
  | { kind: "reads-while-behind"; applied: number; missed: ServiceOperation }
  | { kind: "reads-after-restore"; restore: TraceEvent; answer: EventOf<"answer"> };
