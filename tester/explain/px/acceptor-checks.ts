/** Checks a Paxos acceptor's replies against what it has promised and accepted before. */
import type { EventOf } from "../../engine/trace/event";
import type { PaxosRequest, Promised } from "../../protocols/px/message";
import type { Blame } from "../finding";
import type { EventInLife } from "./acceptor";
import type { PaxosMistake } from "./mistakes";
import type { ObservedPaxosServer, PaxosFindings } from "./observed-server";
import type { PaxosRuleName } from "./rule";

/** A reply that a server sends. `arrival` is the event at which the request reached it. */
export interface Reply {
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
