/**
 * The playback logic of the cluster view. It moves a cursor through a run's animation: turn by turn, at the animation's
 * pace, or along the key events (the steps of a failure's narrative). It uses no clock and no DOM.
 *
 * A `place` is an index into the run's events, and a turn is one event at a node together with its effects. Times in
 * `ms` are screen time (playback time at normal speed), and times in `Us` are the run's simulated time.
 */
import type { NodeId } from "../../engine/trace/event";
import type { DiskLog } from "./sprite";
import type { RunAnimation } from "./run-animation";
import type { Cursor } from "./moment";
import { FLIGHT_MS } from "./pace";

/** A key event: the index of an event at which playback stops, and its caption. */
export interface PlayerStep {
  place: number;
  text: string;
  /** A `suspect` is a cause that the run doesn't prove. A `mistake` is proven, but not linked to the failure. */
  kind: "event" | "cause" | "suspect" | "mistake" | "violation";
  /** The nodes that the step is about, besides the node of its event. */
  nodes?: readonly NodeId[] | undefined;
  /** Present if the step involves state that a server hasn't saved. The row "on disk" then shows the saved log. */
  disk?: DiskLog | undefined;
}

/** Returns the index of a failure's first known or suspected cause, or of its violation if it has none. */
export function findCauseIndex(keyEvents: readonly PlayerStep[]): number {
  return keyEvents.findIndex(({ kind }) => kind !== "event" && kind !== "mistake");
}

/** The length of the lead-in before each key event, in screen time. */
const LEAD_IN_MS = 2 * FLIGHT_MS;
/** How long a step stays on the screen. The time grows with the length of its caption. */
const READING_MS = { least: 1_500, perCharacter: 25, most: 6_000 };
/** After playback skips ahead, the heading shows the skipped time for this long. */
const JUMP_NOTICE_MS = 1_800;
/** A player that follows a running cluster speeds up when it falls further behind than this. */
const LAG_MS = 4_000;

export class Player {
  cursor: Cursor = { place: 0, ms: 0 };
  /** `run` plays every event, `key events` plays only the steps, and `live` follows a growing animation. */
  mode: "paused" | "run" | "key events" | "live" = "paused";
  /** The index of the step whose caption is shown. */
  step: number | undefined;
  /** The virtual time that the latest jump skipped. It is reset to 0 after `JUMP_NOTICE_MS`. */
  skippedUs = 0;
  /** The step at which the key events were paused. If it is undefined, they play from the start. */
  private pausedStep: number | undefined;
  /** How much longer playback rests at the current key event. It is 0 while the cursor moves toward one. */
  private holdMs = 0;
  /**
   * How much longer the heading shows the latest jump. It goes on counting down below 0, which tells `canCatchUp` how
   * long ago that jump was.
   */
  private noticeMs = 0;

  constructor(
    readonly animation: RunAnimation,
    readonly keyEvents: readonly PlayerStep[] = [],
  ) {}

  get shownStep(): PlayerStep | undefined {
    return this.step === undefined ? undefined : this.keyEvents[this.step];
  }

  /** Whether the cursor is at rest. Events are highlighted only while it is. */
  get isStill(): boolean {
    return this.mode === "paused" || this.holdMs > 0;
  }

  /** Pauses at the end of the turn that contains `place`. */
  goTo(place: number): void {
    const { animation, keyEvents } = this;
    this.pause();
    this.pausedStep = undefined;
    this.restAt(Math.max(0, Math.min(place, animation.last)));
    const exact = keyEvents.findIndex((step) => step.place === place);
    const found =
      exact >= 0 ? exact : keyEvents.findIndex((step) => animation.turnEnd(step.place) === this.cursor.place);
    this.step = found < 0 ? undefined : found;
  }

  goToStep(step: number): void {
    this.goTo(this.keyEvents[step].place);
    this.step = step;
  }

  /**
   * Returns the index of the next or previous key event, counted from the shown one or else from the cursor. Returns
   * undefined if there is none.
   */
  adjacentStep(direction: 1 | -1): number | undefined {
    const { keyEvents, step, cursor } = this;
    const passed = keyEvents.filter(({ place }) => place <= cursor.place).length;
    const found = step === undefined ? passed - (direction === 1 ? 0 : 1) : step + direction;
    return keyEvents[found] === undefined ? undefined : found;
  }

  /** Moves one turn forward or back. It skips turns in which a timer only sets itself again. */
  stepTurn(direction: 1 | -1): void {
    const { animation } = this;
    let { place } = this.cursor;
    do
      place = direction === 1 ? animation.turnEnd(Math.min(animation.last, place + 1)) : animation.turnStart(place) - 1;
    while (place > 0 && place < animation.last && this.isTimerOnlyTurn(place));
    this.goTo(place);
  }

  play(mode: "run" | "key events" | "live"): void {
    const { animation } = this;
    if (mode === "key events") {
      this.approach(this.pausedStep ?? 0, 0);
    } else {
      if (mode === "run" && this.cursor.place === animation.last) this.goTo(0);
      this.step = undefined;
    }
    this.holdMs = 0;
    this.mode = mode;
  }

  /** Continues playing from the cursor, even at the end of the animation. */
  resume(): void {
    this.step = undefined;
    this.holdMs = 0;
    this.mode = "run";
  }

  pause(): void {
    this.pausedStep = this.mode === "key events" ? this.step : undefined;
    const isOnTheWay = this.mode === "key events" && this.holdMs === 0;
    // The cursor hasn't reached the key event yet, so its caption doesn't apply.
    if (isOnTheWay) this.step = undefined;
    this.mode = "paused";
    this.skippedUs = 0;
    this.holdMs = 0;
  }

  advance(ms: number): void {
    this.noticeMs -= ms;
    if (this.noticeMs <= 0) this.skippedUs = 0;
    if (this.mode === "key events") this.advanceKeyEvents(ms);
    else if (this.mode !== "paused") this.advanceRun(ms);
  }

  private advanceRun(ms: number): void {
    const { pace } = this.animation;
    const isLive = this.mode === "live";
    if (!isLive || this.canCatchUp()) this.jumpTo(pace.skipIdle(this.cursor.ms));
    const speedup = isLive ? Math.max(1, (pace.lastChangeMs - this.cursor.ms) / LAG_MS) ** 2 : 1;
    this.moveTo(Math.min(pace.endMs, this.cursor.ms + ms * speedup));
    if (isLive) this.skippedUs = 0;
    else if (this.cursor.ms === pace.endMs) this.goTo(this.animation.last);
  }

  /**
   * Whether live playback may skip ahead. Even an idle cluster outruns the playback, so skipping is unavoidable. But a
   * full round of messages is shown between two skips.
   */
  private canCatchUp(): boolean {
    const { animation, cursor, noticeMs } = this;
    if (animation.pace.lastChangeMs > cursor.ms || noticeMs < -LAG_MS) return true;
    return noticeMs <= 0 && animation.flights.at(cursor.place).length === 0;
  }

  /**
   * Alternates between moving to the current key event and resting there while its caption is read. Pauses after the
   * last one.
   */
  private advanceKeyEvents(ms: number): void {
    const step = this.step!;
    const { place, text } = this.keyEvents[step];
    if (this.holdMs > 0) {
      this.holdMs = Math.max(0, this.holdMs - ms);
      if (this.holdMs > 0) return;
      if (step + 1 === this.keyEvents.length) return this.goToStep(step);
      this.approach(step + 1, this.cursor.ms);
      return;
    }
    if (this.cursor.ms + ms < this.animation.pace.ms[place]) return this.moveTo(this.cursor.ms + ms);
    this.restAt(place);
    this.holdMs = Math.min(READING_MS.most, READING_MS.least + READING_MS.perCharacter * text.length);
  }

  /**
   * Makes `step` the current key event, and moves to the start of its lead-in. `earliestMs` is the cursor's screen
   * time, or 0 when playback starts. During playback the cursor only jumps forward, and only if that saves more than
   * one message's flight.
   */
  private approach(step: number, earliestMs: number): void {
    this.step = step;
    const startMs = Math.max(0, this.animation.pace.ms[this.keyEvents[step].place] - LEAD_IN_MS);
    if (earliestMs === 0) this.moveTo(startMs);
    else if (startMs - earliestMs > FLIGHT_MS) this.jumpTo(startMs);
  }

  /** Moves the cursor, and has the heading say how much simulated time was skipped. */
  private jumpTo(ms: number): void {
    if (ms === this.cursor.ms) return;
    const { events } = this.animation;
    const beforeUs = events[this.cursor.place].atUs;
    this.moveTo(ms);
    this.skippedUs = events[this.cursor.place].atUs - beforeUs;
    this.noticeMs = JUMP_NOTICE_MS;
  }

  private moveTo(ms: number): void {
    this.cursor = { place: this.animation.pace.placeAt(ms), ms };
  }

  private restAt(place: number): void {
    const end = this.animation.turnEnd(place);
    this.cursor = { place: end, ms: this.animation.pace.ms[end] ?? 0 };
  }

  private isTimerOnlyTurn(place: number): boolean {
    const turn = this.animation.events.slice(this.animation.turnStart(place), place + 1);
    return turn.every((event) => "timer" in event);
  }
}
