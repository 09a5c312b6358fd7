/** The facts of a failed run whose voters change. They name no cause, and read no message's contents. */
import { listed } from "../base/text/shown";
import { nameIn, secondsOf, type NodeId } from "../engine/trace/event";
import { majorityOfEach } from "../engine/trace/majority";
import { configurationsText, Voters } from "../engine/trace/voters";
import type { Violation } from "../laws/violation";
import { absencesAt } from "./absent-servers";
import type { Explanation, Fact } from "./diagnosis";
import { leadersAtEnd, type TraceIndex } from "./trace-index";

/** Long enough to include an election of a slow program. */
const LATELY_US = 4_000_000;

export function voterFacts(run: TraceIndex, violation: Violation): Pick<Explanation, "facts" | "voters"> {
  const voters = new Voters(run.servers);
  // Skip the turn of the violation, which may have wrongly accepted or committed a change.
  const last = run.events.at(violation.n);
  const end = (last && run.turnOf(last)?.trigger.n) ?? violation.n;
  for (const event of run.events.slice(0, end)) voters.see(event);
  const isStuck = violation.law === "leader" || violation.law === "agreement";
  const facts = isStuck ? [waitingLeader(run, voters, violation) ?? recentRequests(run, voters, violation)] : [];
  return { facts, voters: [committedText(run, voters), ...laterChange(run, voters, violation)].join(" ") };
}

function committedText({ run }: TraceIndex, { history }: Voters): string {
  const { index, voters } = history.at(-1)!;
  const since = index === 0 ? "as at the start" : `since index ${index}`;
  return `The voters are ${configurationsText(run, [voters])}, ${since}.`;
}

/** Describes a change after the last committed one. It prefers the newest change of a server in the violation. */
function laterChange(run: TraceIndex, { changes, open, history }: Voters, { servers }: Violation): string[] {
  const later = changes.filter(({ index }) => index > history.at(-1)!.index && index < Infinity);
  const change = later.findLast(({ server }) => servers.includes(server)) ?? later.at(-1);
  if (change === undefined) return [];
  const { server, index, voters } = change;
  const isOpen = open.includes(change);
  const name = `${run.name(server)}'s change to ${configurationsText(run.run, [voters])} at index ${index}`;
  return [`${name} ${isOpen ? "is open" : "lost to a later leader's entry"}.`];
}

/** Finds a leader that hears from enough voters, but doesn't apply a command that it accepted long ago. */
function waitingLeader(run: TraceIndex, { possible }: Voters, { atUs }: Violation): Fact | undefined {
  const leader = leadersAtEnd(run.events)
    .sort((a, b) => a.term - b.term)
    .at(-1);
  if (leader === undefined) return undefined;
  const { server, term, n } = leader;
  const isRecent = (event: { atUs: number }): boolean => event.atUs > atUs - LATELY_US;
  const applied = run.eventsOf("apply", server).at(-1)?.index ?? 0;
  const waiting = run.eventsOf("started", server, n).find(({ isLeader, index }) => isLeader && index > applied);
  const replies = run.eventsOf("return", server, n).filter(isRecent);
  const heard = new Set([server, ...replies.map(({ from }) => from)]);
  if (waiting === undefined || isRecent(waiting) || !majorityOfEach(possible).isMadeBy(heard)) return undefined;
  return {
    kind: replies.length === 0 ? "alone" : "voters-reached",
    text: `${run.name(server)} leads term ${term} and reaches a majority of the voters, but hasn't applied index ${waiting.index}, which it accepted at ${secondsOf(waiting.atUs)}.`,
    nodes: [server],
    at: [(replies.at(-1) ?? waiting).n],
    index: waiting.index,
  };
}

/** The receivers of a server's requests often reveal which configuration it goes by. */
function recentRequests(run: TraceIndex, { committed }: Voters, { atUs, servers }: Violation): Fact {
  const leaders = leadersAtEnd(run.events).map(({ server }) => server);
  const absent = absencesAt(run.events, run.events.length, servers[0]);
  const shown = run.ids.filter((id) => !absent.has(id) && (committed.includes(id) || leaders.includes(id)));
  const clauseOf = (id: NodeId): string => {
    const sent = run.eventsOf("send", id).filter((each) => each.atUs > atUs - LATELY_US);
    const receivers = run.ids.filter((peer) => sent.some(({ to }) => to === peer));
    const who = `${leaders.includes(id) ? "leader " : ""}${run.name(id)}`;
    return `${who} called ${receivers.length === 0 ? "nobody" : listed(receivers.map((peer) => nameIn(run.run, peer)))}`;
  };
  const none = shown.some((id) => leaders.includes(id)) ? "" : "The healthy servers have no leader. ";
  return {
    kind: "recent-requests",
    text: `${none}In the last ${LATELY_US / 1_000_000} s, ${shown.map(clauseOf).join("; ")}.`,
  };
}
