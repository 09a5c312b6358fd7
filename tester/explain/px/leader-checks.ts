/** Checks that a server leads only after a majority's promises, and proposes what those promises require. */
import type { EventOf, NodeId } from "../../engine/trace/event";
import type { Proposed } from "./mistakes";
import type { PaxosFindings, ObservedPaxosServer } from "./observed-server";

/** If a command may already be decided in a slot, a leader's first proposal for it must be that command. */
export function checkFirstProposal(
  findings: PaxosFindings,
  event: EventOf<"send">,
  proposed: Proposed,
  { candidacy, incarnation, bootedAt }: ObservedPaxosServer,
): void {
  const { slot: index, command, ballot } = proposed;
  if (candidacy?.ballot !== ballot) return;
  const allowed = candidacy.allowedCommandsAt(index);
  if (allowed.length > 0 && !allowed.includes(command))
    findings.blame("highest-ballot-wins", event, { kind: "promises-ignored", proposed, newest: allowed[0] }, { index });
  const own = candidacy.ownNewerAcceptanceAt(index);
  if (own === undefined || own.command === command) return;
  const isForgotten = own.incarnation !== incarnation;
  const mistake = { kind: "own-acceptance-ignored", proposed, own, isForgotten } as const;
  if (isForgotten) findings.blame("saved-before-answered", event, mistake, { index, ranAt: [event.n, bootedAt] });
  else findings.blame("highest-ballot-wins", event, mistake, { index });
}

/** A later proposal with the same ballot and slot must have the same command as the `first`. */
export function checkLaterProposal(
  findings: PaxosFindings,
  event: EventOf<"send">,
  proposed: Proposed,
  first: { proposer: NodeId; command: string },
): void {
  if (first.command === proposed.command) return;
  const proposer = first.proposer === event.server ? undefined : first.proposer;
  const rule = proposer === undefined ? "one-command-for-ballot-and-slot" : "ballots-are-unique";
  const mistake = { kind: "second-proposal", proposed, first: first.command, proposer } as const;
  findings.blame(rule, event, mistake, { index: proposed.slot });
}

/** @param needed the number of other servers that form a majority together with the leader */
export function checkNewLeader(
  findings: PaxosFindings,
  event: EventOf<"state">,
  { candidacy }: ObservedPaxosServer,
  needed: number,
): void {
  const { term } = event;
  const { ballot = term, promiseCount: promises = 0 } = candidacy ?? {};
  if (ballot !== term)
    findings.blame(
      "majority-promises",
      event,
      { kind: "leads-with-other-ballot", ballot: term, prepared: ballot },
      { term },
    );
  else if (promises < needed)
    findings.blame("majority-promises", event, { kind: "too-few-promises", ballot, promises }, { term });
}
