/**
 * Records each rule that a Multi-Paxos server certainly breaks. It ignores messages whose format differs from the
 * starter's.
 */
import { counted } from "../../base/text/counted";
import { canonical } from "../../engine/trace/canonical";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { Findings } from "../finding";
import { Acceptor } from "./acceptor";
import { Candidacy } from "./candidacy";
import { replyOf, requestOf, type Promised, type PaxosReply, type PaxosRequest } from "../../protocols/px/message";
import type { PaxosRuleName } from "./rule";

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

interface SeenPaxosServer {
  incarnation: number;
  bootedAt: number;
  acceptor: Acceptor;
  candidacy?: Candidacy;
  /** The ballot with which the server leads, according to `getState`. */
  leads?: number | undefined;
  /**
   * The highest slot that the server knows to be decided. We keep it across restarts, since the server may have saved
   * it.
   */
  decided: number;
}

export class PaxosWatch {
  readonly findings: Findings<PaxosRuleName>;
  readonly calls = new Map<number, PaxosCall>();
  /** The servers known to have accepted each proposal, keyed by `ballot slot`. */
  private readonly acceptors = new Map<string, Set<NodeId>>();
  /** The first apply event for each slot. */
  private readonly applied = new Map<number, EventOf<"apply">>();
  /** Each leader's last rejected ballot, and the higher ballot that the acceptor had promised. */
  readonly refused = new Map<NodeId, { ballot: number; higher: number }>();
  /** The number of replica messages that can't be read. */
  unread = 0;
  private readonly seen: SeenPaxosServer[];
  /** The proposed commands, keyed by `ballot slot`. */
  private readonly proposals = new Map<string, string>();
  private readonly proposers = new Map<string, NodeId>();
  /** The last slot of each of the service's snapshots. */
  private readonly snapshots = new Set<number>();

  /** @param needed the number of other servers that form a majority together with the leader */
  constructor(
    readonly servers: number,
    private readonly needed: number,
  ) {
    this.findings = new Findings(servers);
    this.seen = Array.from({ length: servers }, () => ({
      incarnation: 0,
      bootedAt: 0,
      acceptor: new Acceptor(),
      decided: 0,
    }));
  }

  see(event: TraceEvent): void {
    if (!("server" in event) || event.server >= this.servers) return;
    const { kind, server } = event;
    if (kind === "boot") {
      Object.assign(this.seen[server], {
        incarnation: event.incarnation,
        bootedAt: event.n,
        leads: undefined,
        candidacy: undefined,
      });
    }
    if (kind === "snapshot") this.snapshots.add(event.index);
    if (kind === "send") this.send(event);
    if (kind === "deliver") this.deliver(event);
    if (kind === "answer") this.answer(event);
    if (kind === "return") this.return(event);
    if (kind === "state") this.state(event);
    if (kind === "apply") this.apply(event);
  }

  private send(event: EventOf<"send">): void {
    if (event.to >= this.servers || !event.method.startsWith("Replica.")) return;
    const request = requestOf(event);
    if (request === undefined) return void this.unread++;
    this.calls.set(event.call, { send: event, request, answers: [], arrivals: [] });
    const { candidacy, acceptor } = this.seen[event.server];
    if (request.kind === "prepare" && request.ballot > (candidacy?.ballot ?? -1)) {
      this.seen[event.server].candidacy = new Candidacy(request.ballot, this.needed, acceptor);
    }
    if (request.kind === "accept") this.proposes(event, request);
  }

  private deliver({ server, call, n }: EventOf<"deliver">): void {
    this.calls.get(call)?.arrivals.push(n);
    const request = this.calls.get(call)?.request;
    const seen = this.seen[server];
    if (request?.kind === "accept") seen.decided = Math.max(seen.decided, request.decided ?? Infinity);
    if (request?.kind === "decide") seen.decided = Math.max(seen.decided, lastOf(request));
  }

  private proposes(event: EventOf<"send">, { ballot, proposals }: PaxosRequest & { kind: "accept" }): void {
    const { server } = event;
    const { acceptor, candidacy } = this.seen[server];
    const who = this.findings.name(server);
    for (const { slot, command } of proposals) {
      const key = `${ballot} ${slot}`;
      const before = this.proposals.get(key);
      if (before !== undefined && before !== command) {
        const first = this.proposers.get(key)!;
        const what = `${who} proposes ${command} for slot ${slot} with ballot ${ballot}, but ${first === server ? "it" : this.findings.name(first)} had already proposed ${before}`;
        const rule = first === server ? "one-command-for-ballot-and-slot" : "ballots-are-unique";
        this.findings.add(rule, event, [server], what, { index: slot });
      }
      if (before !== undefined) continue;
      this.proposals.set(key, command);
      this.proposers.set(key, server);
      if (candidacy?.ballot === ballot) this.takesOver(event, candidacy, slot, command);
      acceptor.proposed.set(slot, ballot);
    }
  }

  /**
   * Checks a leader's first proposal for a slot. If a command may already be decided there, the leader must propose it
   * again.
   */
  private takesOver(event: EventOf<"send">, candidacy: Candidacy, slot: number, command: string): void {
    const { server } = event;
    const who = this.findings.name(server);
    const proposal = `${who} proposes ${command} for slot ${slot} with ballot ${candidacy.ballot}`;
    const owed = candidacy.owedAt(slot);
    if (owed.length > 0 && !owed.includes(command)) {
      const what = `${proposal}, but the promises reported ${owed[0]} for that slot`;
      this.findings.add("highest-ballot-wins", event, [server], what, { index: slot });
    }
    const own = candidacy.ownAt(slot);
    if (own === undefined || own.command === command) return;
    const isForgotten = own.incarnation !== this.seen[server].incarnation;
    const what = `${proposal}, but it had ${own.verb} ${own.command} for that slot with ballot ${own.ballot}${isForgotten ? " before it crashed" : ""}`;
    this.findings.add(isForgotten ? "saved-before-answered" : "highest-ballot-wins", event, [server], what, {
      index: slot,
    });
  }

  private answer(event: EventOf<"answer">): void {
    const call = this.calls.get(event.call);
    if (call === undefined) return;
    const reply = replyOf(event.reply);
    const arrival = call.arrivals.shift() ?? event.n;
    if (reply === undefined) return void (call.request.kind !== "decide" && event.reply !== "null" && this.unread++);
    call.answers.push(reply);
    const { request } = call;
    const { acceptor, incarnation } = this.seen[event.server];
    if (request.kind === "prepare") {
      if (reply.promise === undefined) return;
      this.promises(event, call.send.server, { ...request, arrival }, reply.promise);
      acceptor.promises(request.ballot, { incarnation, n: event.n });
    } else if (request.kind === "accept" && reply.promised <= request.ballot) {
      if (acceptor.promised.n < arrival) this.accepts(event, request.ballot, reply);
      acceptor.accepts(request.ballot, request.proposals, { incarnation, n: event.n, verb: "accepted" });
    }
  }

  /** Checks a promise: its ballot must be the highest so far, and it must report the accepted commands. */
  private promises(
    event: EventOf<"answer">,
    candidate: NodeId,
    { ballot, from, arrival }: PaxosRequest & { kind: "prepare"; arrival: number },
    promise: Promised,
  ): void {
    const { server } = event;
    const { acceptor, incarnation } = this.seen[server];
    const [who, whom] = [this.findings.name(server), this.findings.name(candidate)];
    if (acceptor.promised.ballot > ballot && acceptor.promised.n < arrival) {
      const rule =
        acceptor.promised.incarnation === incarnation ? "promise-only-higher-ballots" : "saved-before-answered";
      const what = `${who}, which has promised ballot ${acceptor.promised.ballot}, promises ballot ${ballot} to ${whom}`;
      this.findings.add(rule, event, [server], what, { term: ballot, ranAt: this.lostAt(server, acceptor.promised) });
    }
    const other = acceptor.promisedTo.get(ballot);
    if (other !== undefined && other !== candidate) {
      const what = `${whom} and ${this.findings.name(other)} both run for leader with ballot ${ballot}, and ${who} promises it to both`;
      this.findings.add("ballots-are-unique", event, [candidate, other], what, { term: ballot });
    }
    acceptor.promisedTo.set(ballot, candidate);
    const omitted = acceptor.omittedIn(promise, from, arrival);
    if (omitted === undefined) return;
    const rule = omitted.incarnation === incarnation ? "promise-tells-what-was-accepted" : "saved-before-answered";
    const what = `${who} promises ballot ${ballot} to ${whom}, but doesn't report that it has ${omitted.verb} ${omitted.command} for slot ${omitted.slot} with ballot ${omitted.ballot}`;
    this.findings.add(rule, event, [server], what, { index: omitted.slot, ranAt: this.lostAt(server, omitted) });
  }

  private accepts(event: EventOf<"answer">, ballot: number, reply: PaxosReply): void {
    const { server } = event;
    const { acceptor, incarnation } = this.seen[server];
    if (acceptor.promised.ballot <= ballot) return;
    const isSameLife = acceptor.promised.incarnation === incarnation;
    const rule = isSameLife ? "accept-at-the-promise-or-above" : "saved-before-answered";
    const what = `${this.findings.name(server)}, which has promised ballot ${acceptor.promised.ballot}, replies to a proposal with ballot ${ballot}, and its reply says promised: ${reply.promised}`;
    this.findings.add(rule, event, [server], what, { term: ballot, ranAt: this.lostAt(server, acceptor.promised) });
  }

  private return(event: EventOf<"return">): void {
    const call = this.calls.get(event.call);
    if (call?.request.kind === "accept") return this.accepted(event, call, call.request);
    const promise = call?.answers.find((each) => each.promise !== undefined)?.promise;
    if (call?.request.kind !== "prepare" || promise === undefined) return;
    const seen = this.seen[event.server];
    seen.decided = Math.max(seen.decided, ...call.answers.map((each) => (each.promise ? lastOf(each.promise) : 0)));
    const { candidacy } = seen;
    if (candidacy?.ballot === call.request.ballot && event.from !== event.server)
      candidacy.hear(event.from, promise, call.answers.length === 1);
  }

  private accepted(
    { from }: EventOf<"return">,
    call: PaxosCall,
    { ballot, proposals }: PaxosRequest & { kind: "accept" },
  ): void {
    if (!call.answers.some(({ promised }) => promised <= ballot)) {
      this.refused.set(call.send.server, { ballot, higher: Math.max(...call.answers.map(({ promised }) => promised)) });
      return;
    }
    for (const { slot } of proposals) this.acceptorsOf(ballot, slot).add(from);
  }

  /**
   * For state lost in a crash, returns the event that should have saved it and the boot that should have restored it.
   */
  private lostAt(server: NodeId, { incarnation, n }: { incarnation: number; n: number }): number[] | undefined {
    const seen = this.seen[server];
    return incarnation === seen.incarnation ? undefined : [n, seen.bootedAt];
  }

  private acceptorsOf(ballot: number, slot: number): Set<NodeId> {
    const key = `${ballot} ${slot}`;
    const known = this.acceptors.get(key) ?? new Set<NodeId>();
    this.acceptors.set(key, known);
    return known;
  }

  private apply(event: EventOf<"apply">): void {
    const { server, index: slot } = event;
    const command = canonical(event.command);
    const { leads, decided } = this.seen[server];
    const knowsDecision = slot <= decided || leads !== undefined || this.servers === 1 || this.hasMajority(event);
    if (!knowsDecision && this.unread === 0) {
      const what = `${this.findings.name(server)} applies slot ${slot}, but no server has told it that the slot is decided`;
      this.findings.add("only-decided-is-applied", event, [server], what, { index: slot });
    }
    if (leads !== undefined && slot > decided && this.proposals.get(`${leads} ${slot}`) === command)
      this.decides(event, leads);
    const first = this.applied.get(slot);
    if (first === undefined) this.applied.set(slot, event);
    else if (canonical(first.command) !== command) this.differ(first, event);
  }

  /** Checks a leader that applies its own proposal without having been told that the slot is decided. */
  private decides(event: EventOf<"apply">, ballot: number): void {
    const { server, index: slot, n } = event;
    const { acceptor, incarnation } = this.seen[server];
    const others = [...this.acceptorsOf(ballot, slot)].filter((id) => id !== server).length;
    const { needed } = this;
    // If the other servers alone are one short of a majority, the leader must have accepted its own proposal.
    if (others === needed)
      acceptor.accepts(ballot, [{ slot, command: canonical(event.command) }], { incarnation, n, verb: "decided" });
    if (others >= needed || this.unread > 0 || this.hasMajority(event)) return;
    const what = `${this.findings.name(server)} applies slot ${slot} after ${counted(others, "other server")} accepted it with ballot ${ballot}, but a majority needs ${counted(needed, "other server")}`;
    this.findings.add("majority-decides", event, [server], what, { index: slot });
  }

  /**
   * Reports two servers that apply different commands. This is only a hint, because the real culprit may be a leader.
   */
  private differ(first: EventOf<"apply">, second: EventOf<"apply">): void {
    const [isFirst, isSecond] = [first, second].map((event) => this.hasMajority(event));
    if (isFirst === isSecond) return;
    const { server, index, command, n, atUs } = isFirst ? second : first;
    const place = this.placeOf(canonical(command));
    if (place > index && place < Infinity) {
      const isForgotten = this.snapshots.has(place - 1);
      const rule = isForgotten ? "decisions-reach-everybody" : "applied-once-in-order";
      const what = `${this.findings.name(server)} applies the command from slot ${place} at slot ${index}`;
      const why = isForgotten ? `, and a snapshot ends at slot ${place - 1}` : "";
      return this.findings.add(rule, { n, atUs }, [server], `${what}${why}`, { index, isHint: true });
    }
    const what = `${this.findings.name(server)} applies ${command} at slot ${index}, but no leader has seen a majority accept that command`;
    this.findings.add("only-decided-is-applied", { n, atUs }, [server], what, { index, isHint: true });
  }

  /** Returns the lowest slot for which any server proposed this command. */
  private placeOf(command: string): number {
    const slots = [...this.proposals].flatMap(([key, proposed]) =>
      proposed === command ? [Number(key.split(" ")[1])] : [],
    );
    return Math.min(...slots);
  }

  /** Whether a majority is known to have accepted this command with one ballot. The proposer counts as accepting it. */
  private hasMajority({ index, command }: EventOf<"apply">): boolean {
    return [...this.proposals].some(([key, proposed]) => {
      const isIt = key.endsWith(` ${index}`) && proposed === canonical(command);
      return isIt && (this.acceptors.get(key)?.size ?? 0) >= this.needed;
    });
  }

  private state(event: EventOf<"state">): void {
    const { server, term, isLeader } = event;
    const seen = this.seen[server];
    const isNew = isLeader && seen.leads !== term;
    seen.leads = isLeader ? term : undefined;
    if (!isNew || this.unread > 0) return;
    const { ballot = term, promisers = 0 } = seen.candidacy ?? {};
    const { needed } = this;
    if (promisers >= needed && ballot === term) return;
    const but =
      ballot === term
        ? `${counted(promisers, "other server has", "other servers have")} promised that ballot`
        : `its last Prepare had ballot ${ballot}`;
    const what = `${this.findings.name(server)} reports in getState that it leads with ballot ${term}, but ${but}`;
    this.findings.add("majority-promises", event, [server], what, { term });
  }
}

/** Returns the highest slot that a message reports as decided. */
function lastOf({ decided, snapshot }: Pick<Promised, "decided" | "snapshot">): number {
  return Math.max(snapshot, ...decided.map(({ slot }) => slot));
}
