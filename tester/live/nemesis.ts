/**
 * The nemesis, as in Jepsen: it injects random faults into a live cluster of real processes. It kills and pauses
 * servers, and cuts links.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { Selector } from "../engine/net/message";
import { percent, type Stream } from "../engine/sim/random";
import type { NodeId } from "../engine/trace/event";
import type { LiveCluster } from "./live-cluster";
import { loopback, NETWORKS } from "./networks";
import type { ServerView } from "./cluster-status";

/** The length of each phase of faults, and of the calm phase that follows it. */
const FAULT_PHASE_MS = 4_000;
const CALM_MS = 1_500;
/** How long a late restart is delayed. It gives the other servers time to elect a leader and commit an entry. */
const LATE_MS = 2_000;
/**
 * How long followers get to catch up with the leader (QUIET_MS), and to read the leader's last messages (DRAINED_MS).
 */
const QUIET_MS = 400;
const DRAINED_MS = 50;
/** A wait that is longer than any election timeout that the READMEs recommend. */
const OVERDUE_MS = 800;
/** How long a fault waits, at most, for the cluster to reach the state that the fault needs. */
const TIMEOUT_MS = 1_000;
/** How long a leader's requests are held and collected. It must be shorter than an election timeout. */
const GATHERED_MS = 100;
const KILL_VOTER_PPM = 700_000;
/** The time allowed for a reply to arrive and be handled. */
const ANSWERED_MS = 60;
/** The time allowed for a server without saved state to recover from its peers. */
const RECOVERY_MS = 10_000;

/** The faults that a correct program for a lab part must tolerate. */
export interface ToleratedFaults {
  /** Servers may crash, and keep their saved state when they do. */
  crashes: boolean;
  /** A restarted server recovers its state from its peers, so only one server may crash at a time. */
  forgets: boolean;
}

async function waitUntil(condition: () => boolean, timeoutMs = TIMEOUT_MS): Promise<void> {
  for (const endMs = performance.now() + timeoutMs; !condition() && performance.now() < endMs;) await sleep(2);
}

export class Nemesis {
  kills = 0;
  /** True while the clients should send no operations. */
  wantsQuiet = false;
  private isOver = false;

  constructor(
    private readonly cluster: LiveCluster,
    private readonly rng: Stream,
    private readonly tolerated: ToleratedFaults,
  ) {}

  /** Injects faults until {@link stop} is called, and leaves the cluster healthy. */
  async run(): Promise<void> {
    while (!this.isOver) {
      const untilMs = performance.now() + FAULT_PHASE_MS;
      while (!this.isOver && performance.now() < untilMs) {
        await this.rng.pick(this.faults)();
        await sleep(this.rng.int(0, 300));
      }
      await this.healEverything();
      await sleep(CALM_MS);
    }
  }

  stop(): void {
    this.isOver = true;
  }

  private async healEverything(): Promise<void> {
    const { cluster } = this;
    for (const { id } of cluster.servers) cluster.resume(id);
    cluster.heal();
    cluster.become(loopback);
    await Promise.all(cluster.servers.map(({ id }) => cluster.restart(id)));
  }

  /** The faults to choose from. The most effective ones appear several times. */
  private get faults(): readonly (() => Promise<void> | void)[] {
    const { crashes, forgets } = this.tolerated;
    const network = [() => this.pause(), () => this.partition(), () => this.cut(), () => this.changeNetwork()];
    if (!crashes) return network;
    if (forgets) return [...network, () => this.killAndWait()];
    const strong = [() => this.killMajority(), () => this.raceTwoCandidates()];
    const kills = [() => this.kill(), () => this.killAsItAnswers(), () => this.blackout(), () => this.isolateAndKill()];
    return [...network, ...kills, ...strong, ...strong, ...strong, ...strong];
  }

  private victim(): NodeId {
    const { leader, servers } = this.cluster;
    return leader !== undefined && this.rng.chance(percent(50)) ? leader.id : this.rng.pick(servers).id;
  }

  /** Returns the other servers in random order. */
  private othersThan(server: NodeId): NodeId[] {
    return this.rng.shuffle([...this.cluster.servers.keys()].filter((id) => id !== server));
  }

  private async kill(id = this.victim(), downMs = this.rng.int(0, 600)): Promise<void> {
    this.kills++;
    await this.cluster.kill(id);
    await sleep(downMs);
    await this.cluster.restart(id);
  }

  /** Makes a server kill itself right after it replies, to catch a reply that is sent before the state is saved. */
  private async killAsItAnswers(): Promise<void> {
    const id = this.victim();
    if (!this.cluster.servers[id].isUp) return;
    this.cluster.killOnAnswer(id, "answer and save");
    await sleep(this.rng.int(100, 500));
    await this.kill(id);
  }

  /** Kills all servers at once. The leader restarts last, so the others must rely on their own saved state. */
  private async blackout(): Promise<void> {
    const { leader, servers } = this.cluster;
    await Promise.all(servers.map(({ id }) => this.kill(id, id === leader?.id ? LATE_MS : 0)));
  }

  /**
   * Lets the leader commit an entry with a bare majority, and kills that majority before its followers learn of the
   * commit. Then either the leader or those followers restart first, and join the servers that lack the entry. The
   * entry survives only if the restarted servers had saved it.
   */
  private async killMajority(): Promise<void> {
    const { cluster, rng } = this;
    const { leader } = cluster;
    if (leader === undefined) return;
    const others = this.othersThan(leader.id);
    const witnesses = others.splice(0, cluster.majority - 1);
    cluster.partition([leader.id, ...witnesses], others);
    await sleep(rng.int(200, 500));
    await this.commitWithoutTellingFollowers(leader, witnesses);
    const [leaderMs, witnessMs] = rng.shuffle([0, LATE_MS]);
    const restarts = [this.kill(leader.id, leaderMs), ...witnesses.map((id) => this.kill(id, witnessMs))];
    cluster.heal();
    await Promise.all(restarts);
  }

  /**
   * Delivers one batch of the leader's requests and drops all later ones, so the followers never learn of the commit.
   */
  private async commitWithoutTellingFollowers(leader: ServerView, witnesses: readonly NodeId[]): Promise<void> {
    const { clock, calls } = this.cluster;
    const toWitnesses: Selector = { from: leader.id, to: witnesses, part: "request" };
    const first = calls.network.hold(toWitnesses);
    await sleep(GATHERED_MS);
    const sinceUs = clock.nowUs;
    const later = calls.network.hold({ ...toWitnesses, where: ({ sentAtUs }) => sentAtUs > sinceUs });
    // Half of the time, kill the followers right after they reply.
    if (this.rng.chance(percent(50))) for (const id of witnesses) this.cluster.killOnAnswer(id, "answer");
    const { applied } = leader;
    calls.network.release(first);
    await waitUntil(() => leader.applied > applied);
    await sleep(ANSWERED_MS);
    // The callback selects the held messages to deliver, so this drops them all.
    calls.network.release(later, () => []);
  }

  /**
   * Makes two candidates compete for one vote. All servers are paused until their election timers are overdue, so the
   * followers start elections in the same term. Their requests to the old leader (the voter) are held, and then
   * delivered one at a time. The voter may be killed after its first vote, and must still remember that vote when the
   * second request arrives.
   */
  private async raceTwoCandidates(): Promise<void> {
    const { cluster, rng } = this;
    const voter = cluster.leader?.id;
    if (voter === undefined) return;
    const ids = cluster.servers.map(({ id }) => id);
    // Wait until all logs are equal and no heartbeat is in flight.
    this.wantsQuiet = true;
    await sleep(QUIET_MS);
    cluster.pause(voter);
    await sleep(DRAINED_MS);
    // Split the other servers into two halves. Each half can reach the voter, but not the other half.
    const others = this.othersThan(voter);
    const half = others.splice(0, others.length / 2);
    for (const [a, b] of half.flatMap((one) => others.map((other) => [one, other]))) {
      cluster.cut(a, b);
      cluster.cut(b, a);
    }
    for (const id of ids) cluster.pause(id);
    const killsVoter = rng.chance(KILL_VOTER_PPM);
    if (killsVoter) cluster.killOnAnswer(voter, "answer");
    await sleep(OVERDUE_MS);
    const { network } = cluster.calls;
    // Hold the voter's heartbeats, so that it learns of the new term from a candidate's request and not from a reply.
    const heartbeats = network.hold({ from: voter, part: "request" });
    const holds = [half, others].map((from) => network.hold({ from, to: voter, part: "request" }));
    for (const id of ids) cluster.resume(id);
    await waitUntil(() => holds.every(({ caught }) => caught.length > 0));
    for (const hold of holds) {
      network.release(hold, (caught) => caught.slice(0, 1));
      await sleep(ANSWERED_MS);
      if (killsVoter && hold === holds[0]) await this.kill(voter, 0);
    }
    network.release(heartbeats, () => []);
    cluster.heal();
    this.wantsQuiet = false;
  }

  /**
   * Isolates a server so that it starts several elections, and then kills it. It must remember the term that it
   * reached.
   */
  private async isolateAndKill(): Promise<void> {
    const id = this.victim();
    this.cluster.disconnect(id);
    await sleep(this.rng.int(OVERDUE_MS, LATE_MS));
    await this.kill(id, 0);
    this.cluster.heal();
  }

  /**
   * Kills one server of a healthy cluster, and waits until it has recovered what it had applied. This is the only crash
   * that a protocol without saved state must tolerate.
   */
  private async killAndWait(): Promise<void> {
    await this.healEverything();
    const id = this.victim();
    const { applied } = this.cluster.servers[id];
    await this.kill(id);
    await waitUntil(() => this.cluster.servers[id].applied >= applied, RECOVERY_MS);
  }

  private async pause(): Promise<void> {
    const id = this.victim();
    this.cluster.pause(id);
    await sleep(this.rng.int(50, 1_500));
    this.cluster.resume(id);
  }

  private async partition(): Promise<void> {
    const { cluster, rng } = this;
    const victim = this.victim();
    const others = this.othersThan(victim);
    cluster.partition([victim, ...others.slice(cluster.majority)], others.slice(0, cluster.majority));
    await sleep(rng.int(100, 1_500));
    cluster.heal();
  }

  private cut(): void {
    const [from, to] = this.rng.sample(this.cluster.servers, 2);
    if (to !== undefined) this.cluster.cut(from.id, to.id);
  }

  private changeNetwork(): void {
    this.cluster.become(this.rng.pick(Object.values(NETWORKS)));
  }
}
