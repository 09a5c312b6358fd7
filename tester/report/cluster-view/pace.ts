/**
 * Assigns each event of a run a screen time, at which the cluster view plays it. A message takes a millisecond and a
 * timeout takes hundreds, so no single speed suits both. Every message gets enough time to be seen, while idle time is
 * slowed down only a little.
 */
import { lowerBound } from "../../base/lower-bound";

/** The minimum time that a message takes to cross the screen. */
export const FLIGHT_MS = 700;
/** Idle time is slowed down by this factor, but a single wait never takes longer than `WAIT_MAX_MS`. */
const SLOWDOWN = 5;
const WAIT_MAX_MS = 1_500;
/** A long idle period is played for this much screen time at its start and again at its end. The middle is skipped. */
const IDLE_SHOWN_MS = 2_000;

/** Screen time is the playback time in milliseconds, at normal speed. */
export class Pace {
  /** The screen time of each event, by its index. */
  readonly ms: number[] = [];
  /** The screen times at which something changed, and the screen times at which no message was in flight. */
  private readonly changeTimes: number[] = [0];
  private readonly quietTimes: number[] = [];
  private lastUs: number | undefined;

  get endMs(): number {
    return this.ms.at(-1) ?? 0;
  }

  get lastChangeMs(): number {
    return this.changeTimes[this.changeTimes.length - 1];
  }

  /** Gives the next event, which happened at virtual time `atUs`, a screen time no earlier than `earliestMs`. */
  add(atUs: number, earliestMs: number): void {
    const waitedUs = Math.max(0, atUs - (this.lastUs ?? atUs));
    this.ms.push(Math.max(earliestMs, this.endMs + Math.min(WAIT_MAX_MS, (SLOWDOWN * waitedUs) / 1_000)));
    this.lastUs = atUs;
  }

  markChange(): void {
    if (this.changeTimes.at(-1) !== this.endMs) this.changeTimes.push(this.endMs);
  }

  /** Records that no message is in flight after the last event. */
  markQuiet(): void {
    if (this.quietTimes.at(-1) !== this.endMs) this.quietTimes.push(this.endMs);
  }

  /** Returns the index of the last event at or before screen time `ms`. */
  placeAt(ms: number): number {
    return Math.max(0, lowerBound(this.ms, ms + 1e-6) - 1);
  }

  /** Returns the screen time at which to continue playing. It is later than `ms` if `ms` is in an idle period. */
  skipIdle(ms: number): number {
    const next = lowerBound(this.changeTimes, ms);
    if (next === 0) return ms;
    const leaveMs = this.findQuietTimeNear(this.changeTimes[next - 1] + IDLE_SHOWN_MS, 0);
    const landMs = this.findQuietTimeNear((this.changeTimes[next] ?? this.endMs) - IDLE_SHOWN_MS, -1);
    return ms >= leaveMs && landMs - ms > IDLE_SHOWN_MS ? landMs : ms;
  }

  /**
   * Returns a nearby time with no message in flight, to make a jump look smooth. `side` is 0 to search forward, -1
   * backward.
   */
  private findQuietTimeNear(ms: number, side: 0 | -1): number {
    const quietMs = this.quietTimes[lowerBound(this.quietTimes, ms) + side] ?? ms;
    return Math.abs(quietMs - ms) <= IDLE_SHOWN_MS ? quietMs : ms;
  }
}
