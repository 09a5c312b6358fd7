/** The law on when a leader may accept a change of voters. Only a lab part whose voters change has it. */
import { canonical } from "../../../engine/trace/canonical";
import { nameIn, type EventOf, type NodeId } from "../../../engine/trace/event";
import { Configurations, formatConfiguration } from "../../../engine/trace/configurations";
import { Majority, type Configuration } from "../../../engine/trace/majority";
import { parseVoterChange, type Voters } from "../../../engine/trace/voters";
import type { HappenedBefore } from "../../../laws/happened-before";
import type { Law, ViolationDetails } from "../../../laws/law";
import { protocolOf } from "../../protocols";

/** A command that a leader has accepted, and the leader's logical time then (see happened-before.ts). */
interface Accepted {
  index: number;
  epoch: number;
}

/** What one server has accepted in one term. */
class Reign {
  private first: Accepted | undefined;
  private lastChange: Accepted | undefined;

  /** @param possible the configurations that may be the newest in the server's log */
  constructor(
    readonly state: EventOf<"state">,
    private possible: Configurations,
    private readonly run: EventOf<"run">,
    private readonly causality: HappenedBefore,
  ) {}

  /** Notes an accepted command. If it is a change that the leader had to refuse, returns why. */
  accept(index: number, voters: Configuration | undefined): string | undefined {
    const refusalReason = voters && (this.explainTooEarly() ?? this.explainTooLarge(voters));
    const accepted = { index, epoch: this.causality.epochOf(this.state.server) };
    this.first ??= accepted;
    if (voters !== undefined) {
      this.lastChange = accepted;
      this.possible = new Configurations([new Majority(voters)]);
    }
    return refusalReason;
  }

  private explainTooEarly(): string | undefined {
    const { first, lastChange } = this;
    if (lastChange !== undefined && !this.mayBeCommitted(lastChange))
      return `it can't have committed the previous change, at index ${lastChange.index}`;
    // The tester doesn't see a leader append its own no-op.
    const hasNoOp = protocolOf(this.run.protocol).differences?.noOps !== undefined;
    if (hasNoOp || (first !== undefined && this.mayBeCommitted(first))) return undefined;
    return `it can't have committed any entry of its own term ${this.state.term}`;
  }

  private explainTooLarge(voters: Configuration): string | undefined {
    if (this.possible.majorities.some((old) => distance(old.voters, voters) <= 1)) return undefined;
    return `that differs from ${this.possible.text(this.run)} by more than one server`;
  }

  /** Whether the leader can know that a majority has heard from it since it accepted this command. */
  private mayBeCommitted({ epoch }: Accepted): boolean {
    const reached = this.causality.listReached(this.state.server, this.state.server, epoch);
    return this.possible.mayBeMadeBy(reached);
  }
}

/** Counts the servers that are in only one of two configurations. */
function distance(a: Configuration, b: Configuration): number {
  return 2 * new Set([...a, ...b]).size - a.length - b.length;
}

/** Reports a server that applies a change of voters that no leader accepted. */
function checkRefusedChange(
  event: EventOf<"apply">,
  voters: Voters,
  run: EventOf<"run">,
): ViolationDetails | undefined {
  const { server, index, command } = event;
  const change = parseVoterChange(command);
  if (change === undefined || voters.changes.some((each) => each.command === canonical(command))) return undefined;
  return {
    title: "A refused change has no effect",
    source: "",
    servers: [server],
    what: `${nameIn(run, server)} applies a change to ${formatConfiguration(run, change)} at index ${index}, although start() returned isLeader: false for it.`,
    expected: "",
    got: "",
  };
}

/**
 * Configurations that are in force at the same time must have overlapping majorities. So a change adds or removes one
 * voter, after the leader has committed both the previous change and an entry of its own term.
 */
export const safeChanges: Law = {
  name: "safe-changes",
  title: "A leader refuses an unsafe change of voters",
  source: "Raft dissertation §4.1, and its errata",
  kind: "other",
  watches: ["state", "start", "started", "apply"],
  fold: (run, causality, voters) => {
    const reigns = new Map<NodeId, Reign>();
    const offered = new Map<NodeId, Configuration | undefined>();
    return (event) => {
      // A reign begins with its candidacy. The votes may arrive after other leaders have changed the voters.
      if (event.kind === "state" && (!event.isLeader || reigns.get(event.server)?.state.term !== event.term))
        reigns.set(event.server, new Reign(event, voters.possible, run, causality));
      if (event.kind === "start") offered.set(event.server, parseVoterChange(event.command));
      if (event.kind === "apply") return checkRefusedChange(event, voters, run);
      if (event.kind !== "started" || !event.isLeader) return undefined;
      const { server, index } = event;
      const change = offered.get(server);
      const refusalReason = reigns.get(server)?.accept(index, change);
      if (refusalReason === undefined) return undefined;
      return {
        servers: [server],
        what: `${nameIn(run, server)} accepts a change to ${formatConfiguration(run, change!)}, but ${refusalReason}.`,
        expected: "isLeader: false",
        got: `isLeader: true, index ${index}`,
      };
    };
  },
};
