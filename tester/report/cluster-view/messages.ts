/**
 * Pairs a run's events into messages, so that the timeline and the cluster view can draw each one from its sending to
 * its delivery or loss.
 */
import type { EventOf, JsonText, LossReason, NodeId, RpcPart, TraceEvent } from "../../engine/trace/event";

export interface DrawnMessage {
  call: number;
  part: RpcPart;
  /** 0 for the original, or the number of the duplicate. */
  copy: number;
  from: NodeId;
  to: NodeId;
  method: string;
  /** The message's contents. For a reply, `args` holds the contents of the request. */
  json: JsonText;
  args: JsonText;
  /**
   * The numbers of the message's first and last events. `end` is undefined if it was still in flight when the run
   * ended.
   */
  sent: number;
  end?: number;
  /** Why the message didn't arrive, or undefined if it did. */
  lost?: LossReason;
  /** The number of the event at which the network held the message back. */
  held?: number;
}

/** An RPC: its request, and its replies that are still in flight. */
interface DrawnCall {
  request: DrawnMessage;
  replies: DrawnMessage[];
}

/**
 * Pairs events into messages, one event at a time. An RPC is ignored if the tracker never saw its request being sent.
 */
export class MessageTracker {
  readonly messages: DrawnMessage[] = [];
  private readonly calls = new Map<number, DrawnCall>();

  /** Processes the next event, and returns the message that it sends, holds, delivers or loses. */
  see(event: TraceEvent): DrawnMessage | undefined {
    if (event.kind === "send") return this.send(event);
    const call = "call" in event ? this.calls.get(event.call) : undefined;
    if (call === undefined) return undefined;
    if (event.kind === "answer") return this.answer(call, event);
    if (event.kind === "deliver") return this.endMessage(call, "request", { end: event.n }, event.copy);
    if (event.kind === "return") return this.endMessage(call, "reply", { end: event.n });
    if (event.kind === "lose") return this.endMessage(call, event.part, { end: event.n, lost: event.why });
    if (event.kind !== "held") return undefined;
    const message = event.part === "reply" ? call.replies[0] : call.request;
    if (message !== undefined) message.held ??= event.n;
    return message;
  }

  private send({ n, server, to, call, method, args }: EventOf<"send">): DrawnMessage {
    const sent: DrawnMessage = { call, part: "request", copy: 0, from: server, to, method, json: args, args, sent: n };
    this.messages.push(sent);
    this.calls.set(call, { request: sent, replies: [] });
    return sent;
  }

  private answer({ request, replies }: DrawnCall, { n, server, to, call, reply }: EventOf<"answer">): DrawnMessage {
    const { method, args } = request;
    const sent: DrawnMessage = { call, part: "reply", copy: 0, from: server, to, method, json: reply, args, sent: n };
    this.messages.push(sent);
    replies.push(sent);
    return sent;
  }

  private endMessage(
    call: DrawnCall,
    part: RpcPart,
    ending: Pick<DrawnMessage, "end" | "lost">,
    copy?: number,
  ): DrawnMessage | undefined {
    const message = part === "reply" ? call.replies.shift() : this.nextCopy(call.request, copy);
    return message && Object.assign(message, ending);
  }

  /**
   * Returns the original request the first time that one arrives or is lost, and a new duplicate each time after that.
   */
  private nextCopy(request: DrawnMessage, copy: number | undefined): DrawnMessage {
    if (request.end === undefined) {
      request.copy = copy ?? 0;
      return request;
    }
    const { held: _, end: __, lost: ___, ...same } = request;
    // The trace doesn't say which duplicate was lost, so assume the first.
    const duplicate = { ...same, copy: copy ?? 1 };
    this.messages.push(duplicate);
    return duplicate;
  }
}
