/**
 * Defines which servers form a majority of one set of voters. voters.ts says which set that is at each event.
 *
 * A protocol defines a majority by votes and a threshold, so a variant of Raft with other quorums needs no special case
 * in the engine. A predicate on sets could express more. But scenarios need a number of servers that always suffices,
 * and would have to try every subset to find it.
 *
 * The diagrams in reports use the usual "more than half", because a page doesn't include the protocols. The oracle that
 * tests the laws does its own counting.
 */
import { nameIn, type Naming, type NodeId } from "./event";

/**
 * A protocol's voting rules, as in Gifford's weighted voting. By default each server has one vote, and a majority needs
 * more than half of all votes. Any two majorities must have a server in common.
 */
export interface Voting {
  /** Returns a server's number of votes. Servers are numbered from 0 within their cluster or group. */
  votes?(server: number, servers: number): number;
  /** Returns the number of votes that a majority needs. */
  needed?(allVotes: number): number;
}

/** A rule that says which sets of servers are enough. */
export type Quorum = Pick<Majority, "isMadeBy">;

/** The servers that vote. */
export type Configuration = readonly NodeId[];

export class Majority {
  readonly voters: Configuration;
  /** Any set of this many voters is a majority. With unequal votes, a smaller set may be a majority too. */
  readonly size: number;
  private readonly votes: number[] = [];
  private readonly needed: number;

  /** @param voters the servers that vote, or their count if they are numbered from 0 */
  constructor(
    voters: Configuration | number,
    voting?: Voting,
    private readonly naming: Naming = { servers: Infinity },
  ) {
    this.voters = typeof voters === "number" ? Array.from({ length: voters }, (_, id) => id) : voters;
    const votes = this.voters.map((id, i, { length }) => (this.votes[id] = voting?.votes?.(i, length) ?? 1));
    const all = votes.reduce((sum, each) => sum + each, 0);
    this.needed = voting?.needed?.(all) ?? Math.floor(all / 2) + 1;
    const weakestFirst = votes.sort((a, b) => a - b);
    this.size = 0;
    for (let sum = 0; sum < this.needed && this.size < votes.length; this.size++) sum += weakestFirst[this.size];
  }

  votersAmong(members: readonly NodeId[]): NodeId[] {
    return members.filter((id) => this.votes[id] !== undefined);
  }

  /** Whether `members` form a majority. The list must not contain duplicates. */
  isMadeBy(members: Iterable<NodeId>): boolean {
    let sum = 0;
    for (const id of members) sum += this.votes[id] ?? 0;
    return sum >= this.needed;
  }

  /**
   * A note to print after a server count in a failure: ` (S0 counts as 2 servers)`. Empty if each server has one vote.
   */
  get weightsNote(): string {
    const notes = this.votes.flatMap((votes, id) =>
      votes === 1 ? [] : [`${nameIn(this.naming, id)} counts as ${votes} servers`],
    );
    return notes.length === 0 ? "" : ` (${notes.join(", ")})`;
  }
}
