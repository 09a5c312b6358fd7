/**
 * Finds the membership changes in a failed Raft run, for its report: who the voters were, and what became of a
 * change that wasn't committed.
 */
import type { Voters } from "../../../engine/trace/voters";
import type { Violation } from "../../../laws/violation";
import { votersAtStart } from "../../../protocols/protocols";
import type { TraceIndex } from "../../trace-index";

export interface VoterHistory {
  /** The last committed voters, and the index of their change. It is 0 for those at the start. */
  committed: Voters["history"][number];
  /** A change after that one. */
  later: (Voters["changes"][number] & { isOpen: boolean }) | undefined;
}

/** Finds who the voters were, and which change was open or lost. Returns undefined if no leader has accepted one. */
export function findVoterHistory(run: TraceIndex, violation: Violation): VoterHistory | undefined {
  const voters = votersAtStart(run.events);
  if (!voters.mayChange) return undefined;
  // Skip the turn of the violation, which may have wrongly accepted or committed a change.
  const last = run.events.at(violation.n);
  const violatingTurnStart = (last && run.turnOf(last)?.trigger.n) ?? violation.n;
  for (const event of run.events.slice(0, violatingTurnStart)) voters.see(event);
  return voters.haveChanged
    ? { committed: voters.history.at(-1)!, later: findLaterChange(voters, violation) }
    : undefined;
}

/** Finds a change after the last committed one. It prefers the newest change of a server in the violation. */
function findLaterChange({ changes, open, history }: Voters, { servers }: Violation): VoterHistory["later"] {
  const later = changes.filter(({ index }) => index > history.at(-1)!.index && index < Infinity);
  const change = later.findLast(({ server }) => servers.includes(server)) ?? later.at(-1);
  return change && { ...change, isOpen: open.includes(change) };
}
