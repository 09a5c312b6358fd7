/** A server that sees a higher term adopts it, and has no vote in it yet (Raft §5.1). */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import type { Trigger } from "../../../../engine/trace/turns";
import type { AppendRequest, RaftRequest } from "../../message";
import type { RuleName } from "../../rule";
import type { Seen, SeenCall } from "../../seen";
import type { Scene, World } from "../../world";
import { Detector, firstIn } from "../detector";
import { PATIENCE_US, asksForVotes } from "./leadership";

/** A reply with a higher term that a leader got, and the rules that it breaks if it stays in its own. */
interface HigherTermReply {
  at: Trigger;
  incarnation: number;
  term: number;
  broken: { rule: RuleName; what: string }[];
}

export class HigherTerm extends Detector {
  /** `server candidate term` for each request for a vote that a server got. */
  private readonly asked = new Set<string>();
  /** These are judged at the leader's next instant, because it may handle two replies of one instant together. */
  private readonly replies = new Map<NodeId, HigherTermReply>();

  override begin({ turn, now, call }: Scene): void {
    this.judgeReply(now, turn.trigger.atUs);
    if (turn.trigger.kind === "deliver" && call?.request?.kind === "vote") {
      this.asked.add(`${now.id} ${call.request.candidate} ${call.request.term}`);
    }
  }

  protected override onSave(save: EventOf<"save">, scene: Scene): void {
    const { now, world, turn } = scene;
    const [had, has] = [now.disk, world.read(save.state)];
    if (had === undefined || has === undefined || !world.sees.vote || has.term <= had.term) return;
    const { term, votedFor } = has;
    if (typeof votedFor !== "number" || votedFor !== had.votedFor) return;
    const mayStand = turn.trigger.kind === "fire" || now.stood.has(term) || asksForVotes(scene);
    if ((votedFor === now.id && mayStand) || this.asked.has(`${now.id} ${votedFor} ${term}`)) return;
    const what = `${this.name(now.id)} goes from term ${had.term} to term ${term}, and keeps its old vote for ${this.name(votedFor)}`;
    this.report("higher-term-adopted", save, [now.id], what, { term, isOfItsVote: true });
  }

  override end(scene: Scene): void {
    const { turn, call } = scene;
    if (turn.isCut || call?.request === undefined) return;
    if (turn.trigger.kind === "deliver" && !call.isProbe) this.checkRequest(call, call.request, scene);
    if (turn.trigger.kind === "return" && call.request.kind === "append") this.noteReply(call, call.request, scene);
  }

  override close(world: World): void {
    for (const id of this.replies.keys()) this.judgeReply(world.server(id), Infinity);
  }

  private checkRequest({ send }: SeenCall, { term, kind }: RaftRequest, { turn, now, before, world }: Scene): void {
    const answer = firstIn(turn, "answer");
    if (answer === undefined || term <= before.term || now.term >= term) return;
    const isYes = world.replyOf(answer).yes === true;
    if (!isYes && kind !== "append") return;
    const what = `${this.name(now.id)}, in term ${before.term}, ${isYes ? "says yes to" : "answers"} a request from ${this.name(send.server)} with term ${term}, and stays in term ${now.term}`;
    this.report("higher-term-adopted", answer, [now.id], what, { term });
  }

  private noteReply({ send, reply }: SeenCall, request: AppendRequest, { turn, now, before, world }: Scene): void {
    const term = reply?.term;
    if (term === undefined || turn.trigger.atUs - send.atUs > PATIENCE_US || this.replies.has(now.id)) return;
    if (!before.isLeader || request.term !== before.term || term <= before.term || now.term >= term) return;
    const [leader, from] = [`${this.name(now.id)}, leader of term ${before.term}`, this.name(send.to)];
    const { prevLogIndex: prev } = request;
    const walksBack = turn.effects.some((each) => {
      const next = each.kind === "send" && each.to === send.to ? world.requestOf(each) : undefined;
      return next?.kind === "append" && next.prevLogIndex < prev;
    });
    const broken: HigherTermReply["broken"] = [];
    if (walksBack || prev < 0) {
      const what = `${leader}, is refused by ${from} for its term, which is ${term} there, and walks back in the log as if it were for index ${prev}`;
      broken.push({ rule: "next-index-backs-up", what });
    }
    const what = `${leader}, learns of term ${term} from ${from}, and stays in its own`;
    broken.push({ rule: "higher-term-adopted", what });
    this.replies.set(now.id, { at: turn.trigger, incarnation: now.incarnation, term, broken });
  }

  private judgeReply(now: Seen, atUs: number): void {
    const last = this.replies.get(now.id);
    if (last === undefined || last.at.atUs >= atUs) return;
    this.replies.delete(now.id);
    if (last.incarnation !== now.incarnation || !now.isUp || now.term >= last.term) return;
    for (const { rule, what } of last.broken) this.report(rule, last.at, [now.id], what, { term: last.term });
  }
}
