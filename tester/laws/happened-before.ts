import type { EventOf, NodeId, TraceEvent } from "../engine/trace/event";
import { isMethodCall } from "../engine/trace/method-calls";

/** A node's latest copy of one server's vector clock, received directly or through other nodes. */
interface KnownClock {
  /** Increases whenever the server learns something. */
  readonly version: number;
  /** For each node, including the server itself, the latest epoch that the server knew about. */
  readonly clock: readonly number[];
  /** The value of `clock` when the server last applied an entry. */
  readonly applied: readonly number[] | undefined;
}

/**
 * What a node knew when it sent a message: its own vector clock, and its latest copy of each server's clock. Stamps are
 * immutable, so a node reuses its stamp until it learns something new.
 */
interface Stamp {
  readonly clock: readonly number[];
  readonly serverClocks: readonly (KnownClock | undefined)[];
}

/** The knowledge of one server or clerk. It survives a crash in full, because the node could have saved any of it. */
class NodeKnowledge {
  /**
   * The latest known epoch of each node. The array may be too short to include nodes that this node hasn't heard from.
   */
  readonly clock: number[];
  /**
   * This node's latest copy of each server's clock, by server. It tells what this node knows about what that server
   * knows.
   */
  readonly serverClocks: (KnownClock | undefined)[] = [];
  private applied: readonly number[] | undefined;
  private version = 0;
  private cachedStamp: Stamp | undefined;

  constructor(
    private readonly id: NodeId,
    private readonly isServer: boolean,
  ) {
    this.clock = new Array<number>(id + 1).fill(0);
  }

  get epoch(): number {
    return this.clock[this.id];
  }

  beginEpoch(): void {
    this.clock[this.id]++;
    this.cachedStamp = undefined;
  }

  /** Merges the stamp of a received message into this node's knowledge. */
  learn(stamp: Stamp): void {
    if (stamp === this.cachedStamp) return;
    const { clock, serverClocks } = stamp;
    const own = this.clock;
    let isNew = false;
    for (let node = 0; node < clock.length; node++) {
      if (clock[node] <= (own[node] ?? 0) && node < own.length) continue;
      own[node] = clock[node];
      isNew = true;
    }
    for (let server = 0; server < serverClocks.length; server++) {
      const serverClock = serverClocks[server];
      if (serverClock === undefined || serverClock.version <= (this.serverClocks[server]?.version ?? 0)) continue;
      this.serverClocks[server] = serverClock;
      isNew = true;
    }
    if (isNew) this.cachedStamp = undefined;
  }

  /** Records that the server has applied an entry, with what it knew at that moment. */
  apply(): void {
    this.applied = this.clock.slice();
    this.cachedStamp = undefined;
  }

  stamp(): Stamp {
    return (this.cachedStamp ??= this.newStamp());
  }

  private newStamp(): Stamp {
    const clock = this.clock.slice();
    if (this.isServer) this.serverClocks[this.id] = { version: ++this.version, clock, applied: this.applied };
    return { clock, serverClocks: this.serverClocks.slice() };
  }
}

/**
 * The happened-before relation of a run (Lamport 1978). Each message carries a vector clock (Fidge, Mattern 1988), and
 * the last known clock of every server. A message is assumed to carry everything that its sender knew, regardless of
 * its contents, and a crash erases no knowledge. This is an upper bound on what a node knows, so every correct program
 * passes a law that requires such knowledge.
 *
 * A node's local time is measured in epochs. A new epoch starts whenever other nodes may need to learn something: a
 * command is submitted, a clerk invokes an operation, or a server enters a term.
 */
export class HappenedBefore {
  private readonly knowledge: NodeKnowledge[] = [];
  /** What the sender knew when it sent each request and reply, indexed by call number. */
  private readonly requests: Stamp[] = [];
  private readonly replies: Stamp[] = [];
  /**
   * The messages that each node has sent in its current turn (its handling of one input): `call` for a request, and
   * `~call`, which is negative, for a reply.
   */
  private readonly sentThisTurn: number[][] = [];
  private readonly terms: number[] = [];
  private readonly tracksApplies: boolean;

  constructor(private readonly run: Pick<EventOf<"run">, "servers" | "role">) {
    this.tracksApplies = run.role !== "raft";
  }

  /** Updates the nodes' knowledge with the next event of the trace. */
  see(event: TraceEvent): void {
    switch (event.kind) {
      case "send":
        this.requests[event.call] = this.knowledgeOf(event.server).stamp();
        this.sentThisTurn[event.server].push(event.call);
        return;
      case "answer":
        // If a call is answered twice, either reply may arrive. Keep the later stamp, which carries more knowledge.
        this.replies[event.call] = this.knowledgeOf(event.server).stamp();
        this.sentThisTurn[event.server].push(~event.call);
        return;
      case "deliver":
        return this.receive(event.server, this.requests[event.call]);
      case "return":
        return this.receive(event.server, this.replies[event.call]);
      case "boot":
      case "fire":
      case "noreply":
      case "unstall":
        return this.beginTurn(event.server);
      case "start":
      case "invoke":
        this.beginTurn(event.server);
        return this.knowledgeOf(event.server).beginEpoch();
      case "apply":
        if (this.tracksApplies) this.knowledgeOf(event.server).apply();
        return;
      case "state":
        if (this.terms[event.server] !== event.term) this.beginEpochMidTurn(event.server);
        this.terms[event.server] = event.term;
        return;
      case "crash":
        // The crash cut the turn short. The server may have entered a new term without reporting it, so assume that it
        // did.
        if (event.cut > 0) this.beginEpochMidTurn(event.server);
        return;
      default:
        if (isMethodCall(event)) this.beginTurn(event.server);
    }
  }

  epochOf(node: NodeId): number {
    return this.knowledgeOf(node).epoch;
  }

  /** Whether a node has sent a request in its current turn. */
  hasSentRequest(node: NodeId): boolean {
    return (this.sentThisTurn[node] ?? []).some((call) => call >= 0);
  }

  /**
   * Returns the servers that, as far as `observer` can know, have heard of `origin`'s epoch. `observer` may be one of
   * them.
   */
  listReached(observer: NodeId, origin: NodeId, epoch: number): NodeId[] {
    const { clock, serverClocks } = this.knowledgeOf(observer);
    const reached: NodeId[] = [];
    for (let server = 0; server < this.run.servers; server++) {
      const known = server === observer ? clock : serverClocks[server]?.clock;
      if ((known?.[origin] ?? 0) >= epoch) reached.push(server);
    }
    return reached;
  }

  /**
   * Whether `observer` can know that a server applied an entry after hearing of `origin`'s epoch. For services only.
   */
  hasApplied(observer: NodeId, origin: NodeId, epoch: number): boolean {
    return this.knowledgeOf(observer).serverClocks.some(
      (serverClock) => (serverClock?.applied?.[origin] ?? 0) >= epoch,
    );
  }

  private beginTurn(node: NodeId): void {
    this.knowledgeOf(node);
    if (this.sentThisTurn[node].length > 0) this.sentThisTurn[node] = [];
  }

  private receive(node: NodeId, stamp: Stamp | undefined): void {
    this.beginTurn(node);
    if (stamp !== undefined) this.knowledgeOf(node).learn(stamp);
  }

  /**
   * Starts a new epoch that includes the messages already sent in this turn. A new term is reported only at the end of
   * a turn, although those messages may have carried it, so they get a new stamp. That is safe, since none has arrived
   * yet.
   */
  private beginEpochMidTurn(node: NodeId): void {
    const knowledge = this.knowledgeOf(node);
    knowledge.beginEpoch();
    for (const call of this.sentThisTurn[node]) {
      if (call >= 0) this.requests[call] = knowledge.stamp();
      else this.replies[~call] = knowledge.stamp();
    }
  }

  private knowledgeOf(node: NodeId): NodeKnowledge {
    const known = this.knowledge[node];
    if (known !== undefined) return known;
    this.sentThisTurn[node] = [];
    this.knowledge[node] = new NodeKnowledge(node, node < this.run.servers);
    return this.knowledge[node];
  }
}
