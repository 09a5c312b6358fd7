/**
 * Checks that a leader commits only after a majority has acknowledged an entry from its own term (Raft §5.3, §5.4.2).
 * We observe a commit when the leader applies the entry.
 */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import { endOf } from "../../message";
import type { ObservedNode } from "../../observed-node";
import type { RaftFinding } from "../../rule";
import { lastIndex, termOfEntry } from "../../saved-state";
import type { World, Scene } from "../../world";
import { Detector } from "../detector";
import type { LeaderApply, Miscount } from "../mistakes";
import { Acknowledgements, findClaims, isBelieved, type Claim } from "./acknowledgements";
import { mayBeMajority, requiredProof } from "./stored-copies";

/** An applied entry that too few servers have acknowledged. */
interface EarlyCommit {
  apply: EventOf<"apply">;
  term: number;
  /** The other servers that have acknowledged the index. */
  holders: NodeId[];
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
   * the entry at that index is too old to commit by counting replicas.
   */
  committable({ id, term, savedLog: disk, reportedLog }: ObservedNode, world: World): number {
    const index = world.majorityIndexWith(this.acknowledgements.confirmed.indices(id, term));
    if (disk !== undefined && lastIndex(disk) < index) return 0;
    const entryTerm =
      disk === undefined ? (reportedLog.reportedTermAt(index) ?? term) : (termOfEntry(disk, index) ?? 0);
    return isTooOld(entryTerm, term) ? 0 : index;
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
    this.reportEarlyCommit({ apply, term, holders: confirmed.holders(node.id, term, apply.index) }, scene);
  }

  /** Too few followers confirmed the index. Either some claimed more than they were sent, or the leader miscounted. */
  private reportEarlyCommit(early: EarlyCommit, scene: Scene): void {
    const { node, world } = scene;
    const { term, holders } = early;
    const hasReplies = this.acknowledgements.confirmed.indices(node.id, term).length > 0;
    const claims = hasReplies ? this.claimsOn(early, world) : [];
    const isClaimed =
      claims.length > 0 && mayBeMajority(world, [node.id, ...holders, ...claims.map(({ at }) => at.server)]);
    if (isClaimed) this.reportClaim(early, claims, scene);
    else this.reportTooFew(early, scene);
  }

  /** Checks that the leader has saved an entry when its own copy is needed for the majority. */
  private checkOwnCopy(apply: EventOf<"apply">, { id, disk }: ObservedNode, { events }: World): void {
    const { index } = apply;
    if (disk === undefined || lastIndex(disk) >= index) return;
    const started = events
      .slice(0, apply.n)
      .filter((each) => each.kind === "started" && each.server === id && each.index === index);
    this.blame(
      "saved-before-answered",
      apply,
      { kind: "own-copy-unsaved", index, savedEnd: lastIndex(disk) },
      { index, ranAt: [started.at(-1)?.n ?? apply.n] },
    );
  }

  /** Checks that the newest entry that a majority has confirmed, at index `counted`, may be committed by counting. */
  private checkTerm(apply: EventOf<"apply">, node: ObservedNode, counted: number, term: number): void {
    const { savedLog: disk, reportedLog } = node;
    // If the entry isn't on disk yet, its term is unknown and may be the leader's, so report nothing.
    const newest = disk === undefined ? reportedLog.reportedTermAt(counted) : termOfEntry(disk, counted);
    if (newest === undefined || !isTooOld(newest, term)) return;
    this.blame(
      "own-term-commits",
      apply,
      { kind: "older-term-counted", ...leaderApply(apply, term, node), newestTerm: newest },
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

  private reportClaim({ apply, term }: EarlyCommit, claims: readonly Claim[], { world, turn, node }: Scene): void {
    // Report only if the leader acted on the claim. Otherwise the number in the reply may mean something else.
    if (!claims.every((claim) => claim.heard === turn.trigger.n || isBelieved(world, claim))) return;
    const { server, index } = apply;
    const [{ at, upTo, sent }] = claims;
    const claim = { from: at.server, claimed: upTo, sentEnd: sent };
    const more = { index, term, peer: at.server, ...requiredProof(world, server, index), ranAt: [at.n, apply.n] };
    this.blame(
      "match-index-is-acknowledged",
      apply,
      { kind: "claim-believed", ...leaderApply(apply, term, node), ...claim },
      more,
    );
  }

  /** Reports which followers confirmed the index. The trace doesn't show what else the leader counted. */
  private reportTooFew({ apply, term, holders }: EarlyCommit, scene: Scene): void {
    const { world, node } = scene;
    const { server, index, n } = apply;
    const earlierTerms = [...node.led].filter((led) => led < term);
    const earlierHolders = earlierTerms.flatMap((led) => this.acknowledgements.confirmed.holders(server, led, index));
    const blame = (miscount: Miscount | undefined, more: Partial<RaftFinding>): void => {
      const count = { holders, followers: world.servers - 1, miscount };
      const mistake = { kind: "too-few-copies", ...leaderApply(apply, term, node), ...count } as const;
      this.blame("majority-commits", apply, mistake, { index, term, ...more });
    };
    if (mayBeMajority(world, [server, ...holders, ...earlierHolders]))
      return blame({ kind: "earlier-term" }, { ranAt: [n, this.electedAt.get(server) ?? n], subcase: "earlier-term" });
    const reply = findUnfitReply(index, term, scene);
    blame(reply, { ranAt: [n], subcase: reply && "unfit-reply", ...requiredProof(world, server, index) });
  }
}

/**
 * Whether a leader must not commit an entry by counting its replicas. An entry from the immediately preceding term is
 * safe, because no other leader came in between.
 */
function isTooOld(entryTerm: number, leaderTerm: number): boolean {
  return entryTerm < leaderTerm - 1;
}

function leaderApply({ index }: EventOf<"apply">, term: number, node: ObservedNode): LeaderApply {
  return { index, term, isInTerm: node.term === term };
}

/** Returns the reply that started the turn, if it doesn't confirm the index in this term. */
function findUnfitReply(index: number, term: number, { turn: { trigger }, call }: Scene): Miscount | undefined {
  const sentEnd = endOf(call?.request);
  if (trigger.kind !== "return" || call?.request === undefined || sentEnd === undefined) return undefined;
  const { from } = trigger;
  if (call.request.term !== term) return { kind: "reply-of-other-term", from, term: call.request.term };
  if (call.reply?.isSuccess === false) return { kind: "rejection", from };
  return sentEnd < index ? { kind: "shorter-request", from, sentEnd } : undefined;
}
