/**
 * Says whether Node could have run a program's callbacks in a given order. The rules come from Node's guide to the
 * event loop and from lib/internal/timers.js. They mention no clock, so they hold however slow a machine is.
 */

/** The phases of one round of the event loop, in order. */
const PHASES = ["timer", "input", "immediate"] as const;
type Phase = (typeof PHASES)[number];

/**
 * One line of a program's history. Callbacks are numbered in the order in which they were set, and each runs at most
 * once.
 */
export type HistoryLine =
  | ["set", id: number, kind: Phase | "microtask", delay?: string]
  | ["run" | "clear", id: number];

interface ProgramCallback {
  id: number;
  kind: Phase | "microtask";
  /** Node keeps a list of timers for each whole number of milliseconds. This is 1 for all other callbacks. */
  list: number;
}

function timerListFor(delay: string | undefined): number {
  const ms = Number(delay);
  return ms >= 1 && ms < 2 ** 31 ? Math.trunc(ms) : 1;
}

class Referee {
  private readonly all: ProgramCallback[] = [];
  pending: ProgramCallback[] = [];
  private phase: Phase = "input";
  /** How many callbacks had been set when the phase began. Only those can run in it. */
  private known = 0;
  private isInMicrotask = false;
  /**
   * The last timer's microtasks run after Node has told libuv when to wake it. If one of them sets a timer, libuv reads
   * the clock again, and after a pause it may repeat the timers phase.
   */
  private mayRepeatTimers = false;

  see(entry: HistoryLine): string | undefined {
    if (entry[0] === "set") {
      const callback = { id: entry[1], kind: entry[2], list: timerListFor(entry[3]) };
      this.all.push(callback);
      this.pending.push(callback);
      this.mayRepeatTimers ||= this.phase === "timer" && this.isInMicrotask && callback.kind === "timer";
      return undefined;
    }
    const callback = this.pending.find(({ id }) => id === entry[1]);
    this.pending = this.pending.filter((other) => other !== callback);
    if (entry[0] === "clear") return undefined;
    if (callback === undefined) return `${entry[1]} runs although it isn't set`;
    const passed = this.pending.find((other) => this.precedes(other, callback)) ?? this.enterPhase(callback);
    return passed && `${callback.kind} ${callback.id} overtakes ${passed.kind} ${passed.id}`;
  }

  private precedes(a: ProgramCallback, b: ProgramCallback): boolean {
    if (a.kind !== b.kind) return a.kind === "microtask";
    if (a.kind === "input" || a.id > b.id || a.list > b.list) return false;
    // After a pause, Node empties one list before it looks at the next. So b may follow an older timer of its list past
    // a.
    return a.list === b.list || !this.all.some(({ id, list }) => list === b.list && id < a.id);
  }

  /**
   * Moves to a phase in which the callback can run. Returns an immediate that this would leave behind, if there is one.
   */
  private enterPhase({ id, kind }: ProgramCallback): ProgramCallback | undefined {
    this.isInMicrotask = kind === "microtask";
    if (kind === "microtask") return undefined;
    if (this.mayRepeatTimers) this.known = this.all.length;
    this.mayRepeatTimers = false;
    const waiting = this.pending.find((other) => other.kind === "immediate");
    const endsRound = PHASES.indexOf(kind) <= PHASES.indexOf(this.phase);
    const isOwed = waiting !== undefined && (this.phase !== "immediate" || waiting.id < this.known);
    const mayStay = kind === this.phase && id < this.known;
    if (mayStay && (isOwed || kind === "immediate")) return undefined;
    this.phase = kind;
    this.known = this.all.length;
    return endsRound && isOwed ? waiting : undefined;
  }
}

/** Returns the first thing in a complete history that Node never does. */
export function forbiddenIn(history: readonly HistoryLine[]): string | undefined {
  const referee = new Referee();
  for (const entry of history) {
    const objection = referee.see(entry);
    if (objection !== undefined) return objection;
  }
  return referee.pending.map(({ kind, id }) => `${kind} ${id} never runs`).at(0);
}
