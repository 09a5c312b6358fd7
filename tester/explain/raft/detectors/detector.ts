import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";
import type { Turn } from "../../../engine/trace/turns";
import type { RaftFindings } from "../findings";
import type { Observer, Scene, World } from "../world";

/**
 * Watches a run for violations of one rule, or of a few rules that need the same state. The `on…` hooks run before
 * their effect is applied to `scene.now`. docs/internals/diagnosis.md shows how to add a detector.
 */
export abstract class Detector implements Observer {
  constructor(protected readonly findings: RaftFindings) {}

  begin?(scene: Scene): void;
  end?(scene: Scene): void;
  close?(world: World): void;
  protected onSend?(send: EventOf<"send">, scene: Scene): void;
  protected onAnswer?(answer: EventOf<"answer">, scene: Scene): void;
  protected onSave?(save: EventOf<"save">, scene: Scene): void;
  protected onState?(state: EventOf<"state">, scene: Scene): void;
  protected onApply?(apply: EventOf<"apply">, scene: Scene): void;
  protected onApplySnapshot?(apply: EventOf<"applySnapshot">, scene: Scene): void;

  effect(effect: TraceEvent, scene: Scene): void {
    if (effect.kind === "send") this.onSend?.(effect, scene);
    else if (effect.kind === "answer") this.onAnswer?.(effect, scene);
    else if (effect.kind === "save") this.onSave?.(effect, scene);
    else if (effect.kind === "state") this.onState?.(effect, scene);
    else if (effect.kind === "apply") this.onApply?.(effect, scene);
    else if (effect.kind === "applySnapshot") this.onApplySnapshot?.(effect, scene);
  }

  protected name(node: NodeId): string {
    return this.findings.name(node);
  }

  /** The server at fault must come first in the list of servers. */
  protected report(...finding: Parameters<RaftFindings["add"]>): void {
    this.findings.add(...finding);
  }
}

export function firstIn<Kind extends TraceEvent["kind"]>({ effects }: Turn, kind: Kind): EventOf<Kind> | undefined {
  return effects.find((each): each is EventOf<Kind> => each.kind === kind);
}
