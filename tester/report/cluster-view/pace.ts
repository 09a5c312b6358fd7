/**
 * Says when each event is shown. A message takes a millisecond and a timeout hundreds, so no single speed shows both:
 * every message gets time to travel, and waiting is only slowed down a little.
 */
import { firstFrom } from "../../base/first-from";

/** A message travels at least so long on the screen. */
export const FLIGHT_MS = 700;
/** Waiting takes so many times as long as in the run, and never longer than the limit. */
const SLOWDOWN = 5;
const WAIT_MAX_MS = 1_500;
/** So much is shown of an idle stretch, at its beginning and at its end. */
const IDLE_SHOWN_MS = 2_000;

/** Screen time is in milliseconds at speed 1. */
export class Pace {
  /** The screen time of the event at each place. */
  readonly ms: number[] = [];
  /** The screen times at which something changed, and those at which no message was on its way. */
  private readonly news: number[] = [0];
  private readonly rests: number[] = [];
  private lastUs: number | undefined;

  get endMs(): number {
    return this.ms.at(-1) ?? 0;
  }

  get lastNewsMs(): number {
    return this.news[this.news.length - 1];
  }

  /** Adds the next event, which isn't shown before `earliestMs`. */
  add(atUs: number, earliestMs: number): void {
    const waitedUs = Math.max(0, atUs - (this.lastUs ?? atUs));
    this.ms.push(Math.max(earliestMs, this.endMs + Math.min(WAIT_MAX_MS, (SLOWDOWN * waitedUs) / 1_000)));
    this.lastUs = atUs;
  }

  /** The last event changed something that people watch. */
  markNews(): void {
    if (this.news.at(-1) !== this.endMs) this.news.push(this.endMs);
  }

  /** No message is on its way after the last event. */
  markRest(): void {
    if (this.rests.at(-1) !== this.endMs) this.rests.push(this.endMs);
  }

  /** The place of the last event that has been shown at a screen time. */
  placeAt(ms: number): number {
    return Math.max(0, firstFrom(this.ms, ms + 1e-6) - 1);
  }

  /** Returns the screen time at which playing goes on: later than `ms` if that lies in an idle stretch. */
  pastIdle(ms: number): number {
    const next = firstFrom(this.news, ms);
    if (next === 0) return ms;
    const leaveMs = this.restNear(this.news[next - 1] + IDLE_SHOWN_MS, 0);
    const landMs = this.restNear((this.news[next] ?? this.endMs) - IDLE_SHOWN_MS, -1);
    return ms >= leaveMs && landMs - ms > IDLE_SHOWN_MS ? landMs : ms;
  }

  /** A jump looks calm if no message vanishes or appears in it. `side` is 0 for the next rest, -1 for the one before. */
  private restNear(ms: number, side: 0 | -1): number {
    const restMs = this.rests[firstFrom(this.rests, ms) + side] ?? ms;
    return Math.abs(restMs - ms) <= IDLE_SHOWN_MS ? restMs : ms;
  }
}
