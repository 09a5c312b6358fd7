/** Replays a trace turn by turn, keeps what it shows of servers and calls, and shows each turn to the detectors. */
import type { EventOf, JsonText, NodeId, TraceEvent } from "../../engine/trace/event";
import type { Majority } from "../../engine/trace/majority";
import { endOf, mayCarryMore, type RaftReply, type RaftRequest } from "./message";
import { readingsOf, type Readings } from "./reading/readings";
import { lastIndex, NOTHING, termOfEntry, type Saved } from "./saved-state";
import { ToldLog } from "./reported-log";
import { isTurn, type Trigger, type Turn } from "../../engine/trace/turns";
import { isOfTurn, isSettled, type Seen, type SeenCall, type Standing } from "./seen";
import { majorityIn } from "../../protocols/protocols";

/** One turn of one server, as a detector sees it. */
export interface Scene {
  world: World;
  turn: Turn;
  /** The server, up to the effect that is looked at. */
  now: Seen;
  before: Standing;
  /** The call that began the turn with a `deliver`, a `return` or a `noreply`. */
  call: SeenCall | undefined;
}

/** Is shown a run, turn by turn. */
export interface Observer {
  begin?(scene: Scene): void;
  /** Before the effect counts in `scene.now`. */
  effect?(effect: TraceEvent, scene: Scene): void;
  /** Every effect of the turn counts in `scene.now`. */
  end?(scene: Scene): void;
  /** The trace has ended. */
  close?(world: World): void;
}

/** The run as its trace shows it, turn by turn. */
export class World {
  readonly run: EventOf<"run">;
  readonly seen = new Map<NodeId, Seen>();
  readonly calls = new Map<number, SeenCall>();
  readonly items: readonly (Turn | TraceEvent)[];
  /** Whether the replies to votes and to entries can be read. True if there are none. */
  hasVotes = true;
  hasSuccesses = true;
  /** Some entries can't be read, and so nobody knows what a success confirms. */
  hasGaps = false;
  /** Which of Figure 2's requests can be read in this run. */
  readonly sees = { vote: false, append: false };
  /** How many requests could be read, and how many saves could or couldn't. */
  requests = 0;
  saves = { read: 0, unread: 0 };

  readonly events: readonly TraceEvent[];
  readonly majority: Majority;
  readonly savedStates: Readings["savedStates"];
  private readonly readings: Readings;
  private readonly starts = new Map<JsonText, number>();
  /** The newest text that was read: servers' saves are read by several detectors, one after the other. */
  private newest: { state: string; saved: Saved | undefined } | undefined;

  constructor(trace: readonly TraceEvent[]) {
    this.run = trace[0] as EventOf<"run">;
    this.majority = majorityIn(trace);
    this.readings = readingsOf(trace, this.servers);
    this.events = this.readings.events;
    this.items = this.readings.items;
    this.savedStates = this.readings.savedStates;
    for (const each of trace)
      if (each.kind === "start") this.starts.set(each.command, this.timesStarted(each.command) + 1);
    this.learnShapes();
  }

  /** A saved state, where it can be read. */
  read(state: string): Saved | undefined {
    if (this.newest?.state !== state) this.newest = { state, saved: this.savedStates.read(state) };
    return this.newest.saved;
  }

  /** Returns a call's request, or undefined if it can't be read or isn't one of Figure 2. */
  requestOf({ call }: Pick<EventOf<"send">, "call">): RaftRequest | undefined {
    return this.readings.messages.requestOf(call);
  }

  /** Returns what an answer says. The parts that can't be read are undefined. */
  replyOf(answer: Pick<EventOf<"answer">, "call" | "reply">): RaftReply {
    return this.readings.replies.read(answer);
  }

  /** Counts how often the tester has called `start` with a command, in the whole run. */
  timesStarted(command: JsonText): number {
    return this.starts.get(command) ?? 0;
  }

  /** Whether answers are separate messages. Then silence may be a refusal, and late answers arrive too. */
  get isOneWay(): boolean {
    return this.readings.isOneWay;
  }

  get servers(): number {
    return this.run.servers;
  }

  /** Given the indices of the other servers, returns the highest that a majority has, with the server itself; or 0. */
  reachedWith(others: readonly number[]): number {
    return [...others].sort((a, b) => b - a)[this.majority.size - 2] ?? 0;
  }

  server(id: NodeId): Seen {
    const seen = this.seen.get(id) ?? {
      ...newLife(NOTHING),
      id,
      incarnation: 0,
      bootAt: 0,
      isUp: false,
      disk: NOTHING,
      isKilled: false,
      unreadReign: -1,
      unreadCandidacy: -1,
      savesNothing: this.readings.savesNothing,
      told: new ToldLog(),
    };
    this.seen.set(id, seen);
    return seen;
  }

  /** Shows the whole trace to the detectors, once. */
  show(detectors: readonly Observer[]): void {
    for (const item of this.items) {
      if (isTurn(item)) this.play(item, detectors);
      else if (item.kind === "crash") this.server(item.server).isUp = false;
    }
    for (const each of detectors) each.close?.(this);
  }

  private play(turn: Turn, all: readonly Observer[]): void {
    const now = this.server(turn.server);
    const { trigger } = turn;
    // A killed server that acts breaks a law of the tester, not a rule of Raft.
    now.isKilled ||= trigger.kind === "kill";
    const detectors = now.isKilled ? [] : all;
    if (trigger.kind === "boot") this.boot(now, trigger);
    const call = this.callOf(trigger);
    const before = { term: now.term, isLeader: now.isLeader, disk: now.disk };
    this.takeRequest(trigger, call, now, before, false);
    const scene: Scene = { world: this, turn, now, before, call };
    for (const each of detectors) each.begin?.(scene);
    for (const waited of turn.waited) this.takeUp(waited, scene, detectors);
    for (const effect of turn.effects) {
      for (const each of detectors) each.effect?.(effect, scene);
      this.take(effect, now, turn);
    }
    this.doubtEntries(turn, now);
    this.markProbes(turn, now);
    for (const each of detectors) each.end?.(scene);
  }

  private callOf(trigger: Trigger): SeenCall | undefined {
    const call = "call" in trigger ? this.calls.get(trigger.call) : undefined;
    if (call !== undefined && trigger.kind !== "deliver") call.isSettled = true;
    if (call !== undefined && trigger.kind === "return") call.isReturned = true;
    return call;
  }

  /** Shows a trigger that waited while the server was paused. */
  private takeUp(trigger: Trigger, scene: Scene, detectors: readonly Observer[]): void {
    const call = this.callOf(trigger);
    const { now, before, turn } = scene;
    this.takeRequest(trigger, call, now, before, true);
    for (const each of detectors) each.begin?.({ ...scene, call, turn: { ...turn, trigger } });
  }

  private takeRequest(
    trigger: Trigger,
    call: SeenCall | undefined,
    now: Seen,
    before: Standing,
    isMerged: boolean,
  ): void {
    if (trigger.kind !== "deliver" || call === undefined) return;
    call.delivery = {
      at: trigger,
      incarnation: now.incarnation,
      before,
      isMerged,
      isSettled: isSettled(now),
      number: ++now.heard,
    };
    this.noteUnknowns(call, now);
  }

  /** Notes what a request may change in a server without the trace showing it. */
  private noteUnknowns({ request, send }: SeenCall, now: Seen): void {
    // A message of the submission's own shape may do anything. It may even be an answer that travels alone.
    const isUnknown = mayCarryMore(request) && send.server < this.servers;
    if (isUnknown) now[now.isLeader ? "unreadReign" : "unreadCandidacy"] = now.term;
    const isUnread = isUnknown && this.readings.messages.isOfLeaders(send.call);
    if (isUnread) [now.cutAfter, now.hasUnread] = [-1, true];
    if (isUnread || request?.kind === "install") {
      now.told.forget();
      now.pending.add(send.call);
    }
    if (request?.kind === "append" || request?.kind === "heartbeat") noteLeadersMessage(request, send.call, now);
  }

  private boot(now: Seen, { incarnation, n }: EventOf<"boot">): void {
    if (incarnation > 1) now.told.forget();
    Object.assign(now, newLife(now.disk), { incarnation, bootAt: n, isUp: true });
  }

  private take(effect: TraceEvent, now: Seen, turn: Turn): void {
    const { trigger } = turn;
    switch (effect.kind) {
      case "send":
        return this.takeSend(effect, now);
      case "answer":
        return this.takeAnswer(effect, now, turn);
      case "started":
        if (effect.isLeader) now.told.start();
        if (effect.isLeader && (now.save?.n ?? 0) < trigger.n) now.taken = { index: effect.index, saves: 0 };
        return;
      case "save":
        return this.takeSave(effect, now);
      case "state":
        now.term = effect.term;
        now.isLeader = effect.isLeader;
        if (effect.isLeader) now.led.add(effect.term);
        return;
      case "apply":
      case "applySnapshot":
        now.applied = Math.max(now.applied, effect.index);
        return;
      default:
        return;
    }
  }

  private takeSend(effect: EventOf<"send">, now: Seen): void {
    const request = this.readings.messages.requestOf(effect.call);
    if (request !== undefined) this.requests++;
    if (request?.kind === "append") now.told.send(request, effect.n);
    const isByLeader = this.readings.evidence.ledAt(effect.n);
    this.calls.set(effect.call, { send: effect, request, isProbe: false, isByLeader, incarnation: now.incarnation });
  }

  private takeAnswer(effect: EventOf<"answer">, now: Seen, turn: Turn): void {
    const call = this.calls.get(effect.call);
    if (call !== undefined && (call.isSettled !== true || this.isOneWay)) {
      const isAlone = call.answer === undefined || call.answer.reply === effect.reply;
      call.reply = isAlone ? this.replyOf(effect) : {};
      call.answer = effect;
    }
    if (call?.request?.kind === "append") this.hearConfirmed(call, effect, now, isOfTurn(turn, effect));
    this.settle(effect, now);
  }

  private takeSave(effect: EventOf<"save">, now: Seen): void {
    now.disk = this.read(effect.state);
    now.save = effect;
    now.hasSaved = true;
    // The first save may have been under way already.
    if (now.taken !== undefined && (++now.taken.saves > 1 || lastIndex(now.disk ?? NOTHING) >= now.taken.index))
      now.taken = undefined;
    this.saves[now.disk === undefined ? "unread" : "read"]++;
    if (effect.snapshot !== undefined) now.snapshot = effect.snapshot;
  }

  /** A success also settles the earlier calls that it covers, because not every message needs an answer. */
  private settle(answer: EventOf<"answer">, { pending }: Seen): void {
    pending.delete(answer.call);
    const end = endOf(this.requestOf(answer));
    if (end === undefined || pending.size === 0 || this.replyOf(answer).yes !== true) return;
    const { request, send } = this.calls.get(answer.call)!;
    for (const call of pending) {
      const other = this.calls.get(call);
      const isCovered = other?.send.server === send.server && other.request?.term === request!.term;
      if (isCovered && (endOf(other.request) ?? Infinity) <= end) pending.delete(call);
    }
  }

  /** Updates the reported log. An answer that comes after the turn of its request proves nothing about the log. */
  private hearConfirmed(
    { request, delivery }: SeenCall,
    answer: EventOf<"answer">,
    { told }: Seen,
    isAtOnce: boolean,
  ): void {
    const { yes } = this.replyOf(answer);
    if (request?.kind !== "append") return;
    if (yes === false) return (delivery?.before.term ?? 0) > request.term ? undefined : told.refuse(request);
    if (yes === true && isAtOnce && delivery !== undefined && delivery.before.term <= request.term)
      told.take(request, answer.n);
    else told.forget();
  }

  /** Forgets the reported log if entries got no answer in their turn. They may have changed the log anyway. */
  private doubtEntries({ trigger, waited }: Turn, { told }: Seen): void {
    const calls = [trigger, ...waited].map((each) => (each.kind === "deliver" ? this.calls.get(each.call) : undefined));
    const isOpen = calls.some((call) => {
      return call?.request?.kind === "append" && call.request.entries.length > 0 && call.answer === undefined;
    });
    if (isOpen) told.forget();
  }

  /** Marks a request as a probe, such as a pre-vote, if its sender hasn't entered its term by the end of the turn. */
  private markProbes({ effects, isCut }: Turn, now: Seen): void {
    for (const effect of effects) {
      if (effect.kind !== "send") continue;
      const call = this.calls.get(effect.call)!;
      const { request } = call;
      if (request === undefined) continue;
      const term = isCut ? Math.max(now.term, now.disk?.term ?? 0) : now.term;
      call.isProbe = request.term > term || (request.kind === "vote" && request.candidate !== now.id);
      if (request.kind === "vote" && !call.isProbe) now.stood.add(request.term);
    }
  }

  /** Whether votes and successes can be seen in this run. */
  private learnShapes(): void {
    const read = { vote: { yes: 0, no: 0 }, append: { yes: 0, no: 0 } };
    for (const event of this.events) {
      if (event.kind !== "send" && event.kind !== "answer") continue;
      const kind = this.readings.messages.requestOf(event.call)?.kind;
      if (kind !== "vote" && kind !== "append") continue;
      this.sees[kind] = true;
      if (event.kind === "answer") read[kind][this.replyOf(event).yes === undefined ? "no" : "yes"]++;
    }
    this.hasVotes = read.vote.no <= read.vote.yes;
    this.hasGaps = this.readings.messages.hasGaps;
    this.hasSuccesses = read.append.no <= read.append.yes && !this.hasGaps;
  }
}

/** The part of a server that each boot begins anew. */
function newLife(disk: Saved | undefined) {
  return {
    term: disk?.term ?? 0,
    isLeader: false,
    booted: disk,
    hasSaved: false,
    applied: 0,
    stood: new Set<number>(),
    led: new Set<number>(),
    heard: 0,
    pending: new Set<number>(),
    taken: undefined,
    cutAfter: Infinity,
    hasUnread: false,
  };
}

function noteLeadersMessage(request: RaftRequest & { kind: "append" | "heartbeat" }, call: number, now: Seen): void {
  now.hasUnread ||= request.leaderCommit === undefined;
  if (request.kind !== "append") return;
  const { prevLogIndex: prev, prevLogTerm } = request;
  const isMatch = now.disk !== undefined && termOfEntry(now.disk, prev) === prevLogTerm;
  now.cutAfter = Math.min(now.cutAfter, isMatch ? prev : prev - 1);
  now.pending.add(call);
}
