/** Stalls (delays) the threads that a list of steps, such as a counterexample, names. */
import type { Stalls } from "../../engine/cluster/stalls";
import type { CodeSegment } from "../../engine/runtime/mailbox";
import type { NodeId } from "../../engine/trace/event";
import { segmentHash } from "../../engine/trace/stalls";
import type { StepOf } from "../../engine/trace/steps";

export class ListedStalls {
  /** The stalls whose threads have yet to come, by the numbers of their steps. `nth` counts down. */
  readonly awaited = new Map<number, StepOf<"stall">>();

  constructor(private readonly stalls: Stalls) {
    stalls.setChooser((server, segment) => this.choose(server, segment));
  }

  expect(step: StepOf<"stall">, number: number): void {
    this.awaited.set(number, { ...step });
  }

  /** Stalls no more threads, and releases all. */
  end(): void {
    this.stalls.setChooser(() => undefined);
    this.stalls.releaseAll();
  }

  private choose(server: NodeId, segment: CodeSegment): number | undefined {
    for (const [number, step] of this.awaited) {
      if (step.node !== server || step.segment !== segmentHash(segment.describe()) || step.nth-- > 0) continue;
      this.awaited.delete(number);
      return number;
    }
    return undefined;
  }
}
