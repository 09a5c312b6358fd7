/** A leader commits an entry of its own term once a majority has acknowledged it (Raft §5.3, §5.4.2). Applying shows the commit. */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import { claimOf, isBelieved, type Claim } from "../../claimed-match";
import type { Finding } from "../../findings";
import { endOf } from "../../message";
import { lastIndex, termOfEntry } from "../../saved-state";
import type { Seen } from "../../seen";
import type { Scene, World } from "../../world";
import { Detector } from "../detector";
import { Acknowledgements } from "./acknowledgements";
import { proofOf } from "./commit-proof";
import { GuessedMatch } from "./guessed-match";

/** A commit that too few servers have acknowledged. */
interface EarlyCommit {
  apply: EventOf<"apply">;
  /** The leader's term. */
  term: number;
  /** The other servers that have acknowledged the index. */
  holders: NodeId[];
  /** How a sentence about it begins. */
  commits: string;
}

/** A commit on the answer to a message that ended at a lower index, `sent`. Only the whole run shows which rule it breaks. */
interface Overreach {
  apply: EventOf<"apply">;
  answer: EventOf<"return">;
  sent: number;
  what: string;
  proof: Pick<Finding, "provenBy">;
}

export class LeaderCommits extends Detector {
  readonly acknowledgements = new Acknowledgements();
  private readonly guessedMatch = new GuessedMatch();
  private readonly overreaches: Overreach[] = [];

  /** Returns the index that a server may commit by its acknowledgements, or 0. */
  committable({ id, term, disk, savesNothing, told }: Seen, world: World): number {
    const index = world.reachedWith(this.acknowledgements.confirmed.indices(id, term));
    if (disk === undefined || savesNothing) return (told.toldTermOf(index) ?? term) < term - 1 ? 0 : index;
    return lastIndex(disk) < index || (termOfEntry(disk, index) ?? 0) < term - 1 ? 0 : index;
  }

  /** Checks an entry that a leader applies, and that wasn't known to be committed. */
  check(apply: EventOf<"apply">, scene: Scene): void {
    const { now, before, world } = scene;
    const isVisible = (world.hasSuccesses && world.sees.append) || world.servers === 1;
    if (!isVisible || now.unreadReign === now.term) return;
    const { confirmed, claimed } = this.acknowledgements;
    const term = now.isLeader ? now.term : Math.max(now.term, before.term);
    const indices = confirmed.indices(now.id, term);
    const byMajority = world.majority === 1 ? Infinity : world.reachedWith(indices);
    if (byMajority >= apply.index) {
      if ((indices[world.majority - 1] ?? 0) < apply.index) this.checkOwnCopy(apply, now);
      // The leader's own count may reach further, up to an entry of its term.
      const counted = Math.max(byMajority, world.reachedWith(claimed.indices(now.id, term)));
      return this.checkTerm(apply, now, counted, term);
    }
    const holders = confirmed.holders(now.id, term, apply.index).filter((id) => id !== now.id);
    const commits = `${this.name(now.id)}, leader of term ${term}, commits index ${apply.index}`;
    const early = { apply, term, holders, commits };
    const claims = indices.length === 0 ? [] : claimsOn(early, world);
    const isClaimed = claims.length > 0 && makeMajority([...holders, ...claims.map(({ at }) => at.server)], world);
    if (isClaimed) this.reportClaim(early, claims, scene);
    else if (!this.blameAnswer(early, scene)) this.blameCount(early, world);
  }

  override end(scene: Scene): void {
    this.guessedMatch.see(scene);
  }

  override close(): void {
    for (const { apply, answer, sent, what, proof } of this.overreaches) {
      // A single entry too many may also come from a wrong count.
      const isGuess = apply.index > sent + 1 && this.guessedMatch.explains(answer.n, apply.index);
      const rule = isGuess ? "match-index-is-acknowledged" : "majority-commits";
      this.report(rule, apply, [apply.server, answer.from], what, { index: apply.index, ...proof });
    }
  }

  /** The majority needs the leader's own copy, so that copy must be on disk. */
  private checkOwnCopy(apply: EventOf<"apply">, { id, disk }: Seen): void {
    const { index } = apply;
    if (disk === undefined || lastIndex(disk) >= index) return;
    const what = `${this.name(id)} counts itself for index ${index}, and has saved its log up to index ${lastIndex(disk)} only`;
    this.report("saved-before-answered", apply, [id], what, { index });
  }

  /** Copies count only for an entry of the leader's term. The term right before is safe too: no other leader came between. */
  private checkTerm(apply: EventOf<"apply">, now: Seen, counted: number, term: number): void {
    const { id, disk, savesNothing, told } = now;
    // An entry that isn't on the disk yet may be of the leader's term.
    const newest = disk === undefined || savesNothing ? told.toldTermOf(counted) : termOfEntry(disk, counted);
    if (newest === undefined || newest >= term - 1) return;
    const what = `${this.name(id)}, leader of term ${term}, commits index ${apply.index}, of term ${newest}, by counting copies`;
    this.report("own-term-commits", apply, [id], what, { index: apply.index, term });
  }

  private reportClaim({ apply, term, commits }: EarlyCommit, claims: readonly Claim[], { world, turn }: Scene): void {
    // The leader may count correctly, and the number in the reply may mean something else.
    const beliefs = claims.map((claim) => claim.heard === turn.trigger.n || isBelieved(world, claim));
    if (beliefs.includes(false)) return;
    const { server, index } = apply;
    const [{ at, upTo, sent }] = claims;
    const what = `${commits}, and counts ${this.name(at.server)}, which says that it has entries up to index ${upTo} when it has been sent them up to index ${sent}`;
    const doubt = beliefs.includes(undefined) && { isHint: true as const };
    const more = { index, term, ...proofOf(world, server, index), ...doubt };
    this.report("match-index-is-acknowledged", apply, [server, at.server], what, more);
  }

  /** Blames the answer that began the turn, if its message was too old or too short. Returns whether it did. */
  private blameAnswer({ apply, term, commits }: EarlyCommit, { turn: { trigger }, call, world }: Scene): boolean {
    if (trigger.kind !== "return" || call?.reply === undefined || call.reply.yes === false) return false;
    const { server, index } = apply;
    const sent = endOf(call.request) ?? -1;
    if (call.request === undefined || sent < 0) return false;
    const after = `${commits} after an answer from ${this.name(trigger.from)} to a message`;
    if (call.request.term !== term) {
      const what = `${after} of term ${call.request.term}`;
      this.report("stale-replies-ignored", apply, [server, trigger.from], what, { index, term });
      return true;
    }
    if (sent >= index) return false;
    const what = `${after} whose last entry is index ${sent}`;
    this.overreaches.push({ apply, answer: trigger, sent, what, proof: proofOf(world, server, index) });
    return true;
  }

  /** Says which acknowledgements the leader must have counted, if any make a majority. */
  private blameCount({ apply, term, holders, commits }: EarlyCommit, world: World): void {
    const { server, index } = apply;
    const stale = this.acknowledgements.stale.holders(server, term, index);
    const late = stale.find((id) => !holders.includes(id));
    const earlier = this.acknowledgements.confirmed.earlierHolders(server, term, index).filter((id) => id !== server);
    if (late !== undefined && makeMajority([...holders, ...stale], world)) {
      const what = `${commits}, but ${this.name(late)} has confirmed that only in an answer to a message of an earlier term`;
      this.report("stale-replies-ignored", apply, [server, late], what, { index, term });
    } else if (makeMajority([...holders, ...earlier], world)) {
      const what = `${commits}, counting what it was told in an earlier term: in this one, too few servers have confirmed that index`;
      this.report("match-index-is-acknowledged", apply, [server], what, { index, term });
    } else {
      const count = 1 + holders.length;
      const what = `${commits}, which ${count} of ${world.servers} servers ${count === 1 ? "has" : "have"} stored as far as it has been told`;
      this.report("majority-commits", apply, [server], what, { index, term, ...proofOf(world, server, index) });
    }
  }
}

/** Returns the answers in which followers said that they have the index, although nobody sent it to them. */
function claimsOn({ apply: { server: leader, index, n }, term }: EarlyCommit, world: World): Claim[] {
  const followers = [...Array(world.servers).keys()].filter((id) => id !== leader);
  return followers.flatMap((follower) => claimOf(world, { leader, term, follower, index }, n) ?? []);
}

/** Whether a leader and these servers are a majority. A server may be named twice. */
function makeMajority(others: readonly NodeId[], { majority }: World): boolean {
  return new Set(others).size + 1 >= majority;
}
