/** The context of a continuation: one set of replicas, and the steps that several continuations share. */
import type { Scenario } from "../../course/scenario";
import type { ClusterEngine } from "../../engine/cluster/cluster";
import { ELECTION_MS, HEARTBEAT_MS, ROUND_TRIP_MS } from "../../engine/faults/walk-moves";
import { campaign } from "../../engine/faults/walk-stage";
import type { Message } from "../../engine/net/message";
import type { Stream } from "../../engine/sim/random";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import { compacts, hasLog, survivesCrashes } from "./setting";
import { workloadOf, type Workload } from "./workload";

/** The run that is being continued. */
export interface Past {
  scenario: Scenario;
  /** The run's trace, which keeps growing. */
  events: readonly TraceEvent[];
  /** Returns every request that has been sent to a server. */
  requests: () => readonly Message[];
}

/** The largest `draw`, which is the seed of an audit's random choices. The smallest is 1. */
export const DRAW_MAX = 999;

/** How long a step waits for an election. A timeout doesn't fail the run. */
const ELECTED_WITHIN_MS = 3 * ELECTION_MS;

export class Stage {
  readonly dice: Stream;
  readonly majority: number;
  readonly workload: Workload;

  /** @param servers all servers of the cluster, or those of one group */
  constructor(
    readonly cluster: ClusterEngine,
    readonly servers: readonly NodeId[],
    readonly past: Past,
  ) {
    this.dice = cluster.dice;
    this.majority = cluster.majorityOf(servers).size;
    this.workload = workloadOf(cluster, servers, past);
  }

  /** Whether the scenario has crashed a server. If not, a continuation mustn't either, because the program may save nothing. */
  get mayCrash(): boolean {
    return this.past.events.some(({ kind }) => kind === "crash");
  }

  get survivesCrashes(): boolean {
    return survivesCrashes(this.past.scenario);
  }

  get hasLog(): boolean {
    return hasLog(this.past.scenario);
  }

  get compacts(): boolean {
    return compacts(this.past.scenario);
  }

  except(...servers: readonly NodeId[]): NodeId[] {
    return this.servers.filter((id) => !servers.includes(id));
  }

  /** Returns a bare majority that starts with the `wanted` servers in order, and includes `unwanted` only if necessary. */
  majorityWith(wanted: readonly NodeId[], unwanted?: NodeId): NodeId[] {
    const all = new Set([...wanted, ...this.dice.shuffle(this.servers)]);
    return [...all].sort((a, b) => Number(a === unwanted) - Number(b === unwanted)).slice(0, this.majority);
  }

  /** Sorts servers by applied index, lowest first. Ties are in random order. */
  laggardsFirst(servers: readonly NodeId[]): NodeId[] {
    return this.dice.shuffle(servers).sort((a, b) => this.cluster.server(a).applied - this.cluster.server(b).applied);
  }

  /** Partitions the network into these sides, and isolates every other server. */
  split(...sides: readonly (readonly NodeId[])[]): void {
    this.cluster.heal();
    this.cluster.partition(...sides, ...this.except(...sides.flat()).map((id) => [id]));
  }

  /** Restores all links, and resumes or restarts all servers. An unreplicated server stays down, since it has saved nothing. */
  async endFaults(): Promise<void> {
    const { cluster } = this;
    cluster.heal();
    for (const id of cluster.servers) cluster.resume(id);
    const replicas = cluster.groups?.flatMap(({ isPlain, servers }) => (isPlain ? [] : servers)) ?? cluster.servers;
    const down = replicas.filter((id) => !cluster.server(id).isUp);
    if (down.length > 0) await cluster.restart(...down);
  }

  /** Waits until one of the members is leader and none has a higher term. Returns that leader, or any member on timeout. */
  async leaderOf(members: readonly NodeId[] = this.servers): Promise<NodeId> {
    const { cluster } = this;
    const isCurrent = (id: NodeId | undefined): boolean =>
      id !== undefined &&
      (cluster.differences.ownTerms !== undefined ||
        members.every((other) => cluster.server(other).term <= cluster.server(id).term));
    await cluster.waitUpTo(ELECTED_WITHIN_MS, () => isCurrent(cluster.claimant(members)));
    return cluster.claimant(members) ?? members[0];
  }

  /** Connects only these servers, lets the first one start an election, and returns their leader. */
  async elect(members: readonly NodeId[]): Promise<NodeId> {
    this.split(members);
    await this.triggerElection(members);
    return this.leaderOf(members);
  }

  /** Like {@link elect}, but retries until the first server wins. It can lose if its log is behind or if leadership rotates. */
  async electFirst(members: readonly NodeId[]): Promise<NodeId> {
    const [wanted] = members;
    let leader = await this.elect(members);
    for (let tries = 1; leader !== wanted && tries < this.servers.length; tries++) {
      await this.cluster.sleep(2 * ROUND_TRIP_MS);
      leader = await this.elect(this.majorityWith([wanted], leader));
    }
    return leader;
  }

  /** Pauses the other servers until the first one requests votes. */
  triggerElection([candidate, ...voters]: readonly NodeId[]): Promise<void> {
    return campaign(this.cluster, candidate, voters);
  }

  /** Resumes a paused server once the leader has sent it a message, so that the message arrives before its timers fire. */
  async wakeBy(id: NodeId, leader: NodeId): Promise<void> {
    const { cluster } = this;
    const sent = cluster.capture({ from: leader, to: id });
    await cluster.waitUpTo(2 * HEARTBEAT_MS, () => sent.seen.length > 0);
    sent.close();
    await cluster.sleep(ROUND_TRIP_MS / 2);
    cluster.resume(id);
  }

  /** Briefly connects a leader to only this server. The server's replies may be lost. */
  async hear(id: NodeId, leader: NodeId): Promise<void> {
    const { cluster, dice } = this;
    this.split([id, leader]);
    if (dice.chance(400_000)) cluster.cut(id, leader);
    await this.wakeBy(id, leader);
    await cluster.sleep(dice.pick([1, ROUND_TRIP_MS, 3 * ROUND_TRIP_MS]));
  }

  /** Gives a leader `count` commands, and some time to commit them. */
  async commit(leader: NodeId, count: number): Promise<void> {
    if (count === 0) return;
    const server = this.cluster.server(leader);
    const { applied } = server;
    if (!(await this.workload.offer(leader, count))) return;
    await this.cluster.waitUpTo(2 * HEARTBEAT_MS, () => server.applied > applied);
    await this.cluster.sleep(ROUND_TRIP_MS);
  }
}
