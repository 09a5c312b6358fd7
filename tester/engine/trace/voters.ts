/**
 * Tracks which servers are voters as a run's membership changes. The laws, demands, fault scripts, diagnosis and
 * diagrams all get the voters from here. A cluster with fixed voters has a history with one configuration
 * (docs/extending/changing-voters.md).
 */
import { isVoterChange } from "../../api";
import { canonical } from "./canonical";
import { Configurations } from "./configurations";
import type { EventData, EventOf, JsonText, NodeId } from "./event";
import { Majority, type Configuration, type Voting } from "./majority";

/** A command that a leader has accepted. Its index is infinite until `start` returns, which a crash may prevent. */
interface Proposal {
  server: NodeId;
  term: number;
  index: number;
  command: JsonText;
}

type ProposedChange = Proposal & { majority: Majority };

/** Returns the voters that a command names, if it is a change. */
export function parseVoterChange(command: JsonText): Configuration | undefined {
  const value: unknown = command.includes('"voters"') ? JSON.parse(command) : undefined;
  return isVoterChange(value) ? value.voters : undefined;
}

/**
 * Returns a tracker that starts with a run's initial voters. Pass it each event of the run, with `see`, to keep it
 * current.
 */
export function votersOf(run: EventOf<"run">, voting?: Voting): Voters {
  return new Voters(new Majority(run.servers, voting, run), run.facts.changesVoters);
}

/**
 * Tracks the voters of one cluster. It reads only what `start` accepts and what servers apply, so it works for any
 * implementation.
 */
export class Voters {
  /** The applied changes in the log's order, after the first configuration at index 0. */
  readonly history: { index: number; majority: Majority }[];
  /** Every change that a leader has accepted, or may have. */
  changes: readonly ProposedChange[] = [];
  /** The configurations that may be in force: a server can win an election with any of them. */
  possible: Configurations;
  /** Every command that was passed to `start` and not rejected. They give the term of an entry when it is applied. */
  private readonly proposals: Proposal[] = [];
  /** Each server's current term. */
  private readonly terms: number[] = [];
  /** The highest index that any server has applied, and a lower bound on that entry's term. */
  private applied = { index: 0, term: 0 };

  /** @param mayChange whether a `VoterChange` is more than an ordinary command. Each voter then has one vote. */
  constructor(
    first: Majority,
    readonly mayChange = false,
  ) {
    this.history = [{ index: 0, majority: mayChange ? new Majority(first.voters) : first }];
    this.possible = new Configurations([this.committed]);
  }

  /** Updates the voters with the next event of the run. */
  see(event: EventData): void {
    if (!this.mayChange) return;
    if (event.kind === "state") this.terms[event.server] = event.term;
    else if (event.kind === "start") this.recordProposal(event.server, canonical(event.command));
    else if (event.kind === "started") this.recordStartResult(event.server, event.isLeader ? event.index : undefined);
    else if (event.kind === "apply" && event.index > this.applied.index)
      this.recordApply(event.index, canonical(event.command));
  }

  /** The newest configuration that any server has applied. */
  get committed(): Majority {
    return this.history[this.history.length - 1].majority;
  }

  /** Whether any leader may have accepted a change. Until then, every server knows who votes. */
  get haveChanged(): boolean {
    return this.changes.length > 0 || this.history.length > 1;
  }

  /**
   * Every configuration so far, including those of changes that were never committed. A server that is behind or wrong
   * may go by any of them.
   */
  get ever(): Configurations {
    return this.deciding(0);
  }

  /**
   * The changes that may still be committed: those beyond the highest applied index. A change from a term before that
   * entry's term is excluded, because terms never decrease along a log.
   */
  get open(): ProposedChange[] {
    return this.changes.filter(({ index, term }) => index > this.applied.index && term >= this.applied.term);
  }

  /**
   * Returns the configurations whose majority may commit an index: the one in force at that index, and those of all
   * later changes, since a leader uses its newest configuration for earlier entries too.
   */
  deciding(index: number): Configurations {
    if (!this.haveChanged) return this.possible;
    const base = this.history.filter((each) => each.index <= index).at(-1) ?? this.history[0];
    const later = this.changes.filter((each) => each.index > index);
    return new Configurations([base, ...later].map(({ majority }) => majority));
  }

  /** Whether every program must expect this command. A change needs an id, and distinct voters that exist. */
  allows(command: unknown): boolean {
    if (!this.mayChange || typeof command !== "object" || command === null || !("voters" in command)) return true;
    const voters = isVoterChange(command) ? command.voters : [];
    return voters.length > 0 && new Set(this.history[0].majority.votersAmong(voters)).size === voters.length;
  }

  private recordProposal(server: NodeId, command: JsonText): void {
    const voters = parseVoterChange(command);
    const proposal = { server, term: this.terms[server] ?? 0, index: Infinity, command };
    const change = voters && { ...proposal, majority: new Majority(voters) };
    this.proposals.push(change ?? proposal);
    if (change) this.setChanges([...this.changes, change]);
  }

  /**
   * Completes the server's latest proposal with the index that `start` returned, or drops it if `index` is undefined
   * because the server wasn't the leader.
   */
  private recordStartResult(server: NodeId, index: number | undefined): void {
    const place = this.proposals.map((each) => each.server).lastIndexOf(server);
    const proposal = this.proposals[place];
    if (proposal?.index !== Infinity) return;
    if (index === undefined) this.proposals.splice(place, 1);
    else proposal.index = index;
    this.setChanges(this.changes.filter((each) => each !== proposal || index !== undefined));
  }

  private recordApply(index: number, command: JsonText): void {
    // Find a lower bound on the entry's term. A retry may put the same command at the same index in several terms, so
    // take the lowest.
    const terms = this.proposals
      .filter((each) => each.command === command && (each.index === index || each.index === Infinity))
      .map(({ term }) => term);
    this.applied = { index, term: Math.max(this.applied.term, terms.length > 0 ? Math.min(...terms) : 0) };
    const voters = parseVoterChange(command);
    if (voters !== undefined) this.history.push({ index, majority: new Majority(voters) });
    this.setChanges(this.changes);
  }

  private setChanges(changes: readonly ProposedChange[]): void {
    this.changes = changes;
    this.possible = new Configurations([this.committed, ...this.open.map(({ majority }) => majority)]);
  }
}
