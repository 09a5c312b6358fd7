/**
 * The network of a live cluster. Every message between processes passes through it, and may be delayed or dropped.
 *
 * It uses the simulated network's code with another clock. So faults need no root access, and mean the same as in the
 * tests.
 *
 * A cluster on several machines also has only one switchboard, on the controlling machine, so the others need nothing
 * to inject faults. The price is that a message between two other machines takes two trips, and that all servers stop
 * when the controlling machine does. Their data stays.
 */
import { Calls, type Nodes } from "../engine/net/calls";
import type { Effect, EventIn } from "../engine/runtime/mailbox";
import type { NetworkProfile } from "../engine/net/profile";
import type { Randomness } from "../engine/sim/random";
import { Edits } from "../engine/trace/edits";
import type { EventData, NodeId } from "../engine/trace/event";
import { openEnvelope, packEnvelope, type FromNode, type ToNode } from "./node-messages";
import type { WallClock } from "./node/wall-clock";

/** The switchboard's connection to a node that is up. */
interface NodeConnection {
  incarnation: number;
  write: (message: ToNode) => void;
  /** Maps the switchboard's number for each RPC to the number that the calling node uses for it. */
  calls: Map<number, number>;
}

export interface SwitchboardOptions {
  clock: WallClock;
  randomness: Randomness;
  network: NetworkProfile;
  /** The longest that an RPC to a crashed or disconnected server may take to fail. */
  unreachableMaxUs: number;
  /** Called when a message is lost. `call` is the ID of the message's RPC. */
  lost: (event: EventData, call: string) => void;
  /** Called for every network event, such as a send, a delivery or a loss. */
  seen: (event: EventData) => void;
}

/** Routes messages between processes with the simulator's network code, driven by the wall clock. */
export class Switchboard implements Nodes {
  readonly calls: Calls;
  private readonly connections = new Map<NodeId, NodeConnection>();

  constructor(private readonly options: SwitchboardOptions) {
    const { clock, randomness, network, unreachableMaxUs } = options;
    const record = (event: EventData): void => this.handleNetworkEvent(event);
    this.calls = new Calls(clock, record, this, randomness, network, unreachableMaxUs, new Edits());
  }

  connect(node: NodeId, incarnation: number, write: NodeConnection["write"]): void {
    this.connections.set(node, { incarnation, write, calls: new Map() });
  }

  /** Removes a node whose process has exited. The requests that it was handling get no reply. */
  disconnect(node: NodeId): void {
    if (this.connections.delete(node)) this.calls.forget(node);
  }

  /** Sends a node's requests and replies, and returns its other effects. */
  perform({ node, atUs, effects }: FromNode): Effect[] {
    const connection = this.connections.get(node);
    if (connection === undefined) return [];
    return effects.filter((effect) => {
      if (effect[0] === "send") {
        const [, localNumber, to, method, json] = effect;
        const text = packEnvelope({ call: `${node}.${connection.incarnation}.${localNumber}`, sentAtUs: atUs, json });
        connection.calls.set(this.calls.send(node, connection.incarnation, to, method, text), localNumber);
      } else if (effect[0] === "answer") {
        const [, request, json] = effect;
        if (this.calls.isHandledBy(node, request))
          this.calls.answer(request, packEnvelope({ call: "", sentAtUs: atUs, json }));
      } else return true;
      return false;
    });
  }

  /** Sends an event to a node's process, if the node is up. */
  give(node: NodeId, event: EventIn, from: { call?: string; sentAtUs?: number } = {}): void {
    this.connections.get(node)?.write({ kind: "event", node, event, ...from });
  }

  incarnation(node: NodeId): number | undefined {
    return this.connections.get(node)?.incarnation;
  }

  /** Called by the network when a request arrives at a node. */
  request(node: NodeId, request: number, method: string, text: string): void {
    const { call, sentAtUs, json } = openEnvelope(text);
    this.give(node, ["request", request, method, json], { call, sentAtUs });
  }

  /** Called by the network when a node's RPC ends. `text` is the reply, or undefined if there is none. */
  settle(node: NodeId, call: number, text: string | undefined): void {
    const { calls } = this.connections.get(node)!;
    const localNumber = calls.get(call)!;
    calls.delete(call);
    if (text === undefined) return this.give(node, ["noreply", localNumber]);
    const { sentAtUs, json } = openEnvelope(text);
    this.give(node, ["reply", localNumber, json], { sentAtUs });
  }

  held(): void {
    // Nothing in a live cluster needs to know that a message was held.
  }

  private handleNetworkEvent(event: EventData): void {
    this.options.seen(event);
    if (event.kind !== "lose") return;
    const caller = event.part === "request" ? event.from : event.to;
    const connection = this.connections.get(caller);
    const localNumber = connection?.calls.get(event.call);
    if (localNumber !== undefined) this.options.lost(event, `${caller}.${connection!.incarnation}.${localNumber}`);
  }
}
