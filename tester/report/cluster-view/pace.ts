/**
 * Assigns each event of a run a screen time, at which the cluster view plays it. A message takes a millisecond and a
 * timeout takes hundreds, so no single speed suits both. Every message gets enough time to be seen, while idle time is
 * slowed down only a little.
 */
import { firstFrom } from "../../base/first-from";

/** The minimum time that a message takes to cross the screen. */
export const FLIGHT_MS = 700;
/** Idle time is slowed down by this factor, but a single wait never takes longer than `WAIT_MAX_MS`. */
const SLOWDOWN = 5;
const WAIT_MAX_MS = 1_500;
/** A long idle period is played for this much screen time at its start and again at its end. The middle is skipped. */
const IDLE_SHOWN_MS = 2_000;

/** Screen time is the playback time in milliseconds, at normal speed. */
export class Pace {
  readonly ms: number[] = [];
  /** The screen times at which something changed, and the screen times at which no message was in flight. */
  private readonly news: number[] = [0];
  private readonly rests: number[] = [];
  private lastUs: number | undefined;

  get endMs(): number {
    return this.ms.at(-1) ?? 0;
  }

  get lastNewsMs(): number {
    return this.news[this.news.length - 1];
  }

  /** Gives the next event, which happened at virtual time `atUs`, a screen time no earlier than `earliestMs`. */
  add(atUs: number, earliestMs: number): void {
    const waitedUs = Math.max(0, atUs - (this.lastUs ?? atUs));
    this.ms.push(Math.max(earliestMs, this.endMs + Math.min(WAIT_MAX_MS, (SLOWDOWN * waitedUs) / 1_000)));
    this.lastUs = atUs;
  }

  markNews(): void {
    if (this.news.at(-1) !== this.endMs) this.news.push(this.endMs);
  }

  /** Records that no message is in flight after the last event. */
  markRest(): void {
    if (this.rests.at(-1) !== this.endMs) this.rests.push(this.endMs);
  }

  /** Returns the index of the last event at or before screen time `ms`. */
  placeAt(ms: number): number {
    return Math.max(0, firstFrom(this.ms, ms + 1e-6) - 1);
  }

  /** Returns the screen time at which to continue playing. It is later than `ms` if `ms` is in an idle period. */
  pastIdle(ms: number): number {
    const next = firstFrom(this.news, ms);
    if (next === 0) return ms;
    const leaveMs = this.restNear(this.news[next - 1] + IDLE_SHOWN_MS, 0);
    const landMs = this.restNear((this.news[next] ?? this.endMs) - IDLE_SHOWN_MS, -1);
    return ms >= leaveMs && landMs - ms > IDLE_SHOWN_MS ? landMs : ms;
  }

  /**
   * Returns a nearby time with no message in flight, to make a jump look smooth. `side` is 0 to search forward, -1
   * backward.
   */
  private restNear(ms: number, side: 0 | -1): number {
    const restMs = this.rests[firstFrom(this.rests, ms) + side] ?? ms;
    return Math.abs(restMs - ms) <= IDLE_SHOWN_MS ? restMs : ms;
  }
}
