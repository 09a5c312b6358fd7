/**
 * The happened-before relation of a run (Lamport 1978), implemented as simply as possible: a graph of steps that is
 * searched again for each query. It is independent of how tester/laws answers the same queries.
 *
 * A step is everything that a node does in response to one input. Its messages depend on everything that the step
 * knows.
 */
import type { NodeId, TraceEvent } from "../../../tester/engine/trace/event";
import { CALLED_METHODS } from "../../../tester/engine/trace/method-calls";

/** The events that are inputs to a node. Each starts a new step. */
const INCOMING: ReadonlySet<TraceEvent["kind"]> = new Set([
  "boot",
  "deliver",
  "return",
  "noreply",
  "fire",
  ...CALLED_METHODS,
  "invoke",
  "resume",
]);

/** A step's number. Steps are numbered from 0 in the order in which they start. */
export type Step = number;

export class Causality {
  private readonly nodes: NodeId[] = [];
  /** Each step's direct causes: the node's previous step, and the step that sent its input. */
  private readonly causes: Step[][] = [];
  private readonly latest = new Map<NodeId, Step>();
  private readonly requests = new Map<number, Step>();
  /** A request can get several replies, and any of them may be the one that arrives. */
  private readonly answers = new Map<number, Step[]>();

  see(event: TraceEvent): void {
    if (INCOMING.has(event.kind) && "server" in event) this.begin(event.server, event);
    if (event.kind === "send") this.requests.set(event.call, this.stepOf(event.server));
    if (event.kind === "answer")
      this.answers.set(event.call, [...(this.answers.get(event.call) ?? []), this.stepOf(event.server)]);
  }

  stepOf(node: NodeId): Step {
    return this.latest.get(node) ?? this.begin(node);
  }

  /** Returns the nodes on any causal path from `origin` to `end`, including both ends. */
  between(origin: Step, end: Step): Set<NodeId> {
    const after = new Set([origin]);
    for (let step = origin + 1; step <= end; step++)
      if (this.causes[step].some((cause) => after.has(cause))) after.add(step);
    const found = new Set<NodeId>();
    const seen = new Set<Step>();
    const open = after.has(end) ? [end] : [];
    for (let step = open.pop(); step !== undefined; step = open.pop()) {
      if (seen.has(step)) continue;
      seen.add(step);
      found.add(this.nodes[step]);
      open.push(...this.causes[step].filter((cause) => after.has(cause)));
    }
    return found;
  }

  private begin(node: NodeId, event?: TraceEvent): Step {
    const step = this.nodes.length;
    const before = this.latest.get(node);
    const senders =
      event?.kind === "deliver"
        ? [this.requests.get(event.call)]
        : event?.kind === "return"
          ? (this.answers.get(event.call) ?? [])
          : [];
    this.nodes.push(node);
    this.causes.push([before, ...senders].filter((cause) => cause !== undefined));
    this.latest.set(node, step);
    return step;
  }
}
