/**
 * Records what each event of a turn reveals about its server and its RPC. An RPC has four events: "send" and "deliver"
 * of the request, then "answer" when the reply is sent, and "return" when it arrives, or else "noreply".
 */
import type { TraceEvent, EventOf } from "../../engine/trace/event";
import type { Trigger } from "../../engine/trace/turns";
import { isKind } from "../search-lists";
import type { Scene } from "./detectors/detector";
import { mayBeInMemory } from "./memory";
import { mayCarryMore, type AppendRequest, endOf, type RaftReply } from "./message";
import { isSettled, type ObservedCall, type ObservedNode, isOfTurn } from "./observed-node";
import { termOfEntry } from "./saved-state";
import type { World } from "./world";

/** @param isMerged whether the trigger queued up while the server was paused */
export function recordTrigger(
  { world, turn: { trigger }, node, before, call, received }: Scene,
  isMerged: boolean,
): void {
  if (trigger.kind === "snapshot") world.snapshotEnds.set(trigger.snapshot, trigger.index);
  if (trigger.kind === "snapshot" || received?.kind === "install") node.snapshotAt = trigger.n;
  if (call === undefined) return;
  if (trigger.kind !== "deliver") return recordOutcome(call, trigger, node);
  call.delivery = {
    at: trigger,
    incarnation: node.incarnation,
    before,
    isMerged,
    isSettled: isSettled(node) && mayBeInMemory(node.disk, world.memory.before(trigger)),
    isAlone: node.pending.size === 0,
    number: ++node.requestsReceived,
  };
  recordUnknowns(call, node, world);
}

function recordOutcome(call: ObservedCall, { kind }: Trigger, node: ObservedNode): void {
  call.isSettled = true;
  if (kind !== "return") return;
  call.isReturned = true;
  // The reply to a request that we can't read may be a vote.
  if (call.request === undefined && !call.isByLeader) node.unreadCandidacy = node.term;
}

/** Records that a request may have changed the server's state in ways that the trace doesn't show. */
function recordUnknowns({ request, send }: ObservedCall, node: ObservedNode, world: World): void {
  // A message in the submission's own format may do anything. It may even be a reply sent as a separate message.
  const isUnreadable = mayCarryMore(request) && send.server < world.servers;
  if (isUnreadable) node[node.isLeader ? "unreadAsLeader" : "unreadCandidacy"] = node.term;
  const isUnreadableLeaderMessage = isUnreadable && world.parsed.messages.isSentByLeaders(send.call);
  if (isUnreadableLeaderMessage) {
    node.intactUpTo = -1;
    node.hasUnread = true;
  }
  if (isUnreadableLeaderMessage || request?.kind === "install") {
    node.reportedLog.forget();
    node.pending.add(send.call);
  }
  if (request === undefined) return;
  if (request.kind === "append" || request.kind === "heartbeat") node.hasUnread ||= request.leaderCommit === undefined;
  if (request.kind === "append") recordAppend(request, send.call, node);
}

function recordAppend({ prevLogIndex: prev, prevLogTerm }: AppendRequest, call: number, node: ObservedNode): void {
  const isMatch = node.disk !== undefined && termOfEntry(node.disk, prev) === prevLogTerm;
  node.intactUpTo = Math.min(node.intactUpTo, isMatch ? prev : prev - 1);
  node.pending.add(call);
}

export function recordEffect(effect: TraceEvent, scene: Scene): void {
  const { world, node, turn } = scene;
  if (effect.kind === "send") recordSend(effect, scene);
  if (effect.kind === "answer") recordAnswer(effect, scene);
  if (effect.kind === "apply" || effect.kind === "applySnapshot") node.applied = Math.max(node.applied, effect.index);
  if (effect.kind === "state") recordState(effect, scene);
  if (effect.kind === "save") {
    node.recordSave(effect, world.read(effect.state));
    world.saves[node.disk === undefined ? "unread" : "read"]++;
  }
  if (effect.kind === "started" && effect.isLeader) {
    node.reportedLog.start();
    if ((node.save?.n ?? 0) < turn.trigger.n) node.unsavedCommand = { index: effect.index, saves: 0 };
  }
}

function recordState({ term, isLeader }: EventOf<"state">, { world, node }: Scene): void {
  node.term = term;
  node.isLeader = isLeader;
  if (isLeader) node.led.add(term);
  if (isLeader && world.hasService) node.reportedLog.mayGrowUnseen();
}

function recordSend(send: EventOf<"send">, { world, node }: Scene): void {
  const request = world.requestOf(send);
  if (request?.kind === "append") node.reportedLog.send(request, send.n);
  const isByLeader = world.parsed.evidence.at(send.n).isLeader;
  world.calls.set(send.call, { send, request, mayBePreVote: false, isByLeader, incarnation: node.incarnation });
}

function recordAnswer(answer: EventOf<"answer">, scene: Scene): void {
  const { world, node } = scene;
  const call = world.calls.get(answer.call);
  node.pending.delete(answer.call);
  if (call === undefined) return;
  const reply = world.replyOf(answer);
  if (call.isSettled !== true || world.isOneWay) {
    call.reply = call.answer === undefined || call.answer.reply === answer.reply ? reply : {};
    call.answer = answer;
  }
  updateReportedLog(call, answer, reply, scene);
  if (reply.isSuccess) clearCoveredRequests(call, scene);
}

/** A success also settles the pending requests whose entries it covers, as they may get no reply. */
function clearCoveredRequests({ request, send }: ObservedCall, { world, node: { pending } }: Scene): void {
  const end = endOf(request) ?? -1;
  for (const call of pending) {
    const other = world.calls.get(call);
    const isOfSameLeader = other?.send.server === send.server && other.request?.term === request?.term;
    if (isOfSameLeader && (endOf(other.request) ?? Infinity) <= end) pending.delete(call);
  }
}

/** Updates the server's `ReportedLog` from its reply. A reply sent in a later turn than its request proves nothing. */
function updateReportedLog(
  { request, delivery }: ObservedCall,
  answer: EventOf<"answer">,
  { isSuccess }: RaftReply,
  { node: { reportedLog }, turn }: Scene,
): void {
  if (request?.kind !== "append") return;
  const isOld = (delivery?.before.term ?? 0) > request.term;
  if (isSuccess === false) return isOld ? undefined : reportedLog.recordRejection(request);
  if (isSuccess && isOfTurn(turn, answer) && delivery && !isOld) reportedLog.recordConfirmation(request, answer.n);
  else reportedLog.forget();
}

export function recordEndOfTurn(scene: Scene): void {
  forgetIfUnanswered(scene);
  markPreVotes(scene);
  markMisleadingSaves(scene);
}

/** Forgets the reported log if an AppendEntries got no reply in its turn, because it may still have changed the log. */
function forgetIfUnanswered({ world, turn: { trigger, waited }, node }: Scene): void {
  for (const { call } of [trigger, ...waited].filter(isKind("deliver"))) {
    const { request, answer } = world.calls.get(call) ?? {};
    if (request?.kind === "append" && request.entries.length > 0 && answer === undefined) node.reportedLog.forget();
  }
}

/** Marks a request as a possible pre-vote if its sender hasn't entered its term by the end of the turn. */
function markPreVotes({ world, turn: { effects, isCut }, node }: Scene): void {
  const term = isCut ? Math.max(node.term, node.disk?.term ?? 0) : node.term;
  for (const send of effects.filter(isKind("send"))) {
    const call = world.calls.get(send.call);
    const request = call?.request;
    if (call === undefined || request === undefined) continue;
    call.mayBePreVote = request.term > term || (request.kind === "vote" && request.candidate !== node.id);
    if (request.kind === "vote" && !call.mayBePreVote) node.candidateTerms.add(request.term);
  }
}

function markMisleadingSaves({ world, turn, node: { disk } }: Scene): void {
  const saves = turn.effects.filter(isKind("save"));
  if (saves.length === 0 || disk === undefined) return;
  const fields = world.memory.after(turn);
  const isVoteLost = typeof fields.votedFor === "number" && disk.votedFor === null;
  if (isVoteLost || !mayBeInMemory(disk, fields)) for (const { n } of saves) world.misleadingSaves.add(n);
}
