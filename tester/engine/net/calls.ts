import { utf8Bytes } from "../../base/platform/utf8";
import type { Randomness } from "../sim/random";
import type { Clock, Scheduled } from "../sim/simulator";
import type { JsonText, LossReason, NodeId } from "../trace/event";
import type { Recorder } from "../trace/trace";
import type { Edits } from "../trace/edits";
import type { Message } from "./message";
import { Network, type Receiver } from "./network";
import type { NetworkProfile } from "./profile";

/** The RPC timeout: every call settles within this time after it was sent (docs/students/interface.md#rpc). */
export const CALL_DEADLINE_MS = 7_000;

/** The endpoints of RPCs: the servers and the clerks. */
export interface Nodes {
  /** Returns the node's current incarnation (boot count), or undefined if the node is down. */
  incarnation(node: NodeId): number | undefined;
  /** Passes a request to the node's handler. The node replies by passing `request` to {@link Calls.answer}. */
  request(node: NodeId, request: number, method: string, args: JsonText): void;
  /** Completes one of the node's calls with its reply, or with undefined if there is none. */
  settle(node: NodeId, call: number, reply: JsonText | undefined): void;
  /** Called when a hold intercepts a message, so that a scenario waiting for one can continue. */
  held(): void | Promise<void>;
}

/**
 * An RPC, as the caller's side sees it. `incarnation` is the caller's boot count when it sent the request, so that a
 * caller that has restarted since doesn't get the reply.
 */
interface PendingCall {
  readonly number: number;
  readonly from: NodeId;
  readonly incarnation: number;
  readonly to: NodeId;
  readonly method: string;
  readonly deadlineUs: number;
  deadline: Scheduled | undefined;
  settled: boolean;
}

/** A request that a node has received and not yet answered. */
interface Handling {
  readonly call: PendingCall;
  /** The request's number on its link. */
  readonly number: number;
}

/** Remote procedure calls over the network: pairs requests with replies, and settles every call exactly once. */
export class Calls implements Receiver {
  readonly network: Network;
  /** The number of requests sent so far. */
  rpcs = 0;
  /** The total size of all requests and replies so far. */
  bytes = 0;
  /** The open calls, by number. */
  private readonly calls: (PendingCall | undefined)[] = [];
  /**
   * The requests that are being handled, by request number. Each delivery gets a new request number, so a call that is
   * duplicated has several.
   */
  private readonly handling = new Map<number, Handling>();
  lastCall = 0;
  private lastRequest = 0;

  constructor(
    private readonly sim: Clock,
    private readonly record: Recorder,
    private readonly nodes: Nodes,
    randomness: Randomness,
    profile: NetworkProfile,
    unreachableMaxUs: number,
    edits: Edits,
  ) {
    this.network = new Network(sim, record, this, randomness, profile, unreachableMaxUs, edits);
  }

  /** Sends a request. Returns the call number that {@link Nodes.settle} will receive. */
  send(from: NodeId, incarnation: number, to: NodeId, method: string, args: JsonText): number {
    const number = ++this.lastCall;
    const deadlineUs = this.sim.nowUs + CALL_DEADLINE_MS * 1_000;
    const call: PendingCall = {
      number,
      from,
      incarnation,
      to,
      method,
      deadlineUs,
      deadline: undefined,
      settled: false,
    };
    call.deadline = this.sim.at(deadlineUs, () => this.expire(call));
    this.calls[number] = call;
    this.rpcs++;
    this.bytes += utf8Bytes(args);
    this.record({ kind: "send", server: from, to, call: number, method, args });
    this.network.send("request", from, to, number, method, args);
    return number;
  }

  /** Whether the node is handling this request. Only that node may reply, and only once. */
  isHandledBy(node: NodeId, request: number): boolean {
    return this.handling.get(request)?.call.to === node;
  }

  isBeingHandled(number: number): boolean {
    return [...this.handling.values()].some(({ call }) => call.number === number);
  }

  isOpen(number: number): boolean {
    return this.calls[number] !== undefined;
  }

  /** Whether the call is open, and its caller hasn't crashed since. */
  isAwaited(number: number): boolean {
    const call = this.calls[number];
    return call !== undefined && this.nodes.incarnation(call.from) === call.incarnation;
  }

  /** Settles a call without a reply, if it is open. */
  fail(number: number): void {
    const call = this.calls[number];
    if (call !== undefined) this.expire(call);
  }

  /** Fails the open calls among these nodes that have no reply after a round trip, unless a handler is at work. */
  failUnanswered(nodes: readonly NodeId[]): void {
    for (const call of this.calls)
      if (call && nodes.includes(call.from) && nodes.includes(call.to) && !this.isBeingHandled(call.number))
        this.failLater(call, 2 * this.network.profile.maxUs + 1);
  }

  answer(request: number, reply: JsonText): void {
    const handling = this.handling.get(request)!;
    this.handling.delete(request);
    const { from, to, number, method } = handling.call;
    this.bytes += utf8Bytes(reply);
    this.record({ kind: "answer", server: to, to: from, call: number, reply });
    this.network.send("reply", to, from, number, method, reply);
  }

  /** Drops the requests that a crashed node was handling. Their RPCs fail like any other RPC to a dead server. */
  forget(node: NodeId): void {
    for (const [request, { call, number }] of this.handling) {
      if (call.to !== node) continue;
      this.handling.delete(request);
      // A scenario that delivers every message itself (`Network.keeper`) also decides when the caller notices the
      // crash.
      if (this.network.keeper === undefined)
        this.failLater(call, this.network.crashNoticeUs(call.from, call.to, number));
    }
  }

  arrive(message: Message): void {
    if (message.part === "request") this.arriveRequest(message);
    else this.arriveReply(message);
  }

  /** Records a lost message, and schedules the failure of its call. The loss of a duplicate doesn't affect the call. */
  lose(message: Message, why: LossReason): void {
    const { part, from, to, copy } = message;
    this.record({ kind: "lose", call: message.call, part, from, to, why });
    const call = this.calls[message.call];
    if (call === undefined || copy > 0) return;
    // After a random loss, the RPC fails when the message would have arrived. A dead or disconnected server takes
    // longer to detect.
    this.failLater(call, why === "lost" ? 0 : Math.max(0, message.unreachableAtUs - this.sim.nowUs));
  }

  held(): void | Promise<void> {
    return this.nodes.held();
  }

  private arriveRequest(message: Message): void {
    if (this.nodes.incarnation(message.to) === undefined) return this.lose(message, "down");
    const { from, to, number, method, text, copy } = message;
    // A duplicate may arrive after its call has settled. The receiver can't know that, so it handles the request
    // anyway. It gets a placeholder call that is already settled, and its reply is then dropped as late.
    const call = this.calls[message.call] ?? {
      number: message.call,
      from,
      incarnation: -1,
      to,
      method,
      deadlineUs: 0,
      deadline: undefined,
      settled: true,
    };
    const request = ++this.lastRequest;
    this.handling.set(request, { call, number });
    this.record({ kind: "deliver", server: to, from, call: call.number, copy });
    this.nodes.request(to, request, method, text);
  }

  private arriveReply(message: Message): void {
    const call = this.calls[message.call];
    if (call === undefined || call.settled) return this.lose(message, "late");
    if (this.nodes.incarnation(call.from) !== call.incarnation) return this.lose(message, "down");
    this.record({ kind: "return", server: call.from, from: call.to, call: call.number });
    this.settle(call, message.text);
  }

  /** Fails the call after `delayUs`, or at its deadline if that comes first, unless a reply arrives in the meantime. */
  private failLater(call: PendingCall, delayUs: number): void {
    this.sim.at(Math.min(this.sim.nowUs + delayUs, Math.max(call.deadlineUs, this.sim.nowUs)), () => this.expire(call));
  }

  /** Settles the call without a reply, unless it has already settled. */
  private expire(call: PendingCall): void {
    if (call.settled) return;
    if (this.nodes.incarnation(call.from) === call.incarnation) {
      this.record({ kind: "noreply", server: call.from, to: call.to, call: call.number });
      this.settle(call, undefined);
    } else {
      this.close(call);
    }
  }

  private settle(call: PendingCall, reply: JsonText | undefined): void {
    this.close(call);
    this.nodes.settle(call.from, call.number, reply);
  }

  private close(call: PendingCall): void {
    call.settled = true;
    if (call.deadline !== undefined) this.sim.cancel(call.deadline);
    this.calls[call.number] = undefined;
  }
}
