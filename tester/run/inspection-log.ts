/** Collects the turns of an inspected run, and keeps the values that they read within a budget. */
import type { Inspected } from "../engine/trace/inspected";

/**
 * The characters of values to keep from the start of a run, and from its end. A mistake usually shows in one of the
 * two.
 */
const FIRST_CHARS = 1_000_000;
const LAST_CHARS = 3_000_000;

export class InspectionLog {
  private firstChars = 0;
  private lastChars = 0;
  /** The oldest turn whose values may still be dropped. */
  private oldest = 0;
  /**
   * The probes that have begun a wait. The end of a wait looks like a negative number, so only its probe tells them
   * apart.
   */
  private readonly waits = new Set<string>();

  constructor(private readonly states: Inspected[]) {}

  add(turn: Inspected): void {
    this.states.push(turn);
    for (const [, probe] of turn.probed?.matchAll(/^(\d+) \+\d/gm) ?? []) this.waits.add(probe);
    if (this.firstChars < FIRST_CHARS) {
      this.firstChars += turn.probed?.length ?? 0;
      this.oldest = this.states.length;
      return;
    }
    this.lastChars += turn.probed?.length ?? 0;
    while (this.lastChars > LAST_CHARS) this.dropValues(this.states[this.oldest++]);
  }

  private dropValues(turn: Inspected): void {
    const { probed = "" } = turn;
    this.lastChars -= probed.length;
    const waits = [...probed.matchAll(/^(\d+) [+-]\d[^\n]*\n/gm)].filter(([, probe]) => this.waits.has(probe));
    turn.probed = `?\n${waits.map(([report]) => report).join("")}`;
  }
}
