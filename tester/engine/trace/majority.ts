/** Defines which sets of servers form a majority. Laws, demands, audits and the diagnosis all use this definition. */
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

/** Whether `members` include more than half of the voters. Voters that can change always have one vote each. */
export function isMajorityOf(voters: readonly NodeId[], members: Iterable<NodeId>): boolean {
  return 2 * [...members].filter((id) => voters.includes(id)).length > voters.length;
}

/** Returns the rule that a majority of any one of these sets of voters is enough. */
export function majorityOfAny(configurations: readonly (readonly NodeId[])[]): Quorum {
  return { isMadeBy: (members) => configurations.some((voters) => isMajorityOf(voters, members)) };
}

/** Returns the rule that needs a majority of each of these sets of voters. */
export function majorityOfEach(configurations: readonly (readonly NodeId[])[]): Quorum {
  return { isMadeBy: (members) => configurations.every((voters) => isMajorityOf(voters, members)) };
}

export class Majority {
  /** Any set of this many servers is a majority. With unequal votes, a smaller set may be a majority too. */
  readonly size: number;
  private readonly votes: number[] = [];
  private readonly needed: number;

  /** @param first the number of the group's first server; the others follow consecutively */
  constructor(
    servers: number,
    voting: Voting | undefined,
    private readonly first: NodeId = 0,
    private readonly naming: Naming = { servers: Infinity },
  ) {
    for (let i = 0; i < servers; i++) this.votes.push(voting?.votes?.(i, servers) ?? 1);
    const all = this.votes.reduce((sum, votes) => sum + votes, 0);
    this.needed = voting?.needed?.(all) ?? Math.floor(all / 2) + 1;
    const weakestFirst = [...this.votes].sort((a, b) => a - b);
    this.size = 0;
    for (let sum = 0; sum < this.needed && this.size < servers; this.size++) sum += weakestFirst[this.size];
  }

  /** Whether `members` form a majority. The list must not contain duplicates. */
  isMadeBy(members: Iterable<NodeId>): boolean {
    let sum = 0;
    for (const id of members) sum += this.votes[id - this.first] ?? 0;
    return sum >= this.needed;
  }

  /**
   * A note to print after a server count in a failure: ` (S0 counts as 2 servers)`. Empty if each server has one vote.
   */
  get weightsNote(): string {
    const notes = this.votes.flatMap((votes, id) =>
      votes === 1 ? [] : [`${nameIn(this.naming, this.first + id)} counts as ${votes} servers`],
    );
    return notes.length === 0 ? "" : ` (${notes.join(", ")})`;
  }
}
