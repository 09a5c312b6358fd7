/**
 * The context in which every story, walk and situation plays: one set of replicas, and the actions that they share,
 * among them every way to end a fault.
 */
import type { ClusterEngine } from "../../engine/cluster/cluster";
import type { Hold } from "../../engine/cluster/verbs";
import { giveHeadStart } from "../../engine/faults/steering";
import type { Message, Selector } from "../../engine/net/message";
import type { Stream } from "../../engine/sim/random";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import type { Voters } from "../../engine/trace/voters";
import { ClerkWorkload } from "./clerk-workload";
import { EVENLY } from "./odds";
import type { RequirementName, ScopedFault, TestTraits } from "../../course/traits";
import { ELECTION_MS, HEARTBEAT_MS, ROUND_TRIP_MS, OPERATION_MS } from "./times";
import { StallInjector } from "../audits/stories/stalls/stall-injector";
import { CommandWorkload, type Workload } from "./workload";
import { Operations } from "./operations";

/** The run that a story takes over. */
export interface PastRun {
  /** The run's trace, which keeps growing. */
  events: readonly TraceEvent[];
  /** Returns every request that has been sent to a server. */
  requests: () => readonly Message[];
  /** The prefix of the story's commands, which no earlier command of the run has. */
  label: string;
}

/** How long a story waits for an election. A timeout doesn't fail the run. */
const ELECTED_WITHIN_MS = 3 * ELECTION_MS;

export class ScriptContext {
  readonly rng: Stream;
  readonly voters: Voters;
  readonly workload: Workload;
  /** It does nothing, except in an audit with stalls. */
  readonly stallInjector: StallInjector;
  private readonly holds = new Set<Hold>();

  /** @param servers all servers of the cluster, or those of one group */
  constructor(
    readonly cluster: ClusterEngine,
    readonly servers: readonly NodeId[],
    readonly traits: TestTraits,
    readonly past: PastRun,
  ) {
    this.rng = cluster.rng;
    this.voters = cluster.votersOf(servers);
    this.stallInjector = new StallInjector(cluster);
    this.workload = cluster.hasService
      ? new ClerkWorkload(cluster, servers, traits, past.events, past.label)
      : new CommandWorkload(cluster, traits.writes, past.label);
  }

  get majority(): number {
    return this.voters.committed.size;
  }

  except(...servers: readonly NodeId[]): NodeId[] {
    return this.servers.filter((id) => !servers.includes(id));
  }

  /**
   * Returns a bare majority that starts with the `preferred` servers in order, and includes `avoided` only if
   * necessary. It is a majority in each of the configurations.
   */
  majorityWith(preferred: readonly NodeId[], avoided?: NodeId, configurations = this.voters.possible): NodeId[] {
    const all = new Set([...preferred, ...this.rng.shuffle(this.servers)]);
    return configurations.firstOf([...all].sort((a, b) => Number(a === avoided) - Number(b === avoided)));
  }

  /** Returns the server with the highest term that claims to be leader, even if it is paused. */
  latestLeader(among = this.servers): NodeId | undefined {
    const leaders = among.map((id) => this.cluster.server(id)).filter(({ isLeader }) => isLeader);
    return leaders.sort((a, b) => b.term - a.term).at(0)?.id;
  }

  /** Partitions the network into these sides, and isolates every other server. */
  split(...sides: readonly (readonly NodeId[])[]): void {
    this.cluster.beginRandomFault();
    this.cluster.heal();
    this.cluster.partition(...sides, ...this.except(...sides.flat()).map((id) => [id]));
  }

  /** Cuts off and pauses all other servers, so that they start no election. */
  keepOnly(members: readonly NodeId[]): void {
    const others = this.except(...members);
    this.cluster.heal();
    if (others.length > 0) this.cluster.disconnect(...others);
    for (const id of others) this.cluster.pause(id);
  }

  /** Holds messages until the next {@link release}. */
  hold(selector: Selector): Hold {
    const hold = this.cluster.hold(selector);
    this.holds.add(hold);
    return hold;
  }

  /** Delivers the messages of each {@link hold} in order, in reverse order, or as a random subset. */
  release(): void {
    const { cluster, rng } = this;
    for (const hold of this.holds)
      cluster.release(hold, (all) => rng.pick([all, all, [...all].reverse(), all.filter(() => rng.chance(EVENLY))]));
    this.holds.clear();
  }

  /**
   * Restores all links, and resumes or restarts all servers. An unreplicated server stays down, since it has saved
   * nothing.
   */
  async endFaults(): Promise<void> {
    const { cluster } = this;
    cluster.heal();
    for (const id of cluster.servers) cluster.resume(id);
    await this.wake(cluster.groups?.flatMap(({ isPlain, servers }) => (isPlain ? [] : servers)) ?? cluster.servers);
  }

  /**
   * Resumes these servers. A follower of `leader` resumes once that has sent it something, because its overdue timer
   * would start an election, which might free a server that is stuck.
   */
  async resumeAround(leader: NodeId | undefined, servers: readonly NodeId[]): Promise<void> {
    const { cluster } = this;
    if (leader === undefined) return servers.forEach((id) => cluster.resume(id));
    cluster.resume(leader);
    const paused = servers.filter((id) => cluster.server(id).paused);
    await Promise.all(paused.map((id) => this.resumeAfterMessageFrom(id, leader)));
  }

  /** A server that was paused may have missed the snapshot that was due. */
  async giveMissedSnapshots(servers: readonly NodeId[]): Promise<void> {
    const { cluster, past, traits } = this;
    for (const id of traits.snapshotEvery === undefined ? [] : servers) {
      const { applied } = cluster.server(id);
      const due = applied - (applied % traits.snapshotEvery!);
      const last = past.events.findLast(
        (event) => (event.kind === "snapshot" || event.kind === "boot") && event.server === id,
      );
      if (last?.kind !== "snapshot" || last.index < due) await cluster.snapshot(id, due);
    }
  }

  /** Lets the calls that faults have left hanging fail now, which spares a wait of seconds. */
  failHangingCalls(): void {
    this.cluster.simulatedHost.calls.failUnanswered(this.servers);
  }

  /** Whether the lab part and the scope require this. */
  requires(name: RequirementName): boolean {
    return this.traits.requires.includes(name);
  }

  allows(fault: ScopedFault): boolean {
    return this.traits.scope.faults.includes(fault);
  }

  /** Resumes or restarts these servers. */
  async wake(servers: readonly NodeId[]): Promise<void> {
    const { cluster } = this;
    for (const id of servers) cluster.resume(id);
    const down = servers.filter((id) => !cluster.server(id).isUp);
    if (down.length > 0) await cluster.restart(...down);
  }

  /**
   * Waits until one of the members is leader and none has a higher term. Returns that leader, or any member on timeout.
   */
  async waitForLeader(members: readonly NodeId[] = this.servers): Promise<NodeId> {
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
    const states = members.map((id) => this.cluster.server(id));
    const before = Math.max(...states.map(({ term }) => term));
    this.split(members);
    await this.triggerElection(members);
    // Where servers keep their own terms, `waitForLeader` alone would accept a deposed leader.
    if (this.cluster.differences.ownTerms !== undefined)
      await this.cluster.waitUpTo(ELECTION_MS, () => states.some(({ isLeader, term }) => isLeader && term > before));
    return this.waitForLeader(members);
  }

  /** Like {@link elect}, but the other servers are paused. */
  electAmong(members: readonly NodeId[]): Promise<NodeId> {
    for (const id of this.except(...members)) this.cluster.pause(id);
    return this.elect(members);
  }

  /**
   * Like {@link elect}, but retries until the first server wins. It can lose if its log is behind or if leadership
   * rotates.
   */
  async electFirst(members: readonly NodeId[]): Promise<NodeId> {
    const [preferred] = members;
    let leader = await this.elect(members);
    for (let tries = 1; leader !== preferred && tries < this.servers.length; tries++) {
      await this.cluster.sleep(2 * ROUND_TRIP_MS);
      leader = await this.elect(this.majorityWith([preferred], leader));
    }
    return leader;
  }

  /**
   * Pauses the other servers until the first one requests votes. If it is an old leader, it gets time to step down
   * first.
   */
  async triggerElection([candidate, ...voters]: readonly NodeId[]): Promise<void> {
    const server = this.cluster.server(candidate);
    if (server.isLeader) await this.cluster.untilOver(() => !server.isLeader, HEARTBEAT_MS);
    await giveHeadStart(this.cluster, candidate, voters);
  }

  /**
   * Resumes a paused server once the leader has sent it a message, so that the message arrives before its timers fire.
   */
  async resumeAfterMessageFrom(id: NodeId, leader: NodeId): Promise<void> {
    const { cluster } = this;
    const sent = cluster.capture({ from: leader, to: id });
    await cluster.waitUpTo(2 * HEARTBEAT_MS, () => sent.seen.length > 0);
    sent.close();
    await cluster.sleep(ROUND_TRIP_MS / 2);
    cluster.resume(id);
  }

  /** Briefly connects a leader to only this server. The server's replies may be lost. */
  async connectBriefly(id: NodeId, leader: NodeId): Promise<void> {
    const { cluster, rng } = this;
    this.split([id, leader]);
    if (rng.chance(EVENLY)) cluster.cut(id, leader);
    await this.resumeAfterMessageFrom(id, leader);
    await cluster.sleep(rng.pick([1, ROUND_TRIP_MS, 3 * ROUND_TRIP_MS]));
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

  /** Waits until these servers have applied what the leader has applied so far. */
  untilCaughtUp(servers: readonly NodeId[], leader: NodeId, withinMs: number): Promise<void> {
    const { applied } = this.cluster.server(leader);
    return this.cluster.waitUpTo(withinMs, () => servers.every((id) => this.cluster.server(id).applied >= applied));
  }

  /** Waits until no client that is up has a pending operation. */
  untilIdle(withinMs = 2 * OPERATION_MS): Promise<void> {
    const operations = new Operations(this.past.events);
    const open = (): { server: NodeId }[] => [...operations.open("clerks"), ...operations.open("other clients")];
    return this.cluster.waitUpTo(withinMs, () => !open().some(({ server }) => this.cluster.isUp(server)));
  }
}
