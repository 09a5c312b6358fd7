/**
 * Lets a scenario require progress of one replica group at a time, in a run whose servers form several groups, as in a
 * sharded store.
 */
import type { Group, NodeId } from "../trace/event";
import type { Clerk } from "./clerk";
import { assertReach, awaitAnswers } from "./clients";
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
  answer(clerks: readonly Clerk[], { by, steps }: AnswerOptions): Promise<void> {
    const { cluster } = this;
    const findWaiting = (): Clerk[] => clerks.filter(({ id, open }) => open !== undefined && cluster.isUp(id));
    if (findWaiting().length === 0) return Promise.resolve();
    const groups = by.map((name) => ({ servers: this.serversOf(name), members: this.demandsOf(name).owing() }));
    for (const group of groups) assertReach(cluster, clerks, group);
    return awaitAnswers(cluster, groups, findWaiting, steps);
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
