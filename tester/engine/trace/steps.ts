/**
 * The types of a counterexample: a list of steps, numbered from 1, such as "S0 times out" or "S1 gets S0's request"
 * (docs/internals/counterexamples.md). When it is played, only the listed steps happen. Every other message waits or is
 * lost, and a server whose timer comes due out of turn is paused.
 *
 * A step finds its message by the step that sent it, its link and its method. If that message is gone, it takes the
 * latest one that fits. A timer step runs a server's timers until it has an effect, so the length of a timeout doesn't
 * matter. A stall is identified by the actions and functions around it, not by a line. The outcome's `skippedSteps`
 * counts the steps that didn't apply, and those that a budget cut short.
 *
 * The playground's moves are a format of their own (moves.ts). There, everything happens unless a move prevents it, and
 * moves are timed by the clock.
 */
import type { NodeId } from "./event";
import type { Json } from "./json-value";
import { isSituationText, parseSituation, type Situation, type SituationText } from "./situations";

/** The effects that a timer step can wait for. If a turn has several, the first in this list describes it. */
export const TIMER_EFFECTS = ["send", "answer", "state", "apply", "save", "ok", "stall", "error"] as const;

/** The demands that the last step of a list can place on the healthy servers. */
export const FINAL_DEMANDS = [
  "progress",
  "new-work",
  "calm",
  "silence",
  "heartbeats",
  "short-log",
  "slow-links",
  "change",
  "rest",
  "retries",
  "burst",
] as const;

/** One of the demands that the last step of a list can make. */
export type FinalDemand = (typeof FINAL_DEMANDS)[number];

/** The text of the trace's `step` event that marks the start of that final check. */
export const FINAL_CHECK = "the faults end";

/** A node gets a request, a copy of one or a reply from `peer`, or learns that its call to `peer` has failed. */
export interface MessageStep {
  kind: "request" | "duplicate" | "reply" | "noreply";
  node: NodeId;
  peer: NodeId;
  /** The method's name, without its class. */
  method: string;
  /** The step that sent the request. For a reply, it is the step in which the request arrived. */
  step: number;
  /** How many such messages were sent before this one, from that step on. */
  nth: number;
}

/** A node's timers run until it has an effect. The step applies only if `isLeader` agrees with `getState`. */
export interface TimerStep {
  kind: "timer";
  node: NodeId;
  isLeader: boolean;
  withinMs: number;
  until: (typeof TIMER_EFFECTS)[number];
  /** For `send`: the request's method, and its receiver if that matters. */
  method?: string | undefined;
  peer?: NodeId | undefined;
}

/** One step of a counterexample. A step that doesn't apply, or that the lab part doesn't allow, is skipped. */
export type Step =
  | MessageStep
  | TimerStep
  /** Time passes, and the timers of these servers run. */
  | { kind: "wait"; us: number; nodes: readonly NodeId[] }
  /** A server gets new commands, each padded to `bytes`. */
  | { kind: "commands"; node: NodeId; count: number; bytes: number }
  /** A server gets a command whose value may matter. */
  | { kind: "start"; node: NodeId; command: Json }
  /** A clerk boots, or one of the service's `otherClients`. Later steps call it `node`. */
  | { kind: "clerk"; node: NodeId; client?: string | undefined }
  /** A clerk begins an operation, if the operations or crashes in the steps `after` are over. */
  | { kind: "ask"; node: NodeId; op: string; args: readonly Json[]; after: readonly number[] }
  | { kind: "crash" | "restart"; node: NodeId }
  /** The node will crash after this many sends, saves, replies and applies of its next turn that has any. */
  | { kind: "crashWithin"; node: NodeId; effects: number }
  /** A server gets a snapshot that lacks the last `behind` entries that it has applied. */
  | { kind: "snapshot"; node: NodeId; behind: number }
  /** The service on a server reads no entries for a while. */
  | { kind: "slow"; node: NodeId }
  /** A server's next random numbers are low, so it picks its shortest timeouts. */
  | { kind: "hasty"; node: NodeId }
  /** After `nth` threads have passed a segment of the code, the next one will be held there. */
  | { kind: "stall"; node: NodeId; segment: number; nth: number }
  | { kind: "unstall"; node: NodeId; step: number }
  /**
   * Ends the list: the faults among `nodes` end, and they get their whole time limit. The servers in `apart` run too,
   * but only clerks reach them. A list whose only step this is may play a situation in place of a demand.
   */
  | { kind: "check"; demand: FinalDemand | SituationText; nodes: readonly NodeId[]; apart: readonly NodeId[] };

export type StepOf<Kind extends Step["kind"]> = Step & { kind: Kind };

/** The steps of a run, and the settings in which it may differ from its test. */
export interface StepList {
  servers: number;
  snapshotBytes: number;
  steps: readonly Step[];
}

/** Returns the situation that a list plays, if it does. */
export function situationOf({ steps }: Pick<StepList, "steps">): Situation | undefined {
  const [step] = steps;
  return steps.length === 1 && step.kind === "check" && isSituationText(step.demand)
    ? parseSituation(step.demand)
    : undefined;
}

/** Whether a request or a reply arrives in this step. */
export function isDelivery({ kind }: Step): boolean {
  return kind === "request" || kind === "duplicate" || kind === "reply";
}

/**
 * Returns the steps that `shouldRetain` accepts, with their references to other steps renumbered. A reference to a
 * removed step moves to the next retained one. An `ask` that must come after a removed step is removed too.
 */
export function filterSteps(steps: readonly Step[], shouldRetain: (step: Step, at: number) => boolean): Step[] {
  const retained: Step[] = [];
  const newNumbers = [0];
  const removed = new Set<number>();
  const renumber = (number: number): number => newNumbers[number] ?? number;
  for (const [at, step] of steps.entries()) {
    newNumbers.push(retained.length + 1);
    if (!shouldRetain(step, at) || (step.kind === "ask" && step.after.some((number) => removed.has(number))))
      removed.add(at + 1);
    else if (step.kind === "ask") retained.push({ ...step, after: step.after.map(renumber) });
    else retained.push("step" in step ? { ...step, step: renumber(step.step) } : step);
  }
  return retained;
}
