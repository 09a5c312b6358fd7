/**
 * Converts the record of a run on real processes to the events of a simulator trace, so that the same checks and
 * reports work on both. A record has two kinds of line: a `turn` is one event that a node handled, with its effects,
 * and a `deed` is an action of the tester or the network, such as a crash or a lost message.
 */
import { utf8Bytes } from "../../base/platform/utf8";
import { encodeAnswer } from "../../engine/cluster/clerk";
import { toThrown } from "../../engine/runtime/thrown";
import type { Effect } from "../../engine/runtime/mailbox";
import { buildCallEvent } from "../../engine/trace/method-calls";
import type { ClerkRequest } from "../../engine/trace/operations";
import type { EventData, NodeId } from "../../engine/trace/event";
import type { Recorded, RecordedAction, RecordedTurn } from "./record";

interface RecordedCall {
  number: number;
  from: NodeId;
  to: NodeId;
  /** The number of copies of the request that have arrived. */
  arrived: number;
}

/** The state of a node that is up. */
interface RunningNode {
  incarnation: number;
  /** The RPCs that the node is handling, keyed by the request number that the node's reply will refer to. */
  requests: Map<number, RecordedCall>;
  /**
   * If a crash interrupted the node's last event, how many of its effects happened (`kept`) and how many didn't
   * (`cut`).
   */
  cutOff?: { kept: number; cut: number } | undefined;
}

/** Converts a record's lines, which must come in time order. It numbers RPCs and operations as they appear. */
export class TraceConverter {
  private readonly calls = new Map<string, RecordedCall>();
  private readonly operations = new Map<string, { operation: number; isInJson: boolean }>();
  private readonly nodes = new Map<NodeId, RunningNode>();

  *convert(line: Recorded): Iterable<EventData> {
    if (line.kind === "deed") {
      const converted = this.convertAction(line);
      if (converted !== undefined) yield converted;
      return;
    }
    const { node, effects, kept = effects.length } = line;
    yield this.convertTrigger(line);
    for (const effect of effects.slice(0, kept)) yield this.effect(node, effect);
    const cut = effects.length - kept;
    this.nodes.get(node)!.cutOff = cut === 0 ? undefined : { kept, cut };
  }

  private convertAction({ happening, call: key }: RecordedAction): EventData | undefined {
    if (happening.kind === "lose") {
      const call = this.calls.get(key!);
      return call && { ...happening, call: call.number };
    }
    if (happening.kind !== "crash") return happening;
    return { ...happening, ...this.nodes.get(happening.server)?.cutOff };
  }

  private convertTrigger({ node: server, event, call: key, incarnation }: RecordedTurn): EventData {
    switch (event[0]) {
      case "boot":
        this.nodes.set(server, { incarnation: incarnation!, requests: new Map() });
        return { kind: "boot", server, incarnation: incarnation! };
      case "request": {
        const call = this.calls.get(key!)!;
        this.nodes.get(server)!.requests.set(event[1], call);
        return { kind: "deliver", server, from: call.from, call: call.number, copy: call.arrived++ };
      }
      case "reply": {
        const { to, number } = this.ownCall(server, event[1]);
        return { kind: "return", server, from: to, call: number };
      }
      case "noreply": {
        const { to, number } = this.ownCall(server, event[1]);
        return { kind: "noreply", server, to, call: number };
      }
      case "fire":
        return { kind: "fire", server, timer: event[1] };
      case "operation":
        return this.invoke(server, event[1], { op: event[2], key: event[3], value: event[4] });
      case "ask":
        return this.invoke(server, event[1], { op: event[2], key: "", args: event[3], isWrite: event[4] });
      case "slow":
      case "luck":
      case "unstall":
        throw new Error("only the simulator can slow a service down, bias random draws or stall a thread");
      default:
        return buildCallEvent(server, event);
    }
  }

  private invoke(server: NodeId, localNumber: number, request: ClerkRequest): EventData {
    const operation = this.operations.size + 1;
    this.operations.set(this.keyOf(server, localNumber), { operation, isInJson: request.args !== undefined });
    return { kind: "invoke", server, operation, ...request };
  }

  private effect(server: NodeId, effect: Effect): EventData {
    switch (effect[0]) {
      case "send": {
        const [, localNumber, to, method, args] = effect;
        const call: RecordedCall = { number: this.calls.size + 1, from: server, to, arrived: 0 };
        this.calls.set(this.keyOf(server, localNumber), call);
        return { kind: "send", server, to, call: call.number, method, args };
      }
      case "answer": {
        const { requests } = this.nodes.get(server)!;
        const { from, number } = requests.get(effect[1])!;
        requests.delete(effect[1]);
        return { kind: "answer", server, to: from, call: number, reply: effect[2] };
      }
      case "arm":
        return { kind: "arm", server, timer: effect[1], delayUs: effect[2] };
      case "disarm":
        return { kind: "disarm", server, timer: effect[1] };
      case "save":
        return toSaveEvent(server, effect);
      case "apply":
        return { kind: "apply", server, index: effect[1], command: effect[2] };
      case "applySnapshot":
        return { kind: "applySnapshot", server, index: effect[1], term: effect[2], snapshot: effect[3] };
      case "started":
        return { kind: "started", server, index: effect[1], term: effect[2], isLeader: effect[3] };
      case "state":
        return { kind: "state", server, term: effect[1], isLeader: effect[2] };
      case "log":
        return { kind: "log", server, level: effect[1], text: effect[2] };
      case "throw":
        return { kind: "throw", server, error: toThrown(effect) };
      case "done": {
        const { operation, isInJson } = this.operations.get(this.keyOf(server, effect[1]))!;
        return { kind: "ok", server, operation, ...encodeAnswer(isInJson, effect[2]) };
      }
    }
  }

  /**
   * Returns the run-wide ID of an RPC or an operation, given the number that its node uses for it in the current boot.
   */
  private keyOf(node: NodeId, localNumber: number): string {
    return `${node}.${this.nodes.get(node)!.incarnation}.${localNumber}`;
  }

  private ownCall(node: NodeId, localNumber: number): RecordedCall {
    return this.calls.get(this.keyOf(node, localNumber))!;
  }
}

function toSaveEvent(server: NodeId, [, state, snapshot]: Extract<Effect, ["save", ...unknown[]]>): EventData {
  const snapshotBytes = snapshot === undefined ? undefined : utf8Bytes(snapshot);
  return { kind: "save", server, state, sizeBytes: utf8Bytes(state), snapshot, snapshotBytes };
}
