import {
  afterSave,
  ARRIVAL_MS,
  betweenSaves,
  firstOf,
  isUnsolicited,
  SAVED_MS,
  untilRequestFrom,
  type Cluster,
  type Hold,
  type Message,
  type NodeId,
} from "raftlab/kit";
import { highestTerm } from "./candidates";
import { untilSeen } from "./cluster-steps";
import { latestOfEachLink } from "./messages";

/** Time for a candidate to raise its term: a few elections. */
const STANDS_WITHIN_MS = 3_000;

/**
 * Sets up three servers so that one of them could vote twice in a term (Raft §5.2). Two candidates in the same term are
 * paused, their vote requests are held, and the voter has just restarted. The duel itself checks nothing; the laws do.
 */
export class Duel {
  /** The candidate that is meant to win. `second` must lose. */
  readonly first: NodeId;
  readonly second: NodeId;
  /** The held requests of each candidate. */
  private readonly holds: Map<NodeId, Hold>;
  /** All requests from the candidates, including those sent before they raised their term. */
  private readonly asked: readonly Message[];
  private readonly stoodAtUs = new Map<NodeId, number>();
  /** The candidates that have asked for votes, in the order in which they asked. */
  private readonly standing: NodeId[] = [];
  /**
   * Some programs send their replies as requests. From this time on, such replies from the candidates are no longer
   * held.
   */
  private answersFromUs = Infinity;

  private constructor(
    private readonly cluster: Cluster,
    readonly voter: NodeId,
    private readonly termBefore: number,
    loser?: NodeId,
  ) {
    const candidates = cluster.rng.shuffle(cluster.except(voter));
    if (candidates[0] === loser) candidates.reverse();
    [this.first, this.second] = candidates as [NodeId, NodeId];
    // Don't hold messages that a candidate sent before it raised its term.
    const where = ({ from, sentAtUs, isAnswer }: Message): boolean =>
      sentAtUs >= this.standsSinceUs(from) && !(isAnswer && sentAtUs >= this.answersFromUs);
    this.holds = new Map(candidates.map((from) => [from, cluster.hold({ from, part: "request", where })]));
    this.asked = cluster.capture({ from: candidates, where: isUnsolicited }).seen;
  }

  /**
   * Returns the time at which a candidate raised its term, or Infinity if it hasn't. The time is recorded on the first
   * call after that, and is exact because {@link oneStands} calls this after every event.
   */
  private standsSinceUs(id: NodeId): number {
    const { cluster, stoodAtUs } = this;
    if (!stoodAtUs.has(id) && cluster.server(id).term > this.termBefore) stoodAtUs.set(id, cluster.nowUs);
    return stoodAtUs.get(id) ?? Infinity;
  }

  /** Whether a candidate sent requests before it raised its term. */
  private get hasPreVotes(): boolean {
    return this.asked.some(({ from, sentAtUs }) => this.standing.includes(from) && sentAtUs < this.standsSinceUs(from));
  }

  /** Waits until one more candidate has asked for votes, and pauses it. Returns false if none asks in time. */
  private async oneStands(): Promise<boolean> {
    const { cluster, first, second, standing } = this;
    // Also wait for a request, because a program that saves in the background sends it a little after raising its term.
    const hasAsked = (id: NodeId): boolean =>
      this.standsSinceUs(id) < Infinity && this.holds.get(id)!.caught.length > 0;
    const next = (): NodeId | undefined => [first, second].find((id) => hasAsked(id) && !standing.includes(id));
    if (
      !(await cluster.reach("one of the two candidates asks for votes", () => next() !== undefined, STANDS_WITHIN_MS))
    )
      return false;
    const candidate = next()!;
    standing.push(candidate);
    cluster.pause(candidate);
    return true;
  }

  /**
   * Starts a duel. The voter crashes, and the other two become candidates whose requests are held. Each is paused once
   * it has raised its term. With pre-votes (Ongaro's thesis §9.6), the first candidate gets its pre-vote from the
   * second. The second gets its pre-vote from the voter, which restarts just for that.
   *
   * @param loser the second candidate; a random one by default
   */
  static async begin(cluster: Cluster, voter: NodeId, loser?: NodeId): Promise<Duel> {
    const before = highestTerm(cluster);
    cluster.crash(voter);
    // A leader must restart before it can be a candidate.
    for (const id of cluster.servers) if (cluster.server(id).isLeader) cluster.crash(id);
    await cluster.restart(...cluster.except(voter));
    const duel = new Duel(cluster, voter, before, loser);
    await duel.oneStands();
    if (duel.hasPreVotes || !(await duel.oneStands())) {
      const unheard = cluster.hold({ from: voter, where: isUnsolicited });
      await cluster.restart(voter);
      await duel.oneStands();
      cluster.crash(voter);
      unheard.drop();
    }
    await cluster.sleep(ARRIVAL_MS);
    await cluster.restart(voter);
    await duel.untilReadyToVote(voter);
    return duel;
  }

  /**
   * Waits until the server is willing to vote. A program with pre-votes may reject all vote requests for one timeout
   * after it starts or hears from a leader (Ongaro's thesis §4.2.3). The wait can't spoil the duel, because a server
   * that uses pre-votes doesn't raise its term while it gets no replies.
   */
  private async untilReadyToVote(id: NodeId): Promise<void> {
    const { cluster } = this;
    if (!this.hasPreVotes) return;
    const unheard = cluster.hold({ from: id, where: isUnsolicited });
    await untilRequestFrom(cluster, id);
    await cluster.sleep(ARRIVAL_MS);
    unheard.drop();
  }

  /**
   * Starts a duel whose voter is the leader and doesn't crash. The voter learns of the new term from a candidate's
   * reply.
   *
   * @param then what the voter does once it has saved that term. A restart suits a program whose deposed leader would
   *   start an election at once.
   */
  static async beginWithLeader(cluster: Cluster, voter: NodeId, then: "stays up" | "restarts"): Promise<Duel> {
    const unheard = cluster.hold({ from: voter, part: "request" });
    const duel = new Duel(cluster, voter, cluster.server(voter).term);
    const isCalled = (id: NodeId): boolean => unheard.caught.some(({ to }) => to === id);
    await cluster.reach(
      "the leader's heartbeats are held",
      () => cluster.except(voter).every(isCalled),
      STANDS_WITHIN_MS,
    );
    // A leader that keeps running without replies may step down.
    cluster.pause(voter);
    await duel.bothStand();

    const last = duel.standing.at(-1) ?? duel.second;
    const answers = cluster.capture({ from: last, to: voter });
    duel.answersFromUs = cluster.nowUs;
    cluster.resume(last);
    cluster.release(unheard, (caught) => latestOfEachLink(caught).filter(({ to }) => to === last));
    await untilSeen(cluster, "a candidate replies to the old leader", answers, SAVED_MS);
    await cluster.sleep(ARRIVAL_MS);
    cluster.pause(last);
    if (then === "restarts") cluster.crashWithin(voter, firstOf(betweenSaves, afterSave));
    cluster.resume(voter);
    await cluster.sleep(SAVED_MS);
    cluster.callOffCrashes();
    await cluster.restart(voter);
    await duel.untilReadyToVote(voter);
    return duel;
  }

  /**
   * Makes both candidates raise their terms without the voter's help. Each is paused when its election timer expires.
   * If they ask for pre-votes, their requests then cross, so each grants the other's before it raises its own term.
   */
  private async bothStand(): Promise<void> {
    const { cluster, first, second } = this;
    const preVotes = cluster.hold({ from: [first, second], where: isUnsolicited });
    const hasAsked = (id: NodeId): boolean =>
      cluster.server(id).isRunning &&
      (this.standsSinceUs(id) < Infinity ? this.holds.get(id)! : preVotes).caught.some(
        ({ from, to }) => from === id && to !== this.voter,
      );
    const asking: NodeId[] = [];
    while (asking.length < 2) {
      if (
        !(await cluster.reach(
          "a follower's election timer expires",
          () => [first, second].some(hasAsked),
          STANDS_WITHIN_MS,
        ))
      )
        break;
      asking.push([first, second].find(hasAsked)!);
      cluster.pause(asking.at(-1)!);
    }
    await cluster.sleep(ARRIVAL_MS);
    cluster.release(preVotes, (caught) => caught.filter(({ to }) => to !== this.voter));
    await cluster.sleep(ARRIVAL_MS);
    this.standing.push(...asking.filter((id) => this.standsSinceUs(id) < Infinity));
    const waiting = asking.filter((id) => !this.standing.includes(id));
    for (const id of waiting) cluster.resume(id);
    for (let left = waiting.length; left > 0; left--) await this.oneStands();
  }

  /** Delivers a candidate's last request to `to`. The candidate is paused, so it doesn't see the reply yet. */
  async ask(candidate: NodeId, to: NodeId): Promise<void> {
    const { cluster } = this;
    const latest = (caught: Message[]): Message[] => latestOfEachLink(caught.filter((message) => message.to === to));
    const hold = this.holds.get(candidate);
    this.holds.delete(candidate);
    const answers = cluster.capture({ from: to, to: candidate });
    if (hold !== undefined) cluster.release(hold, latest);
    await cluster.reach(
      "the voter replies to a candidate, or crashes",
      () => answers.seen.length > 0 || !cluster.server(to).isUp,
      SAVED_MS,
    );
    await cluster.sleep(ARRIVAL_MS);
  }

  /**
   * Like `ask`, but a duplicate arrives with the request. The voter may reply to the duplicate before it has saved its
   * vote.
   */
  async askTwice(candidate: NodeId, to: NodeId): Promise<void> {
    const requests = this.holds.get(candidate)?.caught.filter((message) => message.to === to) ?? [];
    await Promise.all([
      this.ask(candidate, to),
      this.cluster.deliverAgain(latestOfEachLink(requests), { thenWaitMs: 1 }),
    ]);
  }

  /** Disconnects the first candidate, and lets it process the voter's reply. Returns whether it became leader. */
  async win(): Promise<boolean> {
    const { cluster, first } = this;
    cluster.disconnect(first);
    cluster.resume(first);
    return cluster.reach("the first candidate wins the election", () => cluster.server(first).isLeader, SAVED_MS);
  }

  /**
   * Lets the second candidate request the vote of a server that has already voted for the first. The second must not
   * win.
   */
  async tryAgain(server: NodeId): Promise<void> {
    await this.untilReadyToVote(server);
    await this.ask(this.second, server);
    this.cluster.resume(this.second);
    await this.cluster.sleep(ARRIVAL_MS);
  }

  /** Releases all messages, heals the network, and lets all servers run. */
  async end(): Promise<void> {
    const { cluster, holds, first, second } = this;
    cluster.callOffCrashes();
    for (const hold of holds.values()) cluster.release(hold);
    for (const id of [first, second]) cluster.resume(id);
    cluster.heal();
    await cluster.restart(...cluster.servers);
  }
}
