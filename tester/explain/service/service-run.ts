/**
 * Indexes a service's run from the clients' point of view, for its diagnosis: their operations, the RPCs that they
 * sent, and the matching log entries.
 */
import { getOrInsert } from "../../base/get-or-insert";
import { methodName, type EventOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import { groupsIn } from "../../engine/trace/groups";
import { argumentsOf } from "../../engine/trace/operations";
import type { Violation } from "../../laws/violation";
import { isKind, maxBy } from "../search-lists";
import { TraceIndex, type NodeEvent } from "../trace-index";

/** One RPC of a client. If the network duplicated the request, this holds the first arrival and the first reply. */
export interface RpcAttempt {
  send: EventOf<"send">;
  arrival?: EventOf<"deliver">;
  /** Whether `getState` reported the server as leader when the request arrived. */
  isAtLeader?: boolean;
  answer?: EventOf<"answer">;
  isReturned?: true;
}

export type AnsweredAttempt = RpcAttempt & Required<Pick<RpcAttempt, "arrival" | "answer">>;

/** One arrival of a client's request at a server. The network may deliver a request several times. */
export interface Try {
  operation: ServiceOperation;
  send: EventOf<"send">;
  arrival: EventOf<"deliver">;
  /** Whether the server could serve it: it was the leader, or it keeps no log. */
  isAtLeader: boolean;
  answer?: EventOf<"answer"> | undefined;
}

export interface ServiceOperation {
  invoke: EventOf<"invoke">;
  ok?: EventOf<"ok">;
  /** Its requests as the client sent them, including those that were lost. */
  attempts: RpcAttempt[];
  /** Its requests as the servers got them, including duplicates, in the order of their arrival. */
  tries: Try[];
  /** The attempt whose reply made the operation return. */
  endedBy?: AnsweredAttempt | undefined;
  /**
   * Whether a command with this write's value must be this write's. The value may also be another write's, or a key.
   * Then the trace doesn't show at which index the write is.
   */
  isTraceable?: boolean;
  /** The entries of a traceable write: the first apply event for each index. */
  entries: EventOf<"apply">[];
}

export class ServiceRun extends TraceIndex {
  readonly operations: ServiceOperation[] = [];
  /** Each client's most recent operation. */
  private readonly latest = new Map<NodeId, ServiceOperation>();
  private readonly attempts = new Map<number, RpcAttempt>();
  private readonly byCall = new Map<number, ServiceOperation>();
  /** The tries of each call. */
  private readonly copies = new Map<number, Try[]>();
  /** The try of each arrival and each reply, by event number. */
  private readonly tries = new Map<number, Try>();
  /** The traceable writes, keyed by their value as JSON. */
  private readonly writes = new Map<string, ServiceOperation>();
  /** Lists a text once for each time that it is an operation's name, key or value. */
  private readonly uses: ReadonlyMap<string, readonly string[]>;
  private readonly leaders = new Set<NodeId>();

  constructor(events: readonly TraceEvent[], items?: TraceIndex["items"]) {
    super(events, items);
    this.uses = Map.groupBy(
      events.flatMap((each) => (each.kind === "invoke" ? [each.op, each.key, each.value ?? ""] : [])),
      String,
    );
    for (const event of events.filter((each) => "server" in each)) {
      if (event.server < this.servers) this.seeServer(event);
      else this.seeClient(event);
    }
  }

  /** Returns the operation that sent a request. */
  operationOf({ call }: { call: number }): ServiceOperation | undefined {
    return this.byCall.get(call);
  }

  triesOf({ call }: { call: number }): readonly Try[] {
    return this.copies.get(call) ?? [];
  }

  /** Returns the try whose reply made an operation return. */
  decidingTry({ ok, endedBy }: ServiceOperation): Try | undefined {
    return ok && this.tryAt(endedBy?.answer.n);
  }

  /** If event `n` is the arrival of a client's request or the reply to one, returns its try. */
  tryAt(n: number | undefined): Try | undefined {
    return this.tries.get(n ?? -1);
  }

  /**
   * Returns the operation that a violation is about: the one that returned a wrong result, or the one that took
   * longest.
   */
  failedOperation({ n, atUs, law, servers }: Violation): ServiceOperation | undefined {
    const named = this.operations.filter(({ invoke }) => servers.includes(invoke.server));
    if (law === "no-answer-without-majority") return named.findLast(({ ok }) => ok !== undefined);
    if (this.events[n]?.kind !== "unmet") return this.operations.find(({ ok }) => ok?.n === n);
    const waitOf = ({ invoke, ok }: ServiceOperation) => (ok?.atUs ?? atUs) - invoke.atUs;
    const late = named.filter(({ ok }) => ok === undefined || law === "longest-wait");
    return maxBy(late, waitOf);
  }

  /**
   * Returns the last index that a server applied before event `n`. It is unknown right after a restart from a snapshot.
   */
  appliedBy(server: NodeId, n: number): number | undefined {
    const own = this.between(server, 0, n);
    const last = own.findLast(isKind("apply", "applySnapshot", "boot"));
    if (last !== undefined && "index" in last) return last.index;
    return this.restoreBefore(server, n) === undefined ? 0 : undefined;
  }

  /** Returns the event at which a server last restored a snapshot, unless it has since restarted without one. */
  restoreBefore(server: NodeId, n: number): NodeEvent | undefined {
    const own = this.between(server, 0, n);
    const last = own.findLast(isKind("applySnapshot", "boot"));
    const hasSaved = own.some((event) => event.kind === "save" && !!event.snapshot && event.n < (last?.n ?? 0));
    return last?.kind === "applySnapshot" || hasSaved ? last : undefined;
  }

  /** Whether a server keeps a replicated log. The store of Lab 1 doesn't. */
  hasLog(server: NodeId): boolean {
    return groupsIn(this.run).every((group) => !group.isPlain || !group.servers.includes(server));
  }

  /** If `leader` has been replaced since event `n`, returns the leader of its group's latest term. */
  successorOf(leader: NodeId, n: number): NodeId | undefined {
    const group = groupsIn(this.run).find(({ servers }) => servers.includes(leader));
    const elections = this.eventsOf("state").filter(({ isLeader }) => isLeader);
    const own = elections.findLast((event) => event.server === leader && event.n < n)!;
    const later = elections.filter(({ server, term }) => term > own.term && (group?.servers.includes(server) ?? true));
    const latest = later.sort((a, b) => a.term - b.term).at(-1)?.server;
    return latest === leader ? undefined : latest;
  }

  /** Whether a server is leader at the end of the turn in which it sends this reply. */
  leadsAfter(answer: EventOf<"answer">): boolean {
    const end = this.turnOf(answer)?.effects.at(-1) ?? answer;
    return this.eventsOf("state", answer.server, 0, end.n + 1).at(-1)?.isLeader === true;
  }

  /**
   * Returns the first write that is missing from a get's result, although it was applied before the get started and no
   * put can have replaced it.
   */
  findMissedWrite({ invoke, ok }: ServiceOperation): ServiceOperation | undefined {
    const value = ok?.value;
    if (invoke.op !== "get" || ok === undefined || value === undefined) return undefined;
    const ofKey = this.operations.filter((each) => each.invoke.key === invoke.key && each.invoke.n < ok.n);
    const puts = ofKey.filter((each) => each.invoke.op === "put");
    return ofKey
      .filter((write) => write.entries[0]?.n < invoke.n && !value.includes(write.invoke.value!))
      .sort((a, b) => logPositionOf(a) - logPositionOf(b))
      .find((write) => !puts.some((put) => put !== write && mayReplace(put, write, ok.n)));
  }

  private seeServer(event: NodeEvent): void {
    const attempt = "call" in event ? this.attempts.get(event.call) : undefined;
    if (event.kind === "deliver" && attempt !== undefined && attempt.arrival === undefined)
      Object.assign(attempt, { arrival: event, isAtLeader: this.leaders.has(event.server) });
    if (event.kind === "answer" && attempt !== undefined) attempt.answer ??= event;
    if (attempt !== undefined) this.seeTry(event, attempt.send);
    if (event.kind === "crash" || event.kind === "kill" || event.kind === "state") this.leaders.delete(event.server);
    if (event.kind === "state" && event.isLeader) this.leaders.add(event.server);
    if (event.kind === "apply") this.seeEntry(event);
  }

  /** A reply belongs to the copy of the request that began its turn, or else to the oldest copy without a reply. */
  private seeTry(event: NodeEvent, send: EventOf<"send">): void {
    const operation = this.byCall.get(send.call)!;
    if (event.kind === "deliver") {
      const isAtLeader = this.leaders.has(event.server) || !this.hasLog(event.server);
      const copy = { operation, send, arrival: event, isAtLeader };
      operation.tries.push(copy);
      this.tries.set(event.n, copy);
      getOrInsert(this.copies, send.call, () => []).push(copy);
    }
    if (event.kind !== "answer") return;
    const open = this.copies.get(send.call)?.filter(({ answer }) => answer === undefined) ?? [];
    const own = open.find(({ arrival }) => arrival === this.turnOf(event)?.trigger) ?? open.at(0);
    if (own !== undefined) this.tries.set(event.n, Object.assign(own, { answer: event }));
  }

  private seeEntry(event: EventOf<"apply">): void {
    for (const text of textsIn(event.command)) {
      const entries = this.writes.get(text)?.entries;
      if (entries?.every(({ index }) => index !== event.index)) entries.push(event);
    }
  }

  private seeClient(event: NodeEvent): void {
    if (event.kind === "invoke") {
      const isTraceable = !!event.value && this.uses.get(event.value)!.length === 1;
      const invoked = { invoke: event, attempts: [], tries: [], isTraceable, entries: [] };
      this.operations.push(invoked);
      this.latest.set(event.server, invoked);
      if (isTraceable) this.writes.set(JSON.stringify(event.value), invoked);
    }
    // A reply may arrive after its operation has returned.
    const attempt = event.kind === "return" ? this.attempts.get(event.call) : undefined;
    if (attempt !== undefined) attempt.isReturned = true;
    const operation = this.latest.get(event.server);
    if (operation === undefined || operation.ok !== undefined) return;
    if (event.kind === "ok") operation.ok = event;
    if (event.kind === "send") {
      operation.attempts.push({ send: event });
      this.attempts.set(event.call, operation.attempts.at(-1)!);
      this.byCall.set(event.call, operation);
    }
    // A timeout or a failed call came after the last reply, so that reply didn't end the operation.
    if (event.kind === "fire" || event.kind === "noreply") operation.endedBy = undefined;
    if (event.kind === "return")
      operation.endedBy = operation.attempts.find((each) => each === attempt) as AnsweredAttempt | undefined;
  }
}

/**
 * Returns those of an operation's strings that a request carries, as JSON. Its name counts unless it is the method's.
 */
export function stringsCarriedBy(send: EventOf<"send">, invoke: EventOf<"invoke">): string[] {
  const isMethodName = methodName(send.method).toLowerCase() === invoke.op.toLowerCase();
  const strings = [isMethodName ? null : invoke.op, ...argumentsOf(invoke)].filter(
    (value) => typeof value === "string",
  );
  return strings.map((value) => JSON.stringify(value)).filter((json) => send.args.includes(json));
}

/** Whether a put can have taken effect after a write, and before event `n`. Its value may show in no entry. */
function mayReplace(put: ServiceOperation, write: ServiceOperation, n: number): boolean {
  if (put.entries.length === 0) return (put.ok?.n ?? Infinity) > write.invoke.n;
  return put.entries[0].n < n && logPositionOf(put) > logPositionOf(write);
}

/** Returns the string values in a JSON text, with their quotes. */
function textsIn(json: string): string[] {
  return (json.match(/"(?:[^"\\]|\\.)*":?/g) ?? []).filter((text) => !text.endsWith(":"));
}

/**
 * Returns a write's position in the log: its first index, plus a fraction to order several writes within one command.
 */
function logPositionOf({ entries: [{ index, command }], invoke }: ServiceOperation): number {
  return index + command.indexOf(JSON.stringify(invoke.value)) / command.length;
}
