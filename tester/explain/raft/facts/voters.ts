/**
 * Describes the membership changes in a failed Raft run, for its report: who the voters were, and what became of a
 * change that wasn't committed.
 */
import { formatConfiguration } from "../../../engine/trace/configurations";
import type { Voters } from "../../../engine/trace/voters";
import type { Violation } from "../../../laws/violation";
import { votersAtStart } from "../../../protocols/protocols";
import type { TraceIndex } from "../../trace-index";

/** Says who the voters were, and which change was open or lost. Returns undefined if no leader has accepted one. */
export function describeVoters(run: TraceIndex, violation: Violation): string | undefined {
  const voters = votersAtStart(run.events);
  if (!voters.mayChange) return undefined;
  // Skip the turn of the violation, which may have wrongly accepted or committed a change.
  const last = run.events.at(violation.n);
  const violatingTurnStart = (last && run.turnOf(last)?.trigger.n) ?? violation.n;
  for (const event of run.events.slice(0, violatingTurnStart)) voters.see(event);
  return voters.haveChanged
    ? [describeCommittedVoters(run, voters), ...describeLaterChange(run, voters, violation)].join(" ")
    : undefined;
}

function describeCommittedVoters({ run }: TraceIndex, { history }: Voters): string {
  const { index, majority } = history.at(-1)!;
  const since = index === 0 ? "as at the start" : `since index ${index}`;
  return `The voters are ${formatConfiguration(run, majority.voters)}, ${since}.`;
}

/** Describes a change after the last committed one. It prefers the newest change of a server in the violation. */
function describeLaterChange(run: TraceIndex, { changes, open, history }: Voters, { servers }: Violation): string[] {
  const later = changes.filter(({ index }) => index > history.at(-1)!.index && index < Infinity);
  const change = later.findLast(({ server }) => servers.includes(server)) ?? later.at(-1);
  if (change === undefined) return [];
  const { server, index, majority } = change;
  const isOpen = open.includes(change);
  const name = `${run.name(server)}'s change to ${formatConfiguration(run.run, majority.voters)} at index ${index}`;
  return [`${name} ${isOpen ? "is open" : "lost to a later leader's entry"}.`];
}
