import type { Randomness, Stream } from "../sim/random";
import type { Clock } from "../sim/simulator";
import type { JsonText, LossReason, NodeId, RpcPart } from "../trace/event";
import type { Recorder } from "../trace/trace";
import type { Edits } from "../trace/edits";
import { drawFate, type Fate } from "./fate";
import { Links } from "./links";
import { isBetween, matches, type Message, type Selector } from "./message";
import { Priorities } from "./priorities";
import { reliable, type NetworkProfile } from "./profile";

/** The callbacks through which the network notifies its owner. */
export interface Receiver {
  /** Called when a message arrives over an open link. */
  arrive(message: Message): void;
  lose(message: Message, why: LossReason): void;
  /** Called when a hold intercepts a message, so that a scenario waiting for one can continue. */
  held(): void | Promise<void>;
}

/** A hold: messages that are intercepted in transit and kept until they are released. */
export interface HeldMessages {
  readonly selector: Selector;
  readonly caught: Message[];
  /** The time at which the hold was closed. It doesn't intercept messages sent after that. */
  closedAtUs?: number;
}

function isCaught(message: Message, { selector, closedAtUs = Infinity }: HeldMessages): boolean {
  return message.sentAtUs <= closedAtUs && matches(selector, message);
}

interface Link {
  sent: number;
  /** The arrival time of the latest message in µs, or -1 if none has arrived. */
  arrivedAtUs: number;
}

/** A capture: messages that were recorded when they were sent, so that they can be delivered again. */
export interface SeenMessages {
  readonly selector: Selector;
  readonly seen: Message[];
}

/** The delay that an edit adds to a message or its duplicate. It spans several heartbeats, and often an election. */
const EDITED_DELAY_US = 400_000;

/** The gap between released messages, which keeps them in order. */
const BURST_GAP_US = 1;

/**
 * Carries messages between nodes. Each message's random fate depends on the seed, the link, and its number on that
 * link. A link must be open at the time of delivery, for a request and again for its reply
 * (docs/students/interface.md#rpc).
 */
export class Network {
  readonly links = new Links();
  /** The methods whose requests are never duplicated, regardless of the profile, the edits and the scenario. */
  neverTwice: readonly string[] = [];
  /** Requests from nodes with this id or higher are never duplicated. */
  neverTwiceFrom: NodeId = Infinity;
  /**
   * Lets a scenario deliver every message itself. While this is set, it gets each message between two different nodes,
   * and the message arrives only when it is passed to {@link handOver}.
   */
  keeper: ((message: Message) => void) | undefined;
  /** The links, indexed by sender and then by receiver. */
  private readonly linksBySender: Link[][] = [];
  /** Set if an edit gives each link a fixed delay, in place of the random delays. */
  private readonly priorities: Priorities | undefined;
  /** The number of duplicates of each request so far, by call number. */
  private readonly copies = new Map<number, number>();
  private readonly fates: Stream;
  private holds: HeldMessages[] = [];
  private captures: SeenMessages[] = [];

  constructor(
    private readonly sim: Clock,
    private readonly record: Recorder,
    private readonly receiver: Receiver,
    private readonly randomness: Randomness,
    public profile: NetworkProfile,
    /** The longest time that a caller takes to learn that a server is unreachable, in µs. */
    private readonly unreachableMaxUs: number,
    private readonly edits: Edits,
  ) {
    this.fates = randomness.stream("fate", 0, 0, 0);
    const edit = edits.last("priorities");
    this.priorities = edit && new Priorities(edit);
  }

  send(part: RpcPart, from: NodeId, to: NodeId, call: number, method: string, text: JsonText): void {
    const number = this.link(from, to).sent++;
    const sentAtUs = this.sim.nowUs;
    const isAnswer = part === "reply" || this.link(to, from).arrivedAtUs === sentAtUs;
    const fate = this.drawMessageFate(from, to, number, (isAnswer && this.profile.answers) || this.profile);
    const unreachableAtUs = sentAtUs + fate.unreachableUs;
    const message: Message = {
      part,
      from,
      to,
      call,
      number,
      method,
      text,
      isAnswer,
      copy: 0,
      sentAtUs,
      unreachableAtUs,
    };
    for (const capture of this.captures) if (matches(capture.selector, message)) capture.seen.push(message);
    if (this.keeper !== undefined && from !== to) return this.keeper(message);
    this.sim.after(fate.delayUs, () => (fate.lost ? this.receiver.lose(message, "lost") : this.deliver(message)));
    if (fate.copyDelayUs !== undefined && part === "request" && this.mayRepeat(message)) {
      this.sim.after(fate.copyDelayUs, () => this.deliver(this.copyOf(message)));
    }
  }

  /** Delivers a message that the `keeper` received, or a duplicate of it, right now. */
  handOver(message: Message, as: "original" | "copy"): void {
    void this.deliver(as === "copy" ? this.copyOf(message) : message);
  }

  /** Delivers a duplicate of an old request soon, unless such requests may not be duplicated. */
  repeat(request: Message): void {
    if (!this.mayRepeat(request)) return;
    this.sim.after(this.profile.minUs, () => this.deliver(this.copyOf(request)));
  }

  hold(selector: Selector): HeldMessages {
    const hold = { selector, caught: [] };
    this.holds.push(hold);
    return hold;
  }

  /**
   * Lets messages sent from now on pass the hold. Messages that are already held or in transit still wait for the
   * release.
   */
  close(hold: HeldMessages): void {
    hold.closedAtUs ??= this.sim.nowUs;
  }

  /**
   * Whether an open hold with no `where` condition blocks a link among these nodes. If so, progress can't be required.
   */
  isBlocked(nodes: readonly NodeId[]): boolean {
    return this.holds.some(
      ({ selector, closedAtUs }) =>
        closedAtUs === undefined &&
        selector.where === undefined &&
        nodes.some((from) => nodes.some((to) => from !== to && isBetween(selector, from, to))),
    );
  }

  /** Whether any hold still intercepts new messages. */
  get isCatching(): boolean {
    return this.holds.some(({ closedAtUs }) => closedAtUs === undefined);
  }

  /**
   * Ends a hold, and delivers its messages in a burst. `order` can reorder them. Messages that it omits are lost, and
   * their RPCs fail immediately.
   */
  release(hold: HeldMessages, order: (caught: Message[]) => Message[] = (caught) => caught): void {
    this.holds = this.holds.filter((other) => other !== hold);
    let delayUs = this.profile.minUs;
    const arriving = order(hold.caught);
    for (const message of hold.caught.filter((each) => !arriving.includes(each))) {
      this.sim.after(delayUs, () => this.receiver.lose(message, "lost"));
    }
    for (const message of arriving) {
      this.sim.after(delayUs, () => this.deliver(message));
      delayUs += BURST_GAP_US;
    }
    hold.caught.length = 0;
  }

  /** Ends all holds and captures. Returns the holds, whose messages the caller must still release. */
  abandon(): HeldMessages[] {
    this.captures = [];
    return this.holds.splice(0);
  }

  capture(selector: Selector): SeenMessages {
    const capture = { selector, seen: [] };
    this.captures.push(capture);
    return capture;
  }

  endCapture(capture: SeenMessages): void {
    this.captures = this.captures.filter((other) => other !== capture);
  }

  /**
   * Returns how long a caller takes to learn that the server crashed while handling its request. Each request has its
   * own random stream, so adding or removing a crash doesn't change other random values.
   */
  crashNoticeUs(from: NodeId, to: NodeId, number: number): number {
    return this.randomness.stream("news", from, to, number).int(0, this.unreachableMaxUs);
  }

  /** Returns the number of messages that have been sent from one node to another. */
  sentOn(from: NodeId, to: NodeId): number {
    return this.link(from, to).sent;
  }

  private link(from: NodeId, to: NodeId): Link {
    return ((this.linksBySender[from] ??= [])[to] ??= { sent: 0, arrivedAtUs: -1 });
  }

  /**
   * Decides a message's delay, and whether it is lost or duplicated. An edit (a change written in the run's replay
   * token) can override this for one message: it can lose, delay or duplicate ("double") the message. A node's
   * messages to itself are exempt from the profile's random faults.
   */
  private drawMessageFate(from: NodeId, to: NodeId, number: number, baseProfile: NetworkProfile): Fate {
    const edit = from === to ? "exempt" : this.edits.messageEdit(from, to, number);
    const linkProfile = baseProfile.links?.[`${from}>${to}`] ?? baseProfile;
    const profile = edit === undefined ? linkProfile : reliable;
    const fate = drawFate(profile, this.unreachableMaxUs, this.fates.restart(from, to, number));
    if (fate.lost || fate.delayUs > reliable.maxUs || fate.copyDelayUs !== undefined) this.edits.messageFaults++;
    if (this.priorities !== undefined && from !== to) return { ...fate, delayUs: this.priorities.delayUs(from, to) };
    if (edit === "lose") return { ...fate, lost: true };
    if (edit === "delay") return { ...fate, delayUs: fate.delayUs + EDITED_DELAY_US };
    return edit === "double" ? { ...fate, copyDelayUs: fate.delayUs + EDITED_DELAY_US } : fate;
  }

  mayRepeat({ from, method }: Message): boolean {
    return from < this.neverTwiceFrom && !this.neverTwice.includes(method);
  }

  private copyOf(message: Message): Message {
    const copy = (this.copies.get(message.call) ?? 0) + 1;
    this.copies.set(message.call, copy);
    return { ...message, copy };
  }

  private deliver(message: Message): void | Promise<void> {
    const { holds } = this;
    // Messages from a node to itself are never lost, cut or held.
    const hold =
      holds.length === 0 || message.from === message.to ? undefined : holds.find((each) => isCaught(message, each));
    if (hold !== undefined) {
      hold.caught.push(message);
      const { call, part, from, to } = message;
      this.record({ kind: "held", call, part, from, to });
      return this.receiver.held();
    }
    if (!this.links.isOpen(message.from, message.to)) return this.receiver.lose(message, "cut");
    this.link(message.from, message.to).arrivedAtUs = this.sim.nowUs;
    this.receiver.arrive(message);
  }
}
