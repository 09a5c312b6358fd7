/**
 * Checks that a leader commits only after a majority has acknowledged an entry from its own term (Raft §5.3, §5.4.2).
 * We observe a commit when the leader applies the entry.
 */
import { listed } from "../../../../base/text/shown";
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import { mayCarryMore, endOf, endOfAppend } from "../../message";
import { lastIndex, termOfEntry } from "../../saved-state";
import type { World, Scene } from "../../world";
import type { RaftFinding } from "../../rule";
import type { Observation } from "../../../diagnosis";
import type { ObservedNode } from "../../observed-node";
import { Detector } from "../detector";
import { Acknowledgements, findClaims, isBelieved, type Claim } from "./acknowledgements";

/** An applied entry that too few servers have acknowledged. */
interface EarlyCommit {
  apply: EventOf<"apply">;
  term: number;
  /** The other servers that have acknowledged the index. */
  holders: NodeId[];
  /** The start of the finding's sentence, after the leader's name. */
  commits: string;
}

/**
 * `node` is the leader's current state, and its `savedLog` is undefined if no readable save shows its log. Its
 * `reportedLog`, which holds what its own messages revealed, is used instead. `voters.ever` covers every membership
 * that the run has had so far, and `fewest` is the smallest majority of any of them, so a change of voters never causes
 * a false finding.
 */
export class LeaderCommits extends Detector {
  readonly acknowledgements = new Acknowledgements();
  /** The event in which each server last became leader. */
  private readonly electedAt = new Map<NodeId, number>();
  private claims: readonly Claim[] | undefined;

  protected override onState({ server, isLeader, n }: EventOf<"state">): void {
    if (isLeader) this.electedAt.set(server, n);
  }

  /**
   * Returns the highest index that a server may commit, given the acknowledgments that it has received. Returns 0 if
   * the entry at that index is too old to commit by counting replicas (see `checkTerm`).
   */
  committable({ id, term, savedLog: disk, reportedLog }: ObservedNode, world: World): number {
    const index = world.majorityIndexWith(this.acknowledgements.confirmed.indices(id, term));
    if (disk === undefined) return (reportedLog.reportedTermAt(index) ?? term) < term - 1 ? 0 : index;
    return lastIndex(disk) < index || (termOfEntry(disk, index) ?? 0) < term - 1 ? 0 : index;
  }

  /** Checks a server that applies an entry which it can only have committed as leader of this term. */
  check(apply: EventOf<"apply">, scene: Scene, term: number): void {
    const { node, world } = scene;
    const canReadReplication = (world.canReadAppendReplies && world.canRead.append) || world.servers === 1;
    // Replies that we can't read may be acknowledgments, so they would make any count too low.
    if (!canReadReplication || node.unreadAsLeader === term) return;
    const { confirmed, claimed } = this.acknowledgements;
    const indices = confirmed.indices(node.id, term);
    const { fewest } = world.voters.ever;
    const majorityIndex = fewest === 1 ? Infinity : world.majorityIndexWith(indices);
    if (majorityIndex >= apply.index) {
      // If the followers alone are no majority, the leader counted its own copy.
      if ((indices[fewest - 1] ?? 0) < apply.index) this.checkOwnCopy(apply, node, world);
      // Also count what followers claim to have. The leader may believe them, and a claim may cover an entry from its
      // term.
      const counted = Math.max(majorityIndex, world.majorityIndexWith(claimed.indices(node.id, term)));
      return this.checkTerm(apply, node, counted, term);
    }
    // Too few followers confirmed the index. Either some claimed more than they were sent, or the leader miscounted.
    const holders = confirmed.holders(node.id, term, apply.index);
    const sentenceStart = this.describeApply(apply, node, term);
    const early = { apply, term, holders, commits: sentenceStart };
    const claims = indices.length === 0 ? [] : this.claimsOn(early, world);
    const isClaimed =
      claims.length > 0 && mayBeMajority(world, [node.id, ...holders, ...claims.map(({ at }) => at.server)]);
    if (isClaimed) this.reportClaim(early, claims, scene);
    else this.reportTooFew(early, scene);
  }

  private describeApply({ index }: EventOf<"apply">, node: ObservedNode, term: number): string {
    return `, ${node.term === term ? "leader of" : "which led"} term ${term}, applies index ${index}`;
  }

  /** Checks that the leader has saved an entry when its own copy is needed for the majority. */
  private checkOwnCopy(apply: EventOf<"apply">, { id, disk }: ObservedNode, { events }: World): void {
    const { index } = apply;
    if (disk === undefined || lastIndex(disk) >= index) return;
    const what = `relies on its own copy for a majority when it applies index ${index}, but its saved log ends at index ${lastIndex(disk)}`;
    const started = events
      .slice(0, apply.n)
      .filter((each) => each.kind === "started" && each.server === id && each.index === index);
    this.blame("saved-before-answered", apply, what, { index, ranAt: [started.at(-1)?.n ?? apply.n] });
  }

  /**
   * Checks that a leader counts replicas only for an entry from its own term. The immediately preceding term is also
   * safe, because no other leader came in between.
   */
  private checkTerm(apply: EventOf<"apply">, node: ObservedNode, counted: number, term: number): void {
    const { savedLog: disk, reportedLog } = node;
    // If the entry isn't on disk yet, its term is unknown and may be the leader's, so report nothing.
    const newest = disk === undefined ? reportedLog.reportedTermAt(counted) : termOfEntry(disk, counted);
    if (newest === undefined || newest >= term - 1) return;
    this.blame(
      "own-term-commits",
      apply,
      `${this.describeApply(apply, node, term)}, but the newest entry that a majority has confirmed is from term ${newest}`,
      { index: apply.index, term },
    );
  }

  /**
   * Returns each follower's last reply that claims to have the applied index, although the request didn't reach that
   * index.
   */
  private claimsOn({ apply: { server, index, n }, term }: EarlyCommit, world: World): Claim[] {
    this.claims ??= findClaims(world);
    const received = this.claims.filter((claim) => claim.at.to === server && claim.term === term && claim.heard <= n);
    const covering = received.filter(({ sent, upTo }) => sent < index && index <= upTo);
    const followers = world.ids.filter((id) => id !== server);
    return followers.flatMap((id) => covering.findLast(({ at }) => at.server === id) ?? []);
  }

  private reportClaim({ apply, term, commits }: EarlyCommit, claims: readonly Claim[], { world, turn }: Scene): void {
    // Report only if the leader acted on the claim. Otherwise the number in the reply may mean something else.
    if (!claims.every((claim) => claim.heard === turn.trigger.n || isBelieved(world, claim))) return;
    const { server, index } = apply;
    const [{ at, upTo, sent }] = claims;
    const what = `${commits} after ${this.name(at.server)} confirmed index ${upTo}, in reply to a request that ended at index ${sent}`;
    const more = { index, term, peer: at.server, ...requiredProof(world, server, index), ranAt: [at.n, apply.n] };
    this.blame("match-index-is-acknowledged", apply, what, more);
  }

  /** Reports which followers confirmed the index. The trace doesn't show what else the leader counted. */
  private reportTooFew({ apply, term, holders, commits }: EarlyCommit, scene: Scene): void {
    const { world } = scene;
    const { server, index, n } = apply;
    const names = listed(holders.map((id) => this.name(id)));
    const confirmers =
      holders.length === 0
        ? "no follower has"
        : `only ${holders.length} of its ${world.servers - 1} followers (${names}) ${holders.length === 1 ? "has" : "have"}`;
    const earlier = [...scene.node.led].flatMap((led) =>
      led < term ? this.acknowledgements.confirmed.holders(server, led, index) : [],
    );
    const isFromEarlierTerm = mayBeMajority(world, [server, ...holders, ...earlier]);
    const { text: more, subcase }: Observation = isFromEarlierTerm
      ? { text: ". Others confirmed it in an earlier term", subcase: "earlier-term" }
      : this.describeLastReply(apply, term, scene);
    const what = `${commits}, but ${confirmers} confirmed that index in ${scene.node.term === term ? "this" : "that"} term${more}`;
    const ranAt = isFromEarlierTerm ? [n, this.electedAt.get(server) ?? n] : [n];
    const proof = isFromEarlierTerm ? {} : requiredProof(world, server, index);
    this.blame("majority-commits", apply, what, { index, term, ranAt, subcase, ...proof });
  }

  /** Describes the reply that started the turn, if it doesn't confirm the index. */
  private describeLastReply(
    { index }: EventOf<"apply">,
    term: number,
    { turn: { trigger }, call }: Scene,
  ): Observation {
    const sent = endOf(call?.request);
    if (trigger.kind !== "return" || sent === undefined) return { text: "" };
    const reply = `. The reply it just received from ${this.name(trigger.from)}`;
    if (call!.request!.term !== term)
      return { text: `${reply} is for a request from term ${call!.request!.term}`, subcase: "unfit-reply" };
    if (call!.reply?.isSuccess === false) return { text: `${reply} is a rejection`, subcase: "unfit-reply" };
    return sent < index
      ? { text: `${reply} is for entries up to index ${sent}`, subcase: "unfit-reply" }
      : { text: "" };
  }
}

function mayBeMajority({ voters }: World, servers: readonly NodeId[]): boolean {
  return !voters.ever.areTooFew([...new Set(servers)]);
}

/**
 * Returns the extra proof needed to blame a leader for committing too early. If a majority may have stored the entry,
 * the leader may have learned that from a message that we can't read, so the same event must also violate
 * "committed-by-a-majority".
 */
function requiredProof(world: World, leader: NodeId, index: number): Pick<RaftFinding, "provenBy"> {
  const disk = world.server(leader).savedLog;
  const term = disk && termOfEntry(disk, index);
  const isStored = mayBeMajority(
    world,
    world.ids.filter((id) => id === leader || mayStore(world, id, index, term)),
  );
  return isStored ? { provenBy: "committed-by-a-majority" } : {};
}

/** Whether a server may have stored the entry. `term` is the term of the leader's entry, if it is known. */
function mayStore(world: World, id: NodeId, index: number, term: number | undefined): boolean {
  const disk = world.server(id).savedLog;
  if (disk !== undefined) {
    const own = termOfEntry(disk, index);
    return lastIndex(disk) >= index && (own === undefined || term === undefined || own === term);
  }
  return [...world.calls.values()].some(({ send, delivery, request }) => {
    if (send.to !== id || send.server >= world.servers || delivery === undefined) return false;
    if (request?.kind === "append") return endOfAppend(request) >= index;
    return mayCarryMore(request);
  });
}
