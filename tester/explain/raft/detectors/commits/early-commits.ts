/**
 * Explains a leader that applies an entry which too few followers have confirmed. Either some claimed more than they
 * were sent, or the leader miscounted.
 */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import { endOf, endOfAppend, mayCarryMore } from "../../message";
import type { RaftFindings, RaftFinding } from "../../rule";
import { termOfEntry, lastIndex } from "../../saved-state";
import type { World } from "../../world";
import type { Scene } from "../detector";
import type { Miscount } from "../mistakes";
import { type Claim, type Acknowledgements, findClaims, isBelieved } from "./acknowledgements";

/** The event, the term in which its server must have committed the entry, and the followers that confirmed it. */
interface EarlyCommit {
  apply: EventOf<"apply">;
  term: number;
  holders: NodeId[];
}

export class EarlyCommits {
  private claims: readonly Claim[] | undefined;

  constructor(
    private readonly findings: RaftFindings,
    private readonly confirmed: Acknowledgements["confirmed"],
  ) {}

  report(apply: EventOf<"apply">, term: number, scene: Scene): void {
    const { node, world } = scene;
    const holders = this.confirmed.holders(node.id, term, apply.index);
    const early = { apply, term, holders };
    const claims = this.confirmed.indices(node.id, term).length > 0 ? this.claimsOn(early, world) : [];
    const claimers = claims.map(({ at }) => at.server);
    if (claims.length > 0 && mayBeMajority(world, [node.id, ...holders, ...claimers]))
      this.reportClaim(early, claims, scene);
    else this.reportTooFew(early, scene);
  }

  /** Returns each follower's last reply that claims the applied index, although its request didn't reach that far. */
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
    const { server, index, n } = apply;
    const [{ at, upTo: claimed, sent: sentEnd }] = claims;
    this.findings.blame(
      "match-index-is-acknowledged",
      apply,
      { kind: "claim-believed", index, term, isInTerm: node.term === term, from: at.server, claimed, sentEnd },
      { index, term, peer: at.server, ...requiredProof(world, server, index), ranAt: [at.n, n] },
    );
  }

  /** Reports which followers confirmed the index. The trace doesn't show what else the leader counted. */
  private reportTooFew({ apply, term, holders }: EarlyCommit, scene: Scene): void {
    const { world, node } = scene;
    const { server, index, n } = apply;
    const earlierTerms = [...node.led].filter((led) => led < term);
    const earlierHolders = earlierTerms.flatMap((led) => this.confirmed.holders(server, led, index));
    const count = { index, term, isInTerm: node.term === term, holders, followers: world.servers - 1 };
    const blame = (miscount: Miscount | undefined, more: Partial<RaftFinding>) =>
      this.findings.blame(
        "majority-commits",
        apply,
        { kind: "too-few-copies", ...count, miscount },
        { index, term, ...more },
      );
    if (mayBeMajority(world, [server, ...holders, ...earlierHolders])) {
      const elected = world.eventsOf("state", server, 0, n).findLast(({ isLeader }) => isLeader);
      return blame({ kind: "earlier-term" }, { ranAt: [n, elected?.n ?? n], subcase: "earlier-term" });
    }
    const reply = findUnfitReply(index, term, scene);
    blame(reply, { ranAt: [n], subcase: reply && "unfit-reply", ...requiredProof(world, server, index) });
  }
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
  return world.allCalls.some(({ send, delivery, request }) => {
    if (send.to !== id || send.server >= world.servers || delivery === undefined) return false;
    if (request?.kind === "append") return endOfAppend(request) >= index;
    return mayCarryMore(request);
  });
}
