/** Converts the Go runtime's goroutine dumps to failures that cite the student's files and lines. */
import { THROWN_TEXT_MAX } from "../../engine/runtime/wire";
import { WAIT_WORDS, type WaitKind } from "../../engine/trace/stack-frame";
import type { Effect, ThrownHow } from "../../engine/runtime/mailbox";

/** The maximum number of stack frames per goroutine. */
const FRAMES_MAX = 10;
/** The maximum number of lines in a deadlock report. */
const LINES_MAX = 40;

export interface Goroutine {
  /** The wait reason that Go reports, such as `chan send`. */
  status: string;
  /** The full stack trace. */
  text: string;
  /** The student's frames, innermost first: `Raft.ticker (raft/raft.go:12)`. */
  frames: string[];
}

/** Matches a frame in the submission, with its function, file and line. Generated files (raftlab.go) are excluded. */
const FRAME = /^submission\/\S*?[\w-]\.(\S+)\(.*\)\n\t(?!\S*raftlab\.go)(.+\.go:\d+)/gm;

export function parseGoroutines(printed: string): Goroutine[] {
  const parts = printed.split(/^(?=goroutine \d+ )/m).filter((part) => part.startsWith("goroutine "));
  return parts.map((text) => ({
    status: /\[([^\],]*)/.exec(text)?.[1] ?? "",
    text,
    frames: [...text.matchAll(FRAME)].slice(0, FRAMES_MAX).map(([, name, place]) => `${plainName(name)} (${place})`),
  }));
}

/** Converts `(*Raft).ticker` to `Raft.ticker`. */
function plainName(name: string): string {
  return name.replace(/[(*)]/g, "");
}

function failure(how: ThrownHow, text: string, lines: readonly string[]): Effect {
  return ["throw", how, text.slice(0, THROWN_TEXT_MAX), lines.join("\n"), undefined, undefined];
}

function stackOf(goroutine: Goroutine | undefined): string[] {
  return (goroutine?.frames ?? []).map((frame) => `at ${frame}`);
}

/** The first source line of each loop, keyed by its position, such as `raft/raft.go:12`. */
export type Loops = Readonly<Record<string, string | undefined>>;

function endlessLoopFailure(goroutine: Goroutine, loops: Loops): Effect {
  const place = /\((.*)\)$/.exec(goroutine.frames[0] ?? "")?.[1] ?? "";
  return failure("endless", loops[place] ?? "", stackOf(goroutine));
}

/**
 * Go's message for a stack overflow. It is also used if the JavaScript engine's stack overflows, so both cases look the
 * same.
 */
const OVERFLOW = "fatal error: stack overflow";

export function stackOverflow(): Effect {
  return failure("throw", OVERFLOW, []);
}

/**
 * Returns the failure for a program that has terminated. `printed` is the Go runtime's output, and `how` is the
 * engine's error.
 */
export function describeCrash(printed: string, how: string, loops: Loops): Effect {
  const goroutine = parseGoroutines(printed).at(0);
  if (goroutine?.text.includes("raftlab/realm.endless(")) return endlessLoopFailure(goroutine, loops);
  // Hide addresses, which don't help a student and differ between Go versions.
  const cause = /^(panic|fatal error): .*/m.exec(printed)?.[0].replace(/\b0x[0-9a-f]+/g, "0x…");
  if (cause === undefined)
    return failure("exit", `your program exited (${how}), for example through log.Fatal or os.Exit`, []);
  return failure("throw", cause, stackOf(goroutine));
}

/** Recognizes what a goroutine waits for. Waits that suggest it is the one holding the lock come first. */
const WAITS: readonly (readonly [RegExp, WaitKind])[] = [
  [/^chan send/, "send"],
  [/labrpc\.\(\*ClientEnd\)\.call\(/, "reply"],
  [/^sync\.(RW)?Mutex/, "lock"],
  [/^sync\.WaitGroup/, "group"],
  [/^chan receive/, "receive"],
  [/^select/, "select"],
  [/^sleep/, "sleep"],
  [/^sync\.Cond/, "condition"],
  [/^/, "other"],
];

/**
 * Returns the failure for a server that has blocked a tester call for `seconds`. `printed` is the dump of all its
 * goroutines.
 */
export function describeDeadlock(printed: string, seconds: number, loops: Loops): Effect {
  const goroutines = parseGoroutines(printed).filter(({ frames }) => frames.length > 0);
  const spinning = goroutines.find(({ text }) => text.includes("raftlab/realm.preempted("));
  if (spinning !== undefined) return endlessLoopFailure(spinning, loops);
  const waits = goroutines.map(({ status, text, frames }) => {
    const rank = WAITS.findIndex(([pattern]) => pattern.test(`${status}\n${text}`));
    const callers = frames.slice(1).map((frame) => `  called by ${frame}`);
    return { rank, lines: [`a goroutine ${WAIT_WORDS[WAITS[rank][1]]} at ${frames[0]}`, ...callers] };
  });
  waits.sort((a, b) => a.rank - b.rank || b.lines.length - a.lines.length);
  const lines = [...new Set(waits.map((wait) => wait.lines.join("\n")))].join("\n").split("\n");
  const text = `this server is deadlocked, or blocks while holding its lock. A call from the tester hasn't returned for ${seconds} s`;
  return failure("deadlock", text, lines.slice(0, LINES_MAX));
}
