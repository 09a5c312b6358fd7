/** Follows who votes, in a lab part whose voters change (docs/extending/changing-voters.md). */
import { isVoterChange } from "../../api";
import { canonical } from "./canonical";
import { nameIn, type EventData, type JsonText, type Naming, type NodeId } from "./event";

/** The servers that vote. */
export type Configuration = readonly NodeId[];

/** A command that a leader has accepted. Its index is infinite until `start` returns, which a crash may prevent. */
interface Proposal {
  server: NodeId;
  term: number;
  index: number;
  command: JsonText;
  /** Set if the command is a change. */
  voters: Configuration | undefined;
}

type ProposedChange = Proposal & { voters: Configuration };

/** Whether a trace is from a lab part whose voters change. */
export function changesVoters([run]: readonly EventData[]): boolean {
  return run?.kind === "run" && run.facts.changesVoters === true;
}

/** Returns the voters that a command names, if it is a change. */
export function votersIn(command: JsonText): Configuration | undefined {
  const value: unknown = command.includes('"voters"') ? JSON.parse(command) : undefined;
  return isVoterChange(value) ? value.voters : undefined;
}

/** @throws Error if a scenario's command has voters, but isn't a change that every program must expect */
export function checkChange(command: unknown, servers: number): void {
  if (typeof command !== "object" || command === null || !("voters" in command)) return;
  const voters = isVoterChange(command) ? command.voters : [];
  if (voters.length > 0 && new Set(voters.filter((id) => id >= 0 && id < servers)).size === voters.length) return;
  const needs = `an id, and one or more distinct voters from 0 to ${servers - 1}`;
  throw new Error(`this scenario submits ${JSON.stringify(command)}, but a change needs ${needs}`);
}

/** Formats alternatives, such as `{S0, S1} or {S0, S1, S2}`. */
export function configurationsText(run: Naming, configurations: readonly Configuration[]): string {
  const texts = configurations.map((voters) => `{${voters.map((id) => nameIn(run, id)).join(", ")}}`);
  return [...new Set(texts)].join(" or ");
}

/** Reads only what `start` accepts and what servers apply, so it holds for every design. */
export class Voters {
  /** The applied changes in the log's order, after the first configuration at index 0. */
  readonly history: { index: number; voters: Configuration }[];
  private readonly proposals: Proposal[] = [];
  private readonly terms: number[] = [];
  /** The highest index that any server has applied, and a lower bound on that entry's term. */
  private applied = { index: 0, term: 0 };

  constructor(servers: number) {
    this.history = [{ index: 0, voters: Array.from({ length: servers }, (_, id) => id) }];
  }

  see(event: EventData): void {
    if (event.kind === "state") this.terms[event.server] = event.term;
    else if (event.kind === "start") this.propose(event.server, canonical(event.command));
    else if (event.kind === "started") this.answer(event.server, event.isLeader ? event.index : undefined);
    else if (event.kind === "apply" && event.index > this.applied.index)
      this.commit(event.index, canonical(event.command));
  }

  /** The newest configuration that any server has applied. */
  get committed(): Configuration {
    return this.history.at(-1)!.voters;
  }

  /** Every change that a leader has accepted, or may have. */
  get changes(): ProposedChange[] {
    return this.proposals.filter((each): each is ProposedChange => each.voters !== undefined);
  }

  /** The changes that may still be committed. None can follow an applied entry of a later term. */
  get open(): ProposedChange[] {
    return this.changes.filter(({ index, term }) => index > this.applied.index && term >= this.applied.term);
  }

  /** The configurations that may be in force: a server can win an election with any of them. */
  get possible(): Configuration[] {
    return [this.committed, ...this.open.map(({ voters }) => voters)];
  }

  /** Returns the configurations that may commit an index. A leader uses its newest one for earlier entries too. */
  deciding(index: number): Configuration[] {
    const base = this.history.filter((each) => each.index <= index).at(-1) ?? this.history[0];
    const later = this.changes.filter((each) => each.index > index);
    return [base, ...later].map(({ voters }) => voters);
  }

  private propose(server: NodeId, command: JsonText): void {
    const proposal = { server, term: this.terms[server] ?? 0, index: Infinity, command, voters: votersIn(command) };
    this.proposals.push(proposal);
  }

  private answer(server: NodeId, index: number | undefined): void {
    const place = this.proposals.map((each) => each.server).lastIndexOf(server);
    if (this.proposals[place]?.index !== Infinity) return;
    if (index === undefined) this.proposals.splice(place, 1);
    else this.proposals[place].index = index;
  }

  private commit(index: number, command: JsonText): void {
    // A retry may put the same command at the same index in several terms.
    const terms = this.proposals
      .filter((each) => each.command === command && (each.index === index || each.index === Infinity))
      .map(({ term }) => term);
    this.applied = { index, term: Math.max(this.applied.term, terms.length > 0 ? Math.min(...terms) : 0) };
    const voters = votersIn(command);
    if (voters !== undefined) this.history.push({ index, voters });
  }
}
