/** Queries about the commands that leaders accept, and about the messages that carry them. */
import type { Delivery, EventOf, NodeId, RunView } from "raftlab/kit";
import { acceptedIn, type Accepted } from "./accepted-entries";
import { allAppliedAt, appliedAt, nextElection, releasedMessages } from "./history";

/** Whether a request contains a proposal's command, even in nested JSON. */
export function carries({ args }: EventOf<"send">, { command }: Accepted): boolean {
  return args.includes(command) || args.includes(JSON.stringify(command).slice(1, -1));
}

/** Whether a server made a proposal, or got it in a request before event `n`. */
export function hasProposal(run: RunView, server: NodeId, proposal: Accepted, n: number): boolean {
  if (server === proposal.server) return true;
  const calls = new Set(run.between("deliver", server, proposal.n, n).map(({ call }) => call));
  return run.between("send", proposal.server, 0, n).some((sent) => calls.has(sent.call) && carries(sent, proposal));
}

/** Returns the held requests that delivered a proposal from its leader, each with the proposal's index. */
export function lateProposals(run: RunView): (Delivery & { index: number })[] {
  const proposals = acceptedIn(run);
  return releasedMessages(run).flatMap((late) =>
    proposals
      .filter(({ server, term }) => server === late.from && term === late.sender.term)
      .filter((proposal) => late.sent.kind === "send" && carries(late.sent, proposal))
      .map(({ index }) => ({ ...late, index })),
  );
}

/**
 * Two leaders proposed commands for one index. The newer one is committed, but only its leader knows that at
 * `election`.
 */
export interface Conflict {
  older: Accepted;
  newer: Accepted;
  election: EventOf<"state">;
}

export function conflictsIn(run: RunView): Conflict[] {
  const latest = new Map<number, Accepted>();
  return acceptedIn(run).flatMap((newer) => {
    const { server, index } = newer;
    const older = latest.get(index);
    latest.set(index, newer);
    const election = older && nextElection(run, newer.n);
    if (!older || !election || election.server === server || appliedAt(run, server, election.n) < index) return [];
    const informed = allAppliedAt(run, election.n).filter((applied) => applied >= index);
    return informed.length === 1 ? { older, newer, election } : [];
  });
}
