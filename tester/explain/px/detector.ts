/**
 * Reads the trace of a Multi-Paxos run event by event, and records each rule about promises and proposals that a server
 * certainly breaks. decisions.ts checks the applies. Both ignore messages whose format differs from the starter code's.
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
import { Candidacy } from "./candidacy";
import type { PaxosMistake } from "./mistakes";
import type { PaxosRuleName } from "./rule";
import { Decisions } from "./decisions";
import type { ObservedPaxosServer } from "./observed-server";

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
 * getState reports, and its `term` is the ballot. An incarnation is a server's life from one boot to the next crash: a
 * server that contradicts an earlier incarnation has failed to save its state.
 */
export class PaxosWatch {
  readonly findings = new Findings<PaxosRuleName, PaxosMistake>();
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
    const { kind, server } = event;
    if (kind === "boot") {
      Object.assign(this.observed[server], {
        incarnation: event.incarnation,
        bootedAt: event.n,
        leads: undefined,
        candidacy: undefined,
      });
    }
    if (kind === "snapshot") this.decisions.snapshots.add(event.index);
    if (kind === "send") this.onSend(event);
    if (kind === "deliver") this.onDeliver(event);
    if (kind === "answer") this.onAnswer(event);
    if (kind === "return") this.onReturn(event);
    if (kind === "state") this.onState(event);
    if (kind === "apply") this.decisions.checkApply(event, this.observed[server], this.unreadableCount === 0);
  }

  private onSend(event: EventOf<"send">): void {
    if (event.to >= this.run.servers || !event.method.startsWith("Replica.")) return;
    const request = parseRequest(event);
    if (request === undefined) {
      this.unreadableCount++;
      return;
    }
    this.calls.set(event.call, { send: event, request, answers: [], arrivals: [] });
    const { candidacy, acceptor } = this.observed[event.server];
    if (request.kind === "prepare" && request.ballot > (candidacy?.ballot ?? -1)) {
      this.observed[event.server].candidacy = new Candidacy(request.ballot, this.needed, acceptor);
    }
    if (request.kind === "accept") this.onProposals(event, request);
  }

  private onDeliver({ server, call, n }: EventOf<"deliver">): void {
    this.calls.get(call)?.arrivals.push(n);
    const request = this.calls.get(call)?.request;
    const observed = this.observed[server];
    // If the request doesn't say how far the log is decided, assume that any slot may be, so that no apply is blamed
    // wrongly.
    if (request?.kind === "accept") observed.decided = Math.max(observed.decided, request.decided ?? Infinity);
    if (request?.kind === "decide") observed.decided = Math.max(observed.decided, lastDecidedSlot(request));
  }

  private onProposals(event: EventOf<"send">, { ballot, proposals }: PaxosRequest & { kind: "accept" }): void {
    const { server } = event;
    const { acceptor, candidacy } = this.observed[server];

    for (const { slot, command } of proposals) {
      const proposed = { slot, command, ballot };
      const firstProposal = this.decisions.proposalAt(ballot, slot);
      if (firstProposal !== undefined && firstProposal.command !== command) {
        const proposer = firstProposal.proposer === server ? undefined : firstProposal.proposer;
        const rule = proposer === undefined ? "one-command-for-ballot-and-slot" : "ballots-are-unique";
        this.findings.blame(
          rule,
          event,
          { kind: "second-proposal", proposed, first: firstProposal.command, proposer },
          { index: slot },
        );
      }
      if (firstProposal !== undefined) continue;
      this.decisions.recordProposal(server, proposed);
      if (candidacy?.ballot === ballot) this.checkFirstProposal(event, candidacy, slot, command);
      acceptor.proposed.set(slot, ballot);
    }
  }

  /**
   * Checks a leader's first proposal for a slot. If a command may already be decided there, the leader must propose it
   * again.
   */
  private checkFirstProposal(event: EventOf<"send">, candidacy: Candidacy, slot: number, command: string): void {
    const { server } = event;
    const proposed = { slot, command, ballot: candidacy.ballot };
    const allowed = candidacy.allowedCommandsAt(slot);
    if (allowed.length > 0 && !allowed.includes(command)) {
      this.findings.blame(
        "highest-ballot-wins",
        event,
        { kind: "promises-ignored", proposed, newest: allowed[0] },
        { index: slot },
      );
    }
    const own = candidacy.ownNewerAcceptanceAt(slot);
    if (own === undefined || own.command === command) return;
    const isForgotten = own.incarnation !== this.observed[server].incarnation;
    this.findings.blame(
      isForgotten ? "saved-before-answered" : "highest-ballot-wins",
      event,
      { kind: "own-acceptance-ignored", proposed, own, isForgotten },
      {
        index: slot,
        ...(isForgotten && { ranAt: [event.n, this.observed[server].bootedAt] }),
      },
    );
  }

  private onAnswer(event: EventOf<"answer">): void {
    const call = this.calls.get(event.call);
    if (call === undefined) return;
    const reply = parseReply(event.reply);
    const arrival = call.arrivals.shift() ?? event.n;
    if (reply === undefined) {
      if (call.request.kind !== "decide" && event.reply !== "null") this.unreadableCount++;
      return;
    }
    call.answers.push(reply);
    const { request } = call;
    const { acceptor, incarnation } = this.observed[event.server];
    if (request.kind === "prepare") {
      if (reply.promise === undefined) return;
      this.checkPromise(event, call.send.server, { ...request, arrival }, reply.promise);
      acceptor.recordPromise(request.ballot, { incarnation, n: event.n });
    } else if (request.kind === "accept" && reply.promised <= request.ballot) {
      if (acceptor.promised.n < arrival) this.checkAcceptance(event, request.ballot, reply);
      acceptor.recordAcceptance(request.ballot, request.proposals, { incarnation, n: event.n, verb: "accepted" });
    }
  }

  /** Checks a promise: its ballot must be the highest so far, and it must report the accepted commands. */
  private checkPromise(
    event: EventOf<"answer">,
    candidate: NodeId,
    { ballot, from, arrival }: PaxosRequest & { kind: "prepare"; arrival: number },
    promise: Promised,
  ): void {
    const { server } = event;
    const { acceptor, incarnation } = this.observed[server];
    if (acceptor.promised.ballot > ballot && acceptor.promised.n < arrival) {
      const rule =
        acceptor.promised.incarnation === incarnation ? "promise-only-higher-ballots" : "saved-before-answered";
      this.findings.blame(
        rule,
        event,
        { kind: "lower-ballot-promised", ballot, promised: acceptor.promised.ballot, candidate },
        { term: ballot, ranAt: this.lostStateEvents(server, acceptor.promised) },
      );
    }
    const other = acceptor.promisedTo.get(ballot);
    if (other !== undefined && other !== candidate) {
      const mistake = { kind: "shared-ballot", ballot, rival: other, acceptor: server } as const;
      this.findings.add("ballots-are-unique", event, [candidate, other], mistake, { term: ballot });
    }
    acceptor.promisedTo.set(ballot, candidate);
    const omitted = acceptor.findOmitted(promise, from, arrival);
    if (omitted === undefined) return;
    const rule = omitted.incarnation === incarnation ? "promise-tells-what-was-accepted" : "saved-before-answered";
    this.findings.blame(
      rule,
      event,
      { kind: "acceptance-omitted", ballot, candidate, omitted },
      { index: omitted.slot, ranAt: this.lostStateEvents(server, omitted) },
    );
  }

  /** Checks an acceptance: its ballot must not be below the one that the server has promised. */
  private checkAcceptance(event: EventOf<"answer">, ballot: number, reply: PaxosReply): void {
    const { server } = event;
    const { acceptor, incarnation } = this.observed[server];
    if (acceptor.promised.ballot <= ballot) return;
    const isSameLife = acceptor.promised.incarnation === incarnation;
    const rule = isSameLife ? "accept-at-the-promise-or-above" : "saved-before-answered";
    this.findings.blame(
      rule,
      event,
      { kind: "lower-ballot-accepted", ballot, promised: acceptor.promised.ballot, replied: reply.promised },
      { term: ballot, ranAt: this.lostStateEvents(server, acceptor.promised) },
    );
  }

  private onReturn(event: EventOf<"return">): void {
    const call = this.calls.get(event.call);
    if (call?.request.kind === "accept") return this.onAcceptReply(event, call, call.request);
    const promise = call?.answers.find((each) => each.promise !== undefined)?.promise;
    if (call?.request.kind !== "prepare" || promise === undefined) return;
    const observed = this.observed[event.server];
    observed.decided = Math.max(
      observed.decided,
      ...call.answers.map((each) => (each.promise ? lastDecidedSlot(each.promise) : 0)),
    );
    const { candidacy } = observed;
    if (candidacy?.ballot === call.request.ballot && event.from !== event.server)
      candidacy.recordPromise(event.from, promise, call.answers.length === 1);
  }

  private onAcceptReply(
    { from }: EventOf<"return">,
    call: PaxosCall,
    { ballot, proposals }: PaxosRequest & { kind: "accept" },
  ): void {
    // A reply that can't be read is neither an acceptance nor a refusal.
    if (call.answers.length === 0) return;
    if (!call.answers.some(({ promised }) => promised <= ballot)) {
      this.refused.set(call.send.server, { ballot, higher: Math.max(...call.answers.map(({ promised }) => promised)) });
      return;
    }
    for (const { slot } of proposals) this.decisions.proposalAt(ballot, slot)!.acceptors.add(from);
  }

  /**
   * For state lost in a crash, returns the event that should have saved it and the boot that should have restored it.
   */
  private lostStateEvents(
    server: NodeId,
    { incarnation, n }: { incarnation: number; n: number },
  ): number[] | undefined {
    const observed = this.observed[server];
    return incarnation === observed.incarnation ? undefined : [n, observed.bootedAt];
  }

  private onState(event: EventOf<"state">): void {
    const { server, term, isLeader } = event;
    const observed = this.observed[server];
    const isNew = isLeader && observed.leads !== term;
    observed.leads = isLeader ? term : undefined;
    if (!isNew || this.unreadableCount > 0) return;
    const { ballot = term, promiseCount = 0 } = observed.candidacy ?? {};
    const { needed } = this;
    if (promiseCount >= needed && ballot === term) return;
    const mistake: PaxosMistake =
      ballot === term
        ? { kind: "too-few-promises", ballot, promises: promiseCount }
        : { kind: "leads-with-other-ballot", ballot: term, prepared: ballot };
    this.findings.blame("majority-promises", event, mistake, { term });
  }
}

/** Returns the highest slot that a message reports as decided. */
function lastDecidedSlot({ decided, snapshot }: Pick<Promised, "decided" | "snapshot">): number {
  return Math.max(snapshot, ...decided.map(({ slot }) => slot));
}
