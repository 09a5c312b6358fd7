/**
 * Delta-encodes a server's saved state for the record of a live run. A server saves its whole log for each new entry,
 * so successive saves barely differ.
 */
import { ChangingText, type TextChange } from "../../base/text/changing-text";
import type { Effect } from "../../engine/runtime/mailbox";

export class TextChanges {
  private readonly state = new ChangingText();
  private readonly snapshot = new ChangingText();

  /** Returns the effects, with each saved string replaced by its change from the previous one. */
  pack(effects: readonly Effect[]): unknown[] {
    return effects.map((effect) => {
      if (effect[0] !== "save") return effect;
      const [kind, state, snapshot] = effect;
      return [kind, this.state.changeTo(state), snapshot === undefined ? undefined : this.snapshot.changeTo(snapshot)];
    });
  }

  /** Reverses {@link pack}. Call it for the same effects in the same order. */
  unpack(packed: readonly unknown[]): Effect[] {
    return (packed as Effect[]).map((effect) => {
      if (effect[0] !== "save") return effect;
      const [kind, state, snapshot] = effect as unknown as ["save", TextChange, TextChange | null];
      return [kind, this.state.apply(state), snapshot === null ? undefined : this.snapshot.apply(snapshot)];
    });
  }
}
