/**
 * A drive is the list of timed moves of a run that the user controls by hand in the playground. A move is an action
 * such as crashing a server or cutting a link. Making a move at an earlier time discards all later moves.
 */
import { BY_HAND_MAX_US, type Move } from "../../engine/trace/moves";
import type { TraceEvent } from "../../engine/trace/event";
import type { Cursor } from "../../report/cluster-view/moment";
import type { RunAnimation } from "../../report/cluster-view/run-animation";

/** How long a run continues after the last move. This is enough for an election with slow timers. */
export const AFTERWARDS_US = 2_000_000;

/** A move that does something, as opposed to a wait. */
export type Action = Exclude<Move, { kind: "wait" }>;

/** A move other than a wait, and its virtual time. */
export interface TimedMove {
  atUs: number;
  move: Action;
}

/**
 * These kinds of moves take effect after all others made at the same time. A move that must follow them needs a later
 * time.
 */
const DEFERRED: readonly Move["kind"][] = ["ask", "resume"];

/** A list of timed moves. It is immutable, so Undo can restore an earlier list. */
export class Drive {
  constructor(
    readonly timed: readonly TimedMove[] = [],
    readonly endUs = AFTERWARDS_US,
  ) {}

  static of(moves: readonly Move[]): Drive {
    const timed: TimedMove[] = [];
    let atUs = 0;
    for (const move of moves) {
      if (move.kind === "wait") atUs += move.us;
      else timed.push({ atUs, move });
    }
    return new Drive(timed, atUs);
  }

  get moves(): Move[] {
    const waitBefore = (i: number, atUs: number): Move[] => {
      const us = atUs - (this.timed[i - 1]?.atUs ?? 0);
      return us === 0 ? [] : [{ kind: "wait", us }];
    };
    const made = this.timed.flatMap(({ atUs, move }, i) => [...waitBefore(i, atUs), move]);
    return [...made, ...waitBefore(this.timed.length, this.endUs)];
  }

  upTo(atUs: number): TimedMove[] {
    return this.timed.filter((each) => each.atUs <= atUs);
  }

  /** Returns a copy in which these moves are made at `atUs`, and all later moves are discarded. */
  with(atUs: number, moves: readonly Action[]): Drive {
    const timed = [...this.upTo(atUs), ...moves.map((move) => ({ atUs, move }))];
    return new Drive(timed, Math.min(BY_HAND_MAX_US, atUs + AFTERWARDS_US));
  }

  /** Returns a copy whose run lasts at least until `untilUs`, capped at the maximum length of a run. */
  extendedTo(untilUs: number): Drive {
    const moreUs = Math.ceil(Math.max(0, untilUs - this.endUs) / AFTERWARDS_US) * AFTERWARDS_US;
    return new Drive(this.timed, Math.min(BY_HAND_MAX_US, this.endUs + moreUs));
  }

  /**
   * Returns the time for a move at the cursor: after the events already shown, before the next event, and on a whole
   * millisecond if possible.
   *
   * @param place the index of the last event shown
   */
  timeForMove(events: readonly TraceEvent[], place: number, cursorUs: number): number {
    const last = this.upTo(cursorUs).at(-1);
    // A move that directly follows another gets the same time.
    if (last?.atUs === cursorUs && !DEFERRED.includes(last.move.kind)) return cursorUs;
    const shownUs = events[place].atUs;
    const nextUs = events.find(({ atUs }) => atUs > shownUs)?.atUs ?? Infinity;
    const rounded = (grainUs: number): number =>
      grainUs * Math.max(Math.floor(shownUs / grainUs) + 1, Math.floor(cursorUs / grainUs));
    return Math.min(BY_HAND_MAX_US, [1_000, 100, 10].map(rounded).find((atUs) => atUs < nextUs) ?? shownUs + 1);
  }
}

/** Returns the index of the last event at or before `atUs`. */
export function eventIndexAt(events: readonly TraceEvent[], atUs: number): number {
  return events.findLastIndex((event) => event.atUs <= atUs);
}

/**
 * Returns the animation player's cursor for a virtual time, which may fall between two events. `place` is the index of
 * the earlier event, and `ms` the position in the playback.
 */
export function cursorAt({ events, pace }: RunAnimation, atUs: number): Cursor {
  const place = eventIndexAt(events, atUs);
  if (place === events.length - 1) return { place, ms: pace.ms[place] };
  const part = (atUs - events[place].atUs) / (events[place + 1].atUs - events[place].atUs);
  return { place, ms: pace.ms[place] + part * (pace.ms[place + 1] - pace.ms[place]) };
}
