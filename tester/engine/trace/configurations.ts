/**
 * Answers "are these servers a quorum?" at one moment of a run. During a membership change, the tester can't know which
 * configuration (set of voters) each server uses, so it considers all that are possible.
 */
import { nameIn, type Naming, type NodeId } from "./event";
import type { Configuration, Majority } from "./majority";

/** Formats one set of voters: `{S0, S1}`. */
export function formatConfiguration(run: Naming, voters: Configuration): string {
  return `{${voters.map((id) => nameIn(run, id)).join(", ")}}`;
}

/** The configurations that may be in force. There is only one unless a change of voters is open. */
export class Configurations {
  constructor(readonly majorities: readonly Majority[]) {}

  /** Whether these servers are a majority in every configuration. Only then are they required to make progress. */
  isMadeBy(members: Iterable<NodeId>): boolean {
    return this.majorities.every((majority) => majority.isMadeBy(members));
  }

  /** Whether these servers are enough in some configuration. If not, they can't elect or commit. */
  mayBeMadeBy(members: Iterable<NodeId>): boolean {
    return this.majorities.some((majority) => majority.isMadeBy(members));
  }

  /** The size of the smallest majority. */
  get fewest(): number {
    return Math.min(...this.majorities.map(({ size }) => size));
  }

  /** Whether these servers are too few in every configuration, even if all of them counted as voters. */
  areTooFew(members: readonly NodeId[]): boolean {
    return members.length < this.fewest && !this.mayBeMadeBy(members);
  }

  /** Returns the members that vote in every configuration. A leader may ignore the others. */
  votersAmong(members: readonly NodeId[]): NodeId[] {
    return members.filter((id) => this.majorities.every(({ voters }) => voters.includes(id)));
  }

  /** Returns the fewest servers from the start of the list that have the size of a majority in every configuration. */
  firstOf(servers: readonly NodeId[]): NodeId[] {
    const ends = this.majorities.map((each) => servers.indexOf(each.votersAmong(servers)[each.size - 1]));
    return servers.slice(0, Math.max(...ends) + 1);
  }

  /**
   * Whether these servers are a bare majority, with no vote to spare, in some configuration. A configuration with one
   * voter doesn't count, because it needs no messages.
   */
  isBare(members: readonly NodeId[]): boolean {
    return this.majorities.some((each) => each.voters.length > 1 && each.votersAmong(members).length <= each.size);
  }

  /** Returns the majority of all servers, if nothing else may be in force. A message can then simply count servers. */
  wholeClusterMajority({ servers }: Naming): Majority | undefined {
    return this.majorities.every(({ voters }) => voters.length === servers) ? this.majorities[0] : undefined;
  }

  /** Formats the alternatives: `{S0, S1} or {S0, S1, S2}`. */
  text(run: Naming): string {
    return [...new Set(this.majorities.map(({ voters }) => formatConfiguration(run, voters)))].join(" or ");
  }
}
