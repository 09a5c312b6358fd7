import {
  ARRIVAL_MS,
  isUnasked,
  SAVED_MS,
  untilItAsks,
  type Cluster,
  type Hold,
  type Message,
  type NodeId,
} from "raftlab/kit";
import { latestOfEachLink } from "./messages";

/** How long a candidate may take to raise its term, ms: a few elections. */
const STANDS_WITHIN_MS = 3_000;

/**
 * Steers three servers to where one might vote twice in a term (Raft §5.2). Two candidates of one term are paused,
 * their requests for votes are held, and the voter has just restarted. It demands nothing.
 */
export class Duel {
  /** The candidate that wins, and the other. */
  readonly first: NodeId;
  readonly second: NodeId;
  /** The held requests of each candidate. */
  private readonly holds: Map<NodeId, Hold>;
  /** All their requests, including those from before they raised their term. */
  private readonly asked: readonly Message[];
  private readonly stoodAtUs = new Map<NodeId, number>();
  /** Those that have asked for votes, in this order. */
  private readonly standing: NodeId[] = [];
  /** From this instant on, the candidates' answers pass. Some programs answer by requests. */
  private answersFromUs = Infinity;

  private constructor(
    private readonly cluster: Cluster,
    readonly voter: NodeId,
    private readonly termBefore: number,
    loser?: NodeId,
  ) {
    const candidates = cluster.dice.shuffle(cluster.except(voter));
    if (candidates[0] === loser) candidates.reverse();
    [this.first, this.second] = candidates as [NodeId, NodeId];
    // What was sent before may still arrive.
    const where = ({ from, sentAtUs, isAnswer }: Message): boolean =>
      sentAtUs >= this.standsSinceUs(from) && !(isAnswer && sentAtUs >= this.answersFromUs);
    this.holds = new Map(candidates.map((from) => [from, cluster.hold({ from, part: "request", where })]));
    this.asked = cluster.capture({ from: candidates, where: isUnasked }).seen;
  }

  /** When a candidate raised its term; infinite if it hasn't. {@link oneStands} looks after every event. */
  private standsSinceUs(id: NodeId): number {
    const { cluster, stoodAtUs } = this;
    if (!stoodAtUs.has(id) && cluster.server(id).term > this.termBefore) stoodAtUs.set(id, cluster.nowUs);
    return stoodAtUs.get(id) ?? Infinity;
  }

  /** Whether a candidate asked the others before it raised its term. */
  private get hasPreVotes(): boolean {
    return this.asked.some(({ from, sentAtUs }) => this.standing.includes(from) && sentAtUs < this.standsSinceUs(from));
  }

  /** Waits until one more candidate has asked for votes, and pauses it. Returns whether there was one. */
  private async oneStands(): Promise<boolean> {
    const { cluster, first, second, standing } = this;
    // A program that saves in the background asks a little later than it raises its term.
    const hasAsked = (id: NodeId): boolean =>
      this.standsSinceUs(id) < Infinity && this.holds.get(id)!.caught.length > 0;
    const next = (): NodeId | undefined => [first, second].find((id) => hasAsked(id) && !standing.includes(id));
    if (!(await cluster.reach("a candidate of the duel asks for votes", () => next() !== undefined, STANDS_WITHIN_MS)))
      return false;
    const candidate = next()!;
    standing.push(candidate);
    cluster.pause(candidate);
    return true;
  }

  /**
   * Begins a duel. The voter crashes, and the two others campaign unheard. Each is paused once it has raised its term.
   * With pre-votes (Ongaro's thesis §9.6), the first candidate gets its pre-vote from the other one, and the second
   * from the voter, which restarts just for that.
   * @param loser the candidate that comes second; a random one by default
   */
  static async begin(cluster: Cluster, voter: NodeId, loser?: NodeId): Promise<Duel> {
    const before = cluster.server(voter).term;
    cluster.crash(voter);
    const duel = new Duel(cluster, voter, before, loser);
    await duel.oneStands();
    if (duel.hasPreVotes || !(await duel.oneStands())) {
      const unheard = cluster.hold({ from: voter, where: isUnasked });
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
   * A program with pre-votes may refuse all votes for one timeout after it has started or heard a leader (Ongaro's thesis
   * §4.2.3). Waiting does no harm there: a server can't raise its term alone.
   */
  private async untilReadyToVote(id: NodeId): Promise<void> {
    const { cluster } = this;
    if (!this.hasPreVotes) return;
    const unheard = cluster.hold({ from: id, where: isUnasked });
    await untilItAsks(cluster, id);
    await cluster.sleep(ARRIVAL_MS);
    unheard.drop();
  }

  /**
   * Begins a duel whose voter is a leader and doesn't crash. It learns of the new term from a candidate's answer, and
   * has saved the term before anybody asks for its vote.
   */
  static async beginWithLeader(cluster: Cluster, voter: NodeId): Promise<Duel> {
    const unheard = cluster.hold({ from: voter, part: "request" });
    const duel = new Duel(cluster, voter, cluster.server(voter).term);
    await duel.oneStands();
    await duel.oneStands();
    const [, last] = duel.standing;
    if (last !== undefined) cluster.resume(last);
    duel.answersFromUs = cluster.nowUs;
    cluster.release(unheard, (caught) => latestOfEachLink(caught).filter(({ to }) => to === last));
    await cluster.sleep(ARRIVAL_MS);
    if (last !== undefined) cluster.pause(last);
    return duel;
  }

  /** Delivers a candidate's last request to `to`. The answer waits, because the candidate is paused. */
  async ask(candidate: NodeId, to: NodeId): Promise<void> {
    const { cluster } = this;
    const latest = (caught: Message[]): Message[] => latestOfEachLink(caught.filter((message) => message.to === to));
    const hold = this.holds.get(candidate);
    this.holds.delete(candidate);
    const answers = cluster.capture({ from: to, to: candidate });
    if (hold !== undefined) cluster.release(hold, latest);
    await cluster.reach(
      "the voter answers a candidate, or crashes",
      () => answers.seen.length > 0 || !cluster.server(to).isUp,
      SAVED_MS,
    );
    await cluster.sleep(ARRIVAL_MS);
  }

  /** The same, and a copy arrives with it: the vote may not be saved yet when the copy is answered. */
  async askTwice(candidate: NodeId, to: NodeId): Promise<void> {
    const requests = this.holds.get(candidate)?.caught.filter((message) => message.to === to) ?? [];
    await Promise.all([
      this.ask(candidate, to),
      this.cluster.deliverAgain(latestOfEachLink(requests), { thenWaitMs: 1 }),
    ]);
  }

  /** Cuts the first candidate off, and lets it read the voter's answer. Returns whether it leads now. */
  async win(): Promise<boolean> {
    const { cluster, first } = this;
    cluster.disconnect(first);
    cluster.resume(first);
    return cluster.reach("the first candidate wins the duel", () => cluster.server(first).isLeader, SAVED_MS);
  }

  /** The second candidate asks a server that has voted for the first: it must not win. */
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
