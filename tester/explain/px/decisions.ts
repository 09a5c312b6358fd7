/** Tracks the proposals of a Multi-Paxos run, and checks that a server applies only what is decided. */
import { canonical } from "../../engine/trace/canonical";
import type { EventOf, NodeId } from "../../engine/trace/event";
import type { SlotCommand } from "../../protocols/px/message";
import type { Proposed } from "./mistakes";
import type { ObservedPaxosServer, PaxosFindings } from "./observed-server";

interface Proposal extends SlotCommand {
  proposer: NodeId;
  /** The servers that are known to have accepted it. */
  acceptors: Set<NodeId>;
}

export class Decisions {
  /** The first apply event for each slot. */
  private readonly applied = new Map<number, EventOf<"apply">>();
  /** The first proposal for each ballot and slot, keyed by `ballot slot`. */
  private readonly proposals = new Map<string, Proposal>();
  /** The last slot of each of the service's snapshots. */
  readonly snapshots = new Set<number>();

  /** @param needed the number of other servers that form a majority together with the leader */
  constructor(
    private readonly findings: PaxosFindings,
    private readonly servers: number,
    private readonly needed: number,
  ) {}

  proposalAt(ballot: number, slot: number): Proposal | undefined {
    return this.proposals.get(`${ballot} ${slot}`);
  }

  recordProposal(proposer: NodeId, { ballot, slot, command }: Proposed): void {
    this.proposals.set(`${ballot} ${slot}`, { slot, command, proposer, acceptors: new Set() });
  }

  /** @param isAllRead whether every message so far could be read. Any other may have carried a decision. */
  checkApply(event: EventOf<"apply">, observed: ObservedPaxosServer, isAllRead: boolean): void {
    const { index: slot } = event;
    const command = canonical(event.command);
    const { leads, decided } = observed;
    const knowsDecision = slot <= decided || leads !== undefined || this.servers === 1 || this.hasMajority(event);
    if (!knowsDecision && isAllRead) {
      this.findings.blame("only-decided-is-applied", event, { kind: "decision-unheard", slot }, { index: slot });
    }
    if (leads !== undefined && slot > decided && this.proposalAt(leads, slot)?.command === command)
      this.checkLeaderDecision(event, leads, observed, isAllRead);
    const first = this.applied.get(slot);
    if (first === undefined) this.applied.set(slot, event);
    else if (canonical(first.command) !== command) this.reportDifferentApplies(first, event, isAllRead);
  }

  /** Checks a leader that applies its own proposal without having been told that the slot is decided. */
  private checkLeaderDecision(
    event: EventOf<"apply">,
    ballot: number,
    observed: ObservedPaxosServer,
    isAllRead: boolean,
  ): void {
    const { server, index: slot, n } = event;
    const { acceptor, incarnation } = observed;
    const others = [...this.proposalAt(ballot, slot)!.acceptors].filter((id) => id !== server).length;
    const { needed } = this;
    // If the other servers alone are one short of a majority, the leader must have accepted its own proposal.
    if (others === needed)
      acceptor.recordAcceptance(ballot, [{ slot, command: canonical(event.command) }], {
        incarnation,
        n,
        verb: "decided",
      });
    if (others >= needed || !isAllRead || this.hasMajority(event)) return;
    this.findings.blame(
      "majority-decides",
      event,
      { kind: "too-few-acceptances", slot, ballot, others, needed },
      { index: slot },
    );
  }

  /**
   * Reports two servers that apply different commands. This is only a hint, because the real culprit may be a leader.
   */
  private reportDifferentApplies(first: EventOf<"apply">, second: EventOf<"apply">, isAllRead: boolean): void {
    const [firstHasMajority, secondHasMajority] = [first, second].map((event) => this.hasMajority(event));
    if (firstHasMajority === secondHasMajority) return;
    const event = firstHasMajority ? second : first;
    const { index, command } = event;
    const proposedSlot = Math.min(...this.proposalsOf(command).map(({ slot }) => slot));
    if (proposedSlot > index && proposedSlot < Infinity) {
      const followsSnapshot = this.snapshots.has(proposedSlot - 1);
      const rule = followsSnapshot ? "decisions-reach-everybody" : "applied-once-in-order";
      return this.findings.blame(
        rule,
        event,
        { kind: "applied-too-early", slot: index, proposedSlot, followsSnapshot },
        { index, isHint: true },
      );
    }
    if (!isAllRead) return;
    this.findings.blame(
      "only-decided-is-applied",
      event,
      { kind: "applied-without-majority", slot: index, command },
      { index, isHint: true },
    );
  }

  private proposalsOf(command: string): Proposal[] {
    return [...this.proposals.values()].filter((each) => each.command === canonical(command));
  }

  /** Whether a majority is known to have accepted this command with one ballot. The proposer counts as accepting it. */
  private hasMajority({ index, command }: EventOf<"apply">): boolean {
    return this.proposalsOf(command).some(({ slot, acceptors }) => slot === index && acceptors.size >= this.needed);
  }
}
