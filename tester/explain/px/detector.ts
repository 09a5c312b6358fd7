/**
 * Reads the trace of a Multi-Paxos run event by event, and keeps what it reveals about each server and RPC. It passes
 * that to checks.ts and decisions.ts, which record the rules that a server certainly breaks.
 * A message whose format differs from the starter code's is only counted.
 */
import type { EventOf, Naming, NodeId, TraceEvent } from "../../engine/trace/event";
import {
  parseReply,
  parseRequest,
  type PaxosReply,
  type PaxosRequest,
  type Promised,
} from "../../protocols/px/message";
import { Findings } from "../finding";
import { Acceptor } from "./acceptor";
import { checkPromise, checkAcceptance, checkLaterProposal, checkFirstProposal, checkNewLeader } from "./checks";
import { Candidacy } from "./candidacy";
import type { Proposed } from "./mistakes";
import { Decisions } from "./decisions";
import type { ObservedPaxosServer, PaxosFindings } from "./observed-server";

interface PaxosCall {
  send: EventOf<"send">;
  request: PaxosRequest;
  /** The replies. A duplicated request has several, and the sender may have received any of them. */
  answers: PaxosReply[];
  /**
   * The events at which the request arrived. A handler that replies later is bound only by promises made before then.
   */
  arrivals: number[];
}

/**
 * Follows a run and collects the rules that it breaks. An RPC has four events: `send` and `deliver` of the request,
 * then `answer` when the reply is sent, and `return` when it arrives. A `state` event is a change in what
 * getState reports, and its `term` is the ballot.
 */
export class PaxosWatch {
  readonly findings: PaxosFindings = new Findings();
  readonly calls = new Map<number, PaxosCall>();

  /** Each leader's last rejected ballot, and the higher ballot that the acceptor had promised. */
  readonly refused = new Map<NodeId, { ballot: number; higher: number }>();
  /** The number of replica messages that can't be read. */
  unreadableCount = 0;
  private readonly observed: ObservedPaxosServer[];
  private readonly decisions: Decisions;

  /** @param needed the number of other servers that form a majority together with the leader */
  constructor(
    private readonly run: Naming,
    private readonly needed: number,
  ) {
    this.decisions = new Decisions(this.findings, run.servers, needed);
    this.observed = Array.from({ length: run.servers }, () => ({
      incarnation: 0,
      bootedAt: 0,
      acceptor: new Acceptor(),
      decided: 0,
    }));
  }

  see(event: TraceEvent): void {
    if (!("server" in event) || event.server >= this.run.servers) return;
    const server = this.observed[event.server];
    if (event.kind === "boot") this.onBoot(event, server);
    if (event.kind === "snapshot") this.decisions.snapshots.add(event.index);
    if (event.kind === "send") this.onSend(event, server);
    if (event.kind === "deliver") this.onDeliver(event, server);
    if (event.kind === "answer") this.onAnswer(event, server);
    if (event.kind === "return") this.onReturn(event, server);
    if (event.kind === "state") this.onState(event, server);
    if (event.kind === "apply") this.decisions.checkApply(event, server, this.unreadableCount === 0);
  }

  private onBoot({ incarnation, n }: EventOf<"boot">, server: ObservedPaxosServer): void {
    Object.assign(server, { incarnation, bootedAt: n, leads: undefined, candidacy: undefined });
  }

  private onSend(send: EventOf<"send">, server: ObservedPaxosServer): void {
    if (send.to >= this.run.servers || !send.method.startsWith("Replica.")) return;
    const request = parseRequest(send);
    if (request === undefined) {
      this.unreadableCount++;
      return;
    }
    this.calls.set(send.call, { send, request, answers: [], arrivals: [] });
    const { ballot } = request;
    if (request.kind === "prepare" && ballot > (server.candidacy?.ballot ?? -1))
      server.candidacy = new Candidacy(ballot, this.needed, server.acceptor);
    if (request.kind === "accept")
      for (const { slot, command } of request.proposals) this.onProposal(send, { slot, command, ballot }, server);
  }

  private onProposal(send: EventOf<"send">, proposed: Proposed, server: ObservedPaxosServer): void {
    const first = this.decisions.proposalAt(proposed.ballot, proposed.slot);
    if (first !== undefined) return checkLaterProposal(this.findings, send, proposed, first);
    this.decisions.recordProposal(send.server, proposed);
    checkFirstProposal(this.findings, send, proposed, server);
    server.acceptor.proposed.set(proposed.slot, proposed.ballot);
  }

  private onDeliver({ call, n }: EventOf<"deliver">, server: ObservedPaxosServer): void {
    const { arrivals, request } = this.calls.get(call) ?? {};
    arrivals?.push(n);
    // If the request doesn't say how far the log is decided, assume that any slot may be, so that no apply is blamed
    // wrongly.
    if (request?.kind === "accept") server.decided = Math.max(server.decided, request.decided ?? Infinity);
    if (request?.kind === "decide") learnDecisions(server, request);
  }

  private onAnswer(event: EventOf<"answer">, server: ObservedPaxosServer): void {
    const call = this.calls.get(event.call);
    if (call === undefined) return;
    const { request } = call;
    const reply = { event, arrival: call.arrivals.shift() ?? event.n, server, findings: this.findings };
    const parsed = parseReply(event.reply);
    if (parsed === undefined) {
      if (request.kind !== "decide" && event.reply !== "null") this.unreadableCount++;
      return;
    }
    call.answers.push(parsed);
    const when = { incarnation: server.incarnation, n: event.n };
    if (request.kind === "prepare" && parsed.promise !== undefined) {
      checkPromise(reply, request, parsed.promise);
      server.acceptor.recordPromise(request.ballot, when);
    } else if (request.kind === "accept" && parsed.promised <= request.ballot) {
      checkAcceptance(reply, request.ballot, parsed.promised);
      server.acceptor.recordAcceptance(request.ballot, request.proposals, { ...when, verb: "accepted" });
    }
  }

  private onReturn(event: EventOf<"return">, server: ObservedPaxosServer): void {
    const { request, answers = [] } = this.calls.get(event.call) ?? {};
    // A reply that can't be read is neither an acceptance nor a refusal.
    if (request?.kind === "accept" && answers.length > 0) this.onAcceptReply(event, request, answers);
    const promises = answers.flatMap(({ promise }) => promise ?? []);
    if (request?.kind !== "prepare" || promises.length === 0) return;
    for (const promise of promises) learnDecisions(server, promise);
    if (server.candidacy?.ballot === request.ballot && event.from !== event.server)
      server.candidacy.recordPromise(event.from, promises[0], answers.length === 1);
  }

  private onAcceptReply(
    { server, from }: EventOf<"return">,
    { ballot, proposals }: PaxosRequest & { kind: "accept" },
    answers: readonly PaxosReply[],
  ): void {
    const promised = answers.map((each) => each.promised);
    if (Math.min(...promised) > ballot) this.refused.set(server, { ballot, higher: Math.max(...promised) });
    else for (const { slot } of proposals) this.decisions.proposalAt(ballot, slot)?.acceptors.add(from);
  }

  private onState(event: EventOf<"state">, server: ObservedPaxosServer): void {
    const isNewLeader = event.isLeader && server.leads !== event.term;
    server.leads = event.isLeader ? event.term : undefined;
    if (isNewLeader && this.unreadableCount === 0) checkNewLeader(this.findings, event, server, this.needed);
  }
}

/** Notes the highest slot that a message reports as decided. */
function learnDecisions(
  server: ObservedPaxosServer,
  { decided, snapshot }: Pick<Promised, "decided" | "snapshot">,
): void {
  server.decided = Math.max(server.decided, snapshot, ...decided.map(({ slot }) => slot));
}
