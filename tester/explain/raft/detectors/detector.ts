/**
 * The base class of the detectors, which read a Raft run's trace and report each rule that a server breaks. They see
 * the run one turn at a time, a turn being a server's handling of one event. A `Scene` holds that turn, the server's
 * current state, and its state `before` the turn.
 */
import type { EventOf, TraceEvent } from "../../../engine/trace/event";
import type { Turn } from "../../../engine/trace/turns";
import type { RaftReply, RaftRequest } from "../message";
import type { ObservedCall, ObservedNode, ServerSummary } from "../observed-node";
import type { RaftFindings } from "../rule";
import type { SavedState } from "../saved-state";
import type { World } from "../world";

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

/** A reply as its server sends it, with the request that it belongs to. */
export interface Answered<Request = RaftRequest> extends RaftReply {
  answer: EventOf<"answer">;
  call: ObservedCall;
  request: Request;
}

export function answerOf(answer: EventOf<"answer">, { world }: Scene): Answered | undefined {
  const call = world.calls.get(answer.call);
  return call?.request && { answer, call, request: call.request, ...world.replyOf(answer) };
}

/**
 * Watches a run for violations of one rule, or of a few rules that need the same state. For each turn, `begin` runs
 * first, then an `on…` hook for each effect, and then `end`. `close` runs once, after the last turn. An `on…` hook sees
 * the server's state from just before its effect. docs/internals/diagnosis.md shows how to add a detector.
 */
export abstract class Detector {
  constructor(protected readonly findings: RaftFindings) {}

  begin?(scene: Scene): void;
  end?(scene: Scene): void;
  close?(world: World): void;
  protected onSend?(send: EventOf<"send">, scene: Scene): void;
  /** Called for a reply to one of Raft's requests, unless that is a pre-vote request. */
  protected onAnswer?(answered: Answered, scene: Scene): void;
  /**
   * Called for a save that can be parsed, as `saved`. The server's `disk` in the scene still holds the save before it.
   */
  protected onSave?(save: EventOf<"save">, saved: SavedState, scene: Scene): void;
  protected onState?(state: EventOf<"state">, scene: Scene): void;
  protected onApply?(apply: EventOf<"apply">, scene: Scene): void;
  protected onApplySnapshot?(apply: EventOf<"applySnapshot">, scene: Scene): void;

  effect(effect: TraceEvent, scene: Scene): void {
    if (effect.kind === "send") this.onSend?.(effect, scene);
    else if (effect.kind === "answer") this.dispatchAnswer(effect, scene);
    else if (effect.kind === "save") this.dispatchSave(effect, scene);
    else if (effect.kind === "state") this.onState?.(effect, scene);
    else if (effect.kind === "apply") this.onApply?.(effect, scene);
    else if (effect.kind === "applySnapshot") this.onApplySnapshot?.(effect, scene);
  }

  private dispatchAnswer(answer: EventOf<"answer">, scene: Scene): void {
    const answered = this.onAnswer && answerOf(answer, scene);
    if (answered?.call.mayBePreVote === false) this.onAnswer!(answered, scene);
  }

  private dispatchSave(save: EventOf<"save">, scene: Scene): void {
    const saved = this.onSave && scene.world.read(save.state);
    if (saved !== undefined) this.onSave!(save, saved, scene);
  }

  /** Reports that an event's server broke a rule. */
  protected blame(...finding: Parameters<RaftFindings["blame"]>): void {
    this.findings.blame(...finding);
  }
}

export function firstEffectOf<Kind extends TraceEvent["kind"]>(
  { effects }: Turn,
  kind: Kind,
): EventOf<Kind> | undefined {
  return effects.find((each): each is EventOf<Kind> => each.kind === kind);
}
