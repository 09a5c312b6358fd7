/** Checks the rules of Multi-Paxos for an acceptor and for a leader, against what their messages reveal. */
import type { EventOf, NodeId } from "../../engine/trace/event";
import type { PaxosRequest, Promised } from "../../protocols/px/message";
import type { Blame } from "../finding";
import type { EventInLife } from "./acceptor";
import type { PaxosMistake, Proposed } from "./mistakes";
import type { ObservedPaxosServer, PaxosFindings } from "./observed-server";
import type { PaxosRuleName } from "./rule";

/** A reply that a server sends. `arrival` is the event at which the request reached it. */
interface Reply {
  event: EventOf<"answer">;
  arrival: number;
  server: ObservedPaxosServer;
  findings: PaxosFindings;
}

/** Blames a reply that contradicts an `earlier` one. If the server has crashed since, it has failed to save instead. */
function blame(reply: Reply, rule: PaxosRuleName, earlier: EventInLife, mistake: PaxosMistake, about: Partial<Blame>) {
  const { event, server, findings } = reply;
  if (earlier.incarnation === server.incarnation) findings.blame(rule, event, mistake, about);
  else findings.blame("saved-before-answered", event, mistake, { ...about, ranAt: [earlier.n, server.bootedAt] });
}

/** A promise's ballot must be the highest so far, and it must report the accepted commands from slot `from` on. */
export function checkPromise(
  reply: Reply,
  { ballot, from }: PaxosRequest & { kind: "prepare" },
  promise: Promised,
): void {
  const { event, arrival, server, findings } = reply;
  const { promised, promisedTo } = server.acceptor;
  const candidate = event.to;
  if (promised.ballot > ballot && promised.n < arrival) {
    const mistake = { kind: "lower-ballot-promised", ballot, promised: promised.ballot, candidate } as const;
    blame(reply, "promise-only-higher-ballots", promised, mistake, { term: ballot });
  }
  const rival = promisedTo.get(ballot) ?? candidate;
  if (rival !== candidate) {
    const mistake = { kind: "shared-ballot", ballot, rival, acceptor: event.server } as const;
    findings.add("ballots-are-unique", event, [candidate, rival], mistake, { term: ballot });
  }
  promisedTo.set(ballot, candidate);
  const omitted = server.acceptor.findOmitted(promise, from, arrival);
  if (omitted === undefined) return;
  const mistake = { kind: "acceptance-omitted", ballot, candidate, omitted } as const;
  blame(reply, "promise-tells-what-was-accepted", omitted, mistake, { index: omitted.slot });
}

/** An acceptance's ballot must not be below the one that the server had promised when the request arrived. */
export function checkAcceptance(reply: Reply, ballot: number, replied: number): void {
  const { promised } = reply.server.acceptor;
  if (promised.ballot <= ballot || promised.n >= reply.arrival) return;
  const mistake = { kind: "lower-ballot-accepted", ballot, promised: promised.ballot, replied } as const;
  blame(reply, "accept-at-the-promise-or-above", promised, mistake, { term: ballot });
}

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
