import { nameOf, type EventOf, type Group, type NodeId, type TraceEvent } from "./event";

/** Returns the groups of a run, or an empty list if all of its servers form one cluster of replicas. */
export function groupsIn({ facts }: Pick<EventOf<"run">, "facts">): readonly Group[] {
  return facts.groups ?? [];
}

/**
 * Presents one group as a separate cluster: its servers are numbered from 0, and every other node appears as a clerk.
 * This way, a protocol's laws and diagnosis don't need to know about groups. They name a node with `nameIn`, which
 * gives its name in the whole run.
 */
export class GroupView {
  /** The first event of the group's own trace. */
  readonly run: EventOf<"run">;
  /** Maps a node's number in this view to its number in the run. */
  private readonly nodes: NodeId[];
  private readonly numbers: Map<NodeId, NodeId>;

  constructor(
    whole: EventOf<"run">,
    readonly group: Group,
  ) {
    this.run = {
      ...whole,
      servers: group.servers.length,
      facts: { ...whole.facts, groups: undefined },
      // A message of the submission may name a node that doesn't exist.
      names: (number) => nameOf(this.nodes[number] ?? number, whole.servers),
    };
    this.nodes = [...group.servers];
    this.numbers = new Map(group.servers.map((id, number) => [id, number]));
  }

  /** Returns a copy of the event with this view's node numbers. */
  local(event: TraceEvent): TraceEvent {
    const own = { ...event };
    if ("server" in own) own.server = this.numberOf(own.server);
    if ("to" in own) own.to = this.numberOf(own.to);
    if ("from" in own) own.from = this.numberOf(own.from);
    if (own.kind === "unmet") own.servers = own.servers.map((id) => this.numberOf(id));
    return own;
  }

  /** Converts a node's number in the run to its number in this view. `nodeOf` is the inverse. */
  numberOf(node: NodeId): NodeId {
    if (!this.numbers.has(node)) this.numbers.set(node, this.nodes.push(node) - 1);
    return this.numbers.get(node)!;
  }

  nodeOf(number: NodeId): NodeId {
    return this.nodes[number];
  }

  /**
   * Returns the group's own trace: the events of its servers, the RPCs that they received, and the tester's actions.
   * `places` holds each event's number in the full run.
   */
  extractTrace(events: readonly TraceEvent[]): { events: TraceEvent[]; places: number[] } {
    const own = events.slice(1).filter((event) => this.concerns(event));
    return {
      events: [this.run, ...own.map((event, i) => ({ ...this.local(event), n: i + 1 }))],
      places: [0, ...own.map(({ n }) => n)],
    };
  }

  private concerns(event: TraceEvent): boolean {
    const { server, to, from } = event as Partial<Record<"server" | "to" | "from", NodeId>>;
    const nodes = [server, to, from].filter((node) => node !== undefined);
    return nodes.length === 0 || nodes.some((node) => this.group.servers.includes(node));
  }
}
