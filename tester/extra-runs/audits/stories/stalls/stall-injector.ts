/**
 * Decides which threads a story stalls. A stall delays one thread in a segment, the code between two consecutive
 * scheduling points, while the story changes the cluster around it. The story repeats in rounds, and each round prefers
 * the segments that no earlier one has stalled.
 *
 * The model is PCT (Burckhardt et al., 2010), as in Coyote and shuttle: most bugs need only one or two long
 * preemptions, and liveness is judged under a fair schedule. PCT preempts at random points, but most of what Raft does
 * is heartbeats. So the kit goes through places in the code, and causes a change in the cluster itself. It does so in a
 * story, because stalls within a test's script would need an exception in each demand.
 *
 * A run for each segment would cost too much, so a run has a dozen stalls or more. The story `stall-sweep` tries every
 * segment before a lock, because after a stall there, anything that the thread has read may be stale. The story
 * `stalls` chooses at random. Audits share no memory, because a token must replay alone.
 */
import type { ClusterEngine } from "../../../../engine/cluster/cluster";
import type { StallPolicy, Until } from "../../../../engine/cluster/stalls";
import type { CodeSegment } from "../../../../engine/runtime/mailbox";
import type { Stream } from "../../../../engine/sim/random";
import type { NodeId } from "../../../../engine/trace/event";

/**
 * The chance of a stall in an untried segment, by the segment's kind, in parts per million. None is certain, because a
 * stall hides its thread's later segments for a round.
 */
const UNTRIED_PPM: Record<CodeSegment["kind"], number> = { gap: 900_000, step: 550_000, wait: 100_000 };

/** The chance for a segment that has been tried, or that earlier lab parts cover. Some bugs need a second stall. */
const TRIED_PPM = 50_000;

/** The chance that a segment's next thread is stalled too, such as the one for another peer. */
const NEXT_THREAD_PPM = 800_000;

/**
 * A stall hides its thread's later segments, so an exhaustive audit needs a round for each one on the longest path
 * through a server.
 */
const ROUNDS_MAX = 24;

const DRAW_MAX = 1_000_000_000;

export class StallInjector {
  /**
   * The segments that this story has stalled or spares. Each name is the segment's key, followed by its release
   * conditions, by `leader` or `follower`, by nothing (`setInService`), or by `usual` if it is spared.
   */
  private readonly tried = new Set<string>();
  private hasTriedNewSegment = false;
  private storyCount = 0;
  /** Whether the rounds go through the segments systematically, instead of choosing at random. */
  isExhaustive = false;
  /**
   * The seed of the current stall policy's random choices. It is undefined outside an audit with stalls, and the
   * methods that set a policy then do nothing.
   */
  private draw: number | undefined;
  /** The server of the latest stall policy. */
  target: NodeId | undefined;

  constructor(private readonly cluster: ClusterEngine) {}

  /** Plays the rounds of the next story. An exhaustive audit lasts until a round finds no untried segment. */
  async playRounds(count: number | "exhaustive", play: () => Promise<void>): Promise<void> {
    const { rng, stalls } = this.cluster;
    const draw = rng.int(1, DRAW_MAX);
    const firstRound = 1 + this.storyCount++ * ROUNDS_MAX;
    this.isExhaustive = count === "exhaustive";
    this.tried.clear();
    for (let round = firstRound; round < firstRound + (count === "exhaustive" ? ROUNDS_MAX : count); round++) {
      // A token may list only some of the rounds.
      if (!stalls!.beginRound(round)) continue;
      // Each round has its own random choices, so leaving one out doesn't change those of the others.
      this.draw = rng.restart(round, draw).int(1, DRAW_MAX);
      this.hasTriedNewSegment = false;
      await play();
      // If the round found no new segment, an exhaustive audit is done, and a random one starts over. Neither applies
      // if the token lists the stalls.
      if (this.hasTriedNewSegment || stalls!.areListed) continue;
      if (this.isExhaustive) break;
      this.tried.clear();
    }
    this.draw = undefined;
    rng.restart(0, draw);
  }

  /**
   * Stalls some of the threads that run on this server from now on. Each waits for a random one of `untils`, the events
   * that release it, such as a new term.
   */
  set(server: NodeId, ...untils: Until[]): void {
    const chosen = new Set<number>();
    this.setPolicy([server], untils, (segment, { pass, rng }) => {
      const { key } = segment;
      // Another thread has already passed this segment. Stall this one only if that one was stalled.
      if (pass > 1) return rng.chance(chosen.has(key) ? NEXT_THREAD_PPM : 0);
      const name = `${key} ${untils.join()}`;
      if (this.tried.has(`${key} usual`) || !this.isChosen(segment, this.tried.has(name), rng)) return false;
      this.markTried(name);
      chosen.add(key);
      return true;
    });
  }

  /** Stalls each thread of these servers in its first untried segment, whatever its kind. The leader comes first. */
  setEverywhere(servers: readonly NodeId[]): void {
    this.setPolicy(servers, ["end"], (segment, { server }) => {
      const name = `${segment.key} ${server === servers[0] ? "leader" : "follower"}`;
      return !this.isCoveredEarlier(segment) && !this.tried.has(`${segment.key} leader`) && this.markTried(name);
    });
  }

  /**
   * Stalls every thread that passes one segment of a server's service: the first untried one outside any lock. With a
   * second segment, it might also stall the thread that has to overtake them.
   */
  setInService(server: NodeId): void {
    let chosen: number | undefined;
    this.setPolicy([server], ["end"], ({ key, isInReplica, holdsLock }) => {
      const isEligible = chosen === undefined && !isInReplica && !holdsLock && !this.tried.has(`${key} usual`);
      if (isEligible && this.markTried(`${key}`)) chosen = key;
      return key === chosen;
    });
  }

  /**
   * Stalls nothing. Later stall policies spare the segments that this server passes until then, so that it gets far
   * enough to reach others.
   */
  spareUsual(server: NodeId): void {
    this.setPolicy([server], ["end"], ({ key }) => {
      this.tried.add(`${key} usual`);
      return false;
    });
  }

  /**
   * Stalls no more threads, so that the others can cause what the stalled ones wait for. Returns whether the story
   * should continue, which is pointless in a round that has stalled nothing.
   */
  remove(): boolean {
    if (this.draw === undefined) return true;
    const stalls = this.cluster.stalls!;
    stalls.setPolicy(undefined);
    return stalls.servers.length > 0;
  }

  /** Releases all stalled threads. */
  release(order?: "earliest first"): void {
    this.cluster.stalls?.releaseAll(order);
  }

  private isChosen(segment: CodeSegment, isTried: boolean, rng: Stream): boolean {
    const isNew = !isTried && !this.isCoveredEarlier(segment);
    if (this.isExhaustive) return isNew && segment.endsAtLock;
    // A stalled lock holder may keep its whole server from changing.
    return rng.chance(isNew ? UNTRIED_PPM[segment.kind] / (segment.holdsLock ? 4 : 1) : TRIED_PPM);
  }

  /** Earlier lab parts stall the replica under a service. */
  private isCoveredEarlier({ isInReplica }: CodeSegment): boolean {
    return isInReplica && this.cluster.hasService;
  }

  /** Returns whether the segment was untried. */
  private markTried(name: string): boolean {
    if (this.tried.has(name)) return false;
    this.tried.add(name);
    this.hasTriedNewSegment = true;
    return true;
  }

  private setPolicy(servers: readonly NodeId[], untils: Until[], wants: StallPolicy["wants"]): void {
    if (this.draw === undefined) return;
    this.target = servers[0];
    this.cluster.stalls!.setPolicy({ servers, untils, wants, draw: ++this.draw });
  }
}
