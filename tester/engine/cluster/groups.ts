/**
 * Lets a scenario require progress of one replica group at a time, in a run whose servers form several groups, as in a
 * sharded store.
 */
import type { Group, NodeId } from "../trace/event";
import type { Clerk } from "./clerk";
import { operationWithinMs } from "./clients";
import type { ClusterEngine } from "./cluster";
import { Demands } from "./demands";

/** The requirements that can be placed on one group. They have the same meaning as for a whole cluster. */
export type GroupDemands = Pick<Demands, "leader" | "applied" | "smallState" | "smallSnapshot">;

/** The options of `groups.answer`. */
export interface AnswerOptions {
  /** The groups that the operations may need. Each must have a healthy majority that the clerks can reach. */
  by: readonly string[];
  /** For a multi-step operation, returns the number of completed steps. Each step restarts the time limit. */
  steps?: () => number;
}

/** The replica groups of a run. A scenario that doesn't set `groups` has none. */
export class Groups {
  constructor(private readonly cluster: ClusterEngine) {}

  /** All groups, in the order of their servers. */
  get all(): readonly Group[] {
    return this.cluster.groups ?? [];
  }

  /** Returns the servers of these groups. */
  serversOf(...names: readonly string[]): NodeId[] {
    return names.flatMap((name) => this.groupNamed(name).servers);
  }

  /** Returns the requirements that apply to one group. */
  demands(name: string): GroupDemands {
    return this.demandsOf(name);
  }

  /**
   * Records what each group owns from now on, such as its shards. Diagrams show `owns`, and failure messages show
   * `text`.
   */
  assign(text: string, owns: Readonly<Record<string, readonly string[]>>): void {
    this.cluster.step(text, owns);
  }

  /**
   * Requires these clerks' operations to complete in time, unless the clerks crash. The limit is twice that of the
   * slowest group, because a clerk may try the wrong group before the right one.
   */
  async answer(clerks: readonly Clerk[], { by, steps = () => 0 }: AnswerOptions): Promise<void> {
    const waiting = (): Clerk[] => clerks.filter(({ id, open }) => open !== undefined && this.cluster.isUp(id));
    while (waiting().length > 0) {
      const limitMs = 2 * Math.max(...by.map((name) => this.computeOperationLimitMs(name, clerks)));
      const before = steps();
      const hasProgressed = (): boolean => steps() !== before || waiting().length === 0;
      const sinceMs = this.cluster.nowMs;
      const isInTime = await this.cluster.until(hasProgressed, this.cluster.deadlineMs(limitMs));
      this.cluster.noteWait("a client makes progress", sinceMs, limitMs);
      if (isInTime) continue;
      const late = waiting();
      const expected = `an answer to ${late.map((clerk) => clerk.describeLastOperation(this.cluster)).join(", ")} within ${limitMs} ms`;
      this.cluster.unmet(
        "operation",
        [...late.map(({ id }) => id), ...this.serversOf(...by)],
        expected,
        this.describeLeaders(by),
        { withinMs: limitMs },
      );
      // The run is over. Never resolve, so that the scenario doesn't continue.
      return new Promise(() => undefined);
    }
  }

  private computeOperationLimitMs(name: string, clerks: readonly Clerk[]): number {
    const { links } = this.cluster.network;
    // The group's healthy majority.
    const members = this.demandsOf(name).owing();
    if (!clerks.every(({ id }) => members.every((server) => links.isOpen(id, server) && links.isOpen(server, id))))
      throw new Error(`this scenario demands an answer for a clerk that can't reach the majority of ${name}`);
    return operationWithinMs(this.cluster, this.groupNamed(name).servers, members);
  }

  private describeLeaders(names: readonly string[]): string {
    const { cluster } = this;
    const replicated = names.map((name) => this.groupNamed(name)).filter(({ isPlain }) => isPlain === undefined);
    const descriptions = replicated.map(({ name, servers }) => {
      const leader = cluster.claimant(cluster.healthy(servers));
      return leader === undefined ? `${name} has no leader` : `${cluster.name(leader)} leads ${name}`;
    });
    return ["none", ...descriptions].join("; ");
  }

  private demandsOf(name: string): Demands {
    return new DemandsOnGroup(this.cluster, this.groupNamed(name));
  }

  private groupNamed(name: string): Group {
    const group = this.all.find((each) => each.name === name);
    if (group === undefined) throw new Error(`this scenario has no group named ${name}`);
    return group;
  }
}

class DemandsOnGroup extends Demands {
  constructor(
    cluster: ClusterEngine,
    private readonly group: Group,
  ) {
    super(cluster);
  }

  protected override get servers(): readonly NodeId[] {
    return this.group.servers;
  }
}
