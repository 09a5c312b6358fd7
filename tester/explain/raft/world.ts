/**
 * The Raft diagnosis's model of a run. It replays the trace turn by turn, tracks the state of servers and RPCs, and
 * passes each turn to the detectors, which look for broken rules.
 *
 * A turn is one server's handling of one event, its trigger, and has effects such as sends and saves. After a pause,
 * one turn handles all the triggers that queued up (`waited`). A turn that `isCut` ended early. An RPC has four events:
 * "send" and "deliver" of the request, then "answer" when the reply is sent, and "return" when it arrives, or else
 * "noreply".
 */
import type { EventOf, JsonText, NodeId, TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { isTurn, type Trigger, type Turn } from "../../engine/trace/turns";
import { votersAtStart } from "../../protocols/protocols";
import { ConfirmedParse } from "./confirming/confirmed-parse";
import { mayBeInMemory, Memory } from "./memory";
import { endOf, mayCarryMore, type RaftRequest, type SentNumber } from "./message";
import { isOfTurn, isSettled, ObservedNode, type ObservedCall, type ServerSummary } from "./observed-node";
import { termOfEntry } from "./saved-state";
import { countMessages } from "./message-counts";

/** One turn of one server, as a detector sees it. */
export interface Scene {
  world: World;
  turn: Turn;
  /** The server whose turn it is, in its state just before the effect being examined. */
  node: ObservedNode;
  /** The server's state when the turn began. */
  before: ServerSummary;
  /** The RPC that started the turn, if the trigger is a `deliver`, a `return` or a `noreply`. */
  call: ObservedCall | undefined;
  /** The request of that RPC, if the trigger is a `deliver`. */
  received: RaftRequest | undefined;
}

export interface Observer {
  begin?(scene: Scene): void;
  /** Called before the effect is applied to the server's state. */
  effect?(effect: TraceEvent, scene: Scene): void;
  /** Called after all of the turn's effects have been applied to the server's state. */
  end?(scene: Scene): void;
  close?(world: World): void;
}

export class World extends ConfirmedParse {
  readonly observedNodes = new Map<NodeId, ObservedNode>();
  override readonly calls = new Map<number, ObservedCall>();
  /** Whether the replies to RequestVote and to AppendEntries can be read. True if there are no such replies. */
  readonly canReadVoteReplies: boolean;
  readonly canReadAppendReplies: boolean;
  /** Whether some entries can't be read, in which case we can't tell what a successful reply confirms. */
  readonly hasGaps: boolean;
  /** Which of Figure 2's requests can be read in this run. */
  readonly canRead: { vote: boolean; append: boolean };
  /** The numbers of readable and unreadable saves. */
  saves = { read: 0, unread: 0 };

  /**
   * The voters up to the current event. A detector judges a count by all configurations so far, so that a mistake about
   * membership is never reported as a broken rule of Raft.
   */
  readonly voters = votersAtStart(this.events);
  readonly savedStates = this.parsed.savedStates;
  /** The last index of each snapshot that a service has passed to its Raft so far. */
  readonly snapshotEnds = new Map<string | undefined, number>();
  private readonly starts = Map.groupBy(this.eventsOf("start"), ({ command }) => command);

  readonly memory: Memory;
  /** The saves of the turns after which a server's fields contradict its disk. They don't show its memory. */
  readonly misleadingSaves = new Set<number>();
  private readonly hasService = this.eventsOf("invoke").length > 0;

  constructor(trace: readonly TraceEvent[], states: readonly Inspected[] = []) {
    super(trace);
    this.memory = new Memory(this, trace, states);
    const { vote, append } = countMessages(this);
    this.canRead = { vote: vote.isSeen, append: append.isSeen };
    this.hasGaps = this.parsed.messages.hasGaps || this.unconfirmed.has("prevLogIndex");
    this.canReadVoteReplies = vote.unreadableReplies <= vote.readableReplies;
    this.canReadAppendReplies = append.unreadableReplies <= append.readableReplies && !this.hasGaps;
  }

  /** Adds to a leaderCommit, or another index from a request, the number that a student finds in her messages. */
  asSent(value: number, field: "index" | "commit"): SentNumber {
    return this.parsed.messages.asSent(value, field);
  }

  timesStarted(command: JsonText): number {
    return this.starts.get(command)?.length ?? 0;
  }

  /**
   * Whether replies are sent as separate messages. If so, a server may reject by not replying, and late replies still
   * arrive.
   */
  get isOneWay(): boolean {
    return this.parsed.isOneWay;
  }

  /**
   * Returns the highest index held by a majority that includes this server, or 0. `others` has the other servers'
   * indices.
   */
  majorityIndexWith(others: readonly number[]): number {
    // `fewest` is the size of the smallest majority. This server is one of them, and positions count from 0, hence the
    // 2.
    return [...others].sort((a, b) => b - a)[this.voters.ever.fewest - 2] ?? 0;
  }

  server(id: NodeId): ObservedNode {
    const observed = this.observedNodes.get(id) ?? new ObservedNode(id, this.parsed.savesNothing);
    this.observedNodes.set(id, observed);
    return observed;
  }

  /** Replays the whole trace for the detectors. Call it only once. */
  show(detectors: readonly Observer[]): void {
    for (const item of this.items) {
      if (isTurn(item)) this.playTurn(item, detectors);
      else if (item.kind === "crash") this.server(item.server).isUp = false;
    }
    for (const each of detectors) each.close?.(this);
  }

  private playTurn(turn: Turn, allDetectors: readonly Observer[]): void {
    const node = this.server(turn.server);
    const { trigger } = turn;
    // The detectors skip a killed server. If it keeps running, that violates one of the tester's laws rather than a
    // rule of Raft.
    node.isKilled ||= trigger.kind === "kill";
    const detectors = node.isKilled ? [] : allDetectors;
    if (trigger.kind === "boot") node.boot(trigger);
    this.voters.see(trigger);
    const call = this.updateCallOf(trigger);
    const before = { term: node.term, isLeader: node.isLeader, disk: node.disk };
    this.recordTrigger(trigger, call, node, before, false);
    const scene: Scene = { world: this, turn, node, before, call, received: receivedIn(trigger, call) };
    for (const each of detectors) each.begin?.(scene);
    for (const waited of turn.waited) this.playQueued(waited, scene, detectors);
    for (const effect of turn.effects) {
      this.voters.see(effect);
      for (const each of detectors) each.effect?.(effect, scene);
      this.applyEffect(effect, node, turn);
    }
    this.forgetIfUnanswered(turn, node);
    this.markPreVotes(turn, node);
    this.markMisleadingSaves(turn, node);
    for (const each of detectors) each.end?.(scene);
  }

  /** Returns the RPC that a trigger belongs to, and records whether its sender now has the outcome. */
  private updateCallOf(trigger: Trigger): ObservedCall | undefined {
    const call = "call" in trigger ? this.calls.get(trigger.call) : undefined;
    if (call !== undefined && trigger.kind !== "deliver") call.isSettled = true;
    if (call !== undefined && trigger.kind === "return") call.isReturned = true;
    return call;
  }

  /** Processes a trigger that queued up while the server was paused. */
  private playQueued(trigger: Trigger, scene: Scene, detectors: readonly Observer[]): void {
    const call = this.updateCallOf(trigger);
    const { node, before, turn } = scene;
    this.recordTrigger(trigger, call, node, before, true);
    const queued = { ...scene, call, received: receivedIn(trigger, call), turn: { ...turn, trigger } };
    for (const each of detectors) each.begin?.(queued);
  }

  private recordTrigger(
    trigger: Trigger,
    call: ObservedCall | undefined,
    node: ObservedNode,
    before: ServerSummary,
    isMerged: boolean,
  ): void {
    if (trigger.kind === "snapshot") this.snapshotEnds.set(trigger.snapshot, trigger.index);
    if (trigger.kind === "snapshot" || receivedIn(trigger, call)?.kind === "install") node.snapshotAt = trigger.n;
    // The reply to a request that we can't read may be a vote.
    if (trigger.kind === "return" && call?.request === undefined && call?.isByLeader === false)
      node.unreadCandidacy = node.term;
    if (trigger.kind !== "deliver" || call === undefined) return;
    call.delivery = {
      at: trigger,
      incarnation: node.incarnation,
      before,
      isMerged,
      isSettled: isSettled(node) && mayBeInMemory(node.disk, this.memory.before(trigger)),
      isAlone: node.pending.size === 0,
      number: ++node.requestsReceived,
    };
    this.noteUnknowns(call, node);
  }

  /** Records that a request may have changed the server's state in ways that the trace doesn't show. */
  private noteUnknowns({ request, send }: ObservedCall, node: ObservedNode): void {
    // A message in the submission's own format may do anything. It may even be a reply sent as a separate message.
    const isUnreadable = mayCarryMore(request) && send.server < this.servers;
    if (isUnreadable) node[node.isLeader ? "unreadAsLeader" : "unreadCandidacy"] = node.term;
    const isUnreadableLeaderMessage = isUnreadable && this.parsed.messages.isSentByLeaders(send.call);
    if (isUnreadableLeaderMessage) {
      node.intactUpTo = -1;
      node.hasUnread = true;
    }
    if (isUnreadableLeaderMessage || request?.kind === "install") {
      node.reportedLog.forget();
      node.pending.add(send.call);
    }
    if (request?.kind === "append" || request?.kind === "heartbeat") recordLeaderMessage(request, send.call, node);
  }

  private applyEffect(effect: TraceEvent, node: ObservedNode, turn: Turn): void {
    const { trigger } = turn;
    switch (effect.kind) {
      case "send":
        return this.recordSend(effect, node);
      case "answer":
        return this.recordAnswer(effect, node, turn);
      case "started":
        if (effect.isLeader) node.reportedLog.start();
        if (effect.isLeader && (node.save?.n ?? 0) < trigger.n) node.unsavedCommand = { index: effect.index, saves: 0 };
        return;
      case "save":
        return this.recordSave(effect, node);
      case "state":
        node.term = effect.term;
        node.isLeader = effect.isLeader;
        if (effect.isLeader) node.led.add(effect.term);
        // The trace doesn't show a service's calls to `start`.
        if (effect.isLeader && this.hasService) node.reportedLog.mayGrowUnseen();
        return;
      case "apply":
      case "applySnapshot":
        node.applied = Math.max(node.applied, effect.index);
        return;
      default:
        return;
    }
  }

  private recordSend(effect: EventOf<"send">, node: ObservedNode): void {
    const request = this.requestOf(effect);
    if (request?.kind === "append") node.reportedLog.send(request, effect.n);
    const isByLeader = this.parsed.evidence.at(effect.n).isLeader;
    this.calls.set(effect.call, {
      send: effect,
      request,
      mayBePreVote: false,
      isByLeader,
      incarnation: node.incarnation,
    });
  }

  private recordAnswer(effect: EventOf<"answer">, node: ObservedNode, turn: Turn): void {
    const call = this.calls.get(effect.call);
    if (call !== undefined && (call.isSettled !== true || this.isOneWay)) {
      const isConsistent = call.answer === undefined || call.answer.reply === effect.reply;
      call.reply = isConsistent ? this.replyOf(effect) : {};
      call.answer = effect;
    }
    if (call?.request?.kind === "append") this.updateReportedLog(call, effect, node, isOfTurn(turn, effect));
    this.clearPending(effect, node);
  }

  private recordSave(effect: EventOf<"save">, node: ObservedNode): void {
    node.recordSave(effect, this.read(effect.state));
    this.saves[node.disk === undefined ? "unread" : "read"]++;
  }

  /**
   * Removes a request from `pending`. A success also removes the requests whose entries it covers, as they may get no
   * reply.
   */
  private clearPending(answer: EventOf<"answer">, { pending }: ObservedNode): void {
    pending.delete(answer.call);
    const end = endOf(this.requestOf(answer));
    if (end === undefined || pending.size === 0 || this.replyOf(answer).isSuccess !== true) return;
    const { request, send } = this.calls.get(answer.call)!;
    for (const call of pending) {
      const other = this.calls.get(call);
      const isCovered = other?.send.server === send.server && other.request?.term === request!.term;
      if (isCovered && (endOf(other.request) ?? Infinity) <= end) pending.delete(call);
    }
  }

  /**
   * Updates the server's `ReportedLog` from its reply. A reply sent in a later turn than its request proves nothing.
   */
  private updateReportedLog(
    { request, delivery }: ObservedCall,
    answer: EventOf<"answer">,
    { reportedLog }: ObservedNode,
    isAtOnce: boolean,
  ): void {
    const { isSuccess } = this.replyOf(answer);
    if (request?.kind !== "append") return;
    if (isSuccess === false)
      return (delivery?.before.term ?? 0) > request.term ? undefined : reportedLog.recordRejection(request);
    if (isSuccess === true && isAtOnce && delivery !== undefined && delivery.before.term <= request.term)
      reportedLog.recordConfirmation(request, answer.n);
    else reportedLog.forget();
  }

  /**
   * Forgets the reported log if an AppendEntries got no reply in its turn, because it may still have changed the log.
   */
  private forgetIfUnanswered({ trigger, waited }: Turn, { reportedLog }: ObservedNode): void {
    const calls = [trigger, ...waited].map((each) => (each.kind === "deliver" ? this.calls.get(each.call) : undefined));
    const isOpen = calls.some((call) => {
      return call?.request?.kind === "append" && call.request.entries.length > 0 && call.answer === undefined;
    });
    if (isOpen) reportedLog.forget();
  }

  /** Marks a request as a possible pre-vote if its sender hasn't entered its term by the end of the turn. */
  private markPreVotes({ effects, isCut }: Turn, node: ObservedNode): void {
    for (const effect of effects) {
      if (effect.kind !== "send") continue;
      const call = this.calls.get(effect.call)!;
      const { request } = call;
      if (request === undefined) continue;
      const term = isCut ? Math.max(node.term, node.disk?.term ?? 0) : node.term;
      call.mayBePreVote = request.term > term || (request.kind === "vote" && request.candidate !== node.id);
      if (request.kind === "vote" && !call.mayBePreVote) node.candidateTerms.add(request.term);
    }
  }

  private markMisleadingSaves(turn: Turn, { disk }: ObservedNode): void {
    const saves = turn.effects.filter(({ kind }) => kind === "save");
    if (saves.length === 0 || disk === undefined) return;
    const fields = this.memory.after(turn);
    const isVoteLost = typeof fields.votedFor === "number" && disk.votedFor === null;
    if (isVoteLost || !mayBeInMemory(disk, fields)) for (const { n } of saves) this.misleadingSaves.add(n);
  }
}

function receivedIn({ kind }: Trigger, call: ObservedCall | undefined): RaftRequest | undefined {
  return kind === "deliver" ? call?.request : undefined;
}

function recordLeaderMessage(
  request: RaftRequest & { kind: "append" | "heartbeat" },
  call: number,
  node: ObservedNode,
): void {
  node.hasUnread ||= request.leaderCommit === undefined;
  if (request.kind !== "append") return;
  const { prevLogIndex: prev, prevLogTerm } = request;
  const isMatch = node.disk !== undefined && termOfEntry(node.disk, prev) === prevLogTerm;
  node.intactUpTo = Math.min(node.intactUpTo, isMatch ? prev : prev - 1);
  node.pending.add(call);
}
