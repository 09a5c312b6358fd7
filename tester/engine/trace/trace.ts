import { sha256 } from "../../base/platform/sha256";
import { decode, encode } from "./codec";
import { TRACE_FORMAT, type EventData, type TraceEvent } from "./event";
import { restoreFaultFields } from "./fault-text";
import { createFrequentEvent } from "./frequent";
import { isEvent, formatVersionError } from "./shape";

/** Appends an event to the current run's trace, at the current time. */
export type Recorder = (data: EventData) => void;

/** The chunk size for hashing, in characters. V8 flattens a string quickly only if it fits in the CPU cache. */
const HASHED_AT_ONCE = 16_384;

/**
 * Fields that format 1 didn't store. Readers inferred them from the lab part, since all tests of a part had the same
 * values.
 */
const FORMAT_1_FIELDS: ReadonlyMap<string, object> = new Map([
  ["2d", { role: "raft", facts: { snapshotEvery: 10 } }],
  ["3a", { role: "kv", facts: {} }],
  ["3b", { role: "kv", facts: { maxRaftState: 1_000 } }],
]);

/** The events that an outline leaves out. They are most of a trace, and hold nearly all its bytes. */
function isDetail(kind: TraceEvent["kind"]): boolean {
  switch (kind) {
    case "fire":
    case "arm":
    case "disarm":
    case "send":
    case "deliver":
    case "answer":
    case "return":
    case "lose":
    case "noreply":
    case "save":
    case "applySnapshot":
    case "log":
      return true;
    default:
      return false;
  }
}

/** Converts an event to the current format. Only the `run` event differs between formats 1 and 2. */
function upgradeEvent(event: TraceEvent): TraceEvent {
  if (event.kind !== "run" || (event.format as number) !== 1) return event;
  const added = FORMAT_1_FIELDS.get(event.lab) ?? { role: "raft", facts: {} };
  return { ...event, format: TRACE_FORMAT, protocol: "raft", ...added };
}

/**
 * The record of one run. Verdicts, messages, timelines and statistics are all computed from it.
 *
 * The events stay in memory, because goals and audits read them. Serializing them during the run and keeping only the
 * text costs about 10 % more time in Lab 2.
 */
export class Trace {
  readonly events: TraceEvent[] = [];
  /**
   * Whether the trace was upgraded from an older format. If so, its hash differs from the hash of the original text.
   */
  isMigrated = false;

  private leftOut = 0;

  /**
   * @param isOutline whether to keep no timers, messages, saves or prints, which spares the garbage collector most of
   *   its work. An event's number is then not its position, so only a script may read such a trace.
   */
  constructor(readonly isOutline = false) {}

  record(atUs: number, data: EventData, kind = data.kind): TraceEvent {
    const n = this.events.length + this.leftOut;
    const event = createFrequentEvent(n, atUs, data) ?? Object.assign({ n, atUs }, data);
    if (this.isOutline && isDetail(kind)) this.leftOut++;
    else this.events.push(event);
    return event;
  }

  /** Returns a new trace that ends with event number `n`. */
  upTo(n: number): Trace {
    return Object.assign(new Trace(), { events: this.events.slice(0, n + 1) });
  }

  /** Returns the whole trace as JSON Lines, with a newline after each event. */
  jsonl(): string {
    let text = "";
    for (const event of this.events) text += encode(event) + "\n";
    return text;
  }

  /** Returns {@link jsonl}, or undefined if that would have more than `maxLength` characters. */
  jsonlWithin(maxLength: number): string | undefined {
    let text = "";
    for (const chunk of this.chunks()) {
      text += chunk;
      if (text.length > maxLength) return undefined;
    }
    return text;
  }

  /** Returns the SHA-256 of {@link jsonl} in hex. Two runs are identical if and only if their hashes are equal. */
  hash(): string {
    return sha256(this.chunks());
  }

  private *chunks(): Iterable<string> {
    let chunk = "";
    for (const event of this.events) {
      chunk += encode(event) + "\n";
      if (chunk.length < HASHED_AT_ONCE) continue;
      yield chunk;
      chunk = "";
    }
    yield chunk;
  }

  /**
   * Parses a trace, which may be untrusted. Checks that each event has a valid shape and that time never goes backward,
   * and upgrades older formats.
   *
   * @throws Error that names the first invalid line
   */
  static parse(jsonl: string): Trace {
    const trace = new Trace();
    let atUs = 0;
    let servers = 0;
    for (const [i, line] of jsonl.split("\n").entries()) {
      if (line === "") continue;
      const written = tryDecode(line);
      const event = written && upgradeEvent(written);
      trace.isMigrated ||= event !== written;
      const versionError = event?.kind === "run" ? formatVersionError(event) : undefined;
      if (versionError !== undefined) throw new Error(`line ${i + 1} ${versionError}`);
      const validEvent = event !== undefined && isEvent(event) ? restoreFaultFields(event, servers) : undefined;
      if (validEvent === undefined || validEvent.n !== trace.events.length || validEvent.atUs < atUs)
        throw new Error(`line ${i + 1} is not event ${trace.events.length} of a trace`);
      if (validEvent.kind === "run") servers = validEvent.servers;
      atUs = validEvent.atUs;
      trace.events.push(validEvent);
    }
    return trace;
  }
}

function tryDecode(line: string): TraceEvent | undefined {
  try {
    return decode(line);
  } catch {
    return undefined;
  }
}

/**
 * Returns the first event at which two traces differ, or undefined if they are equal. A line is undefined past a
 * trace's end.
 */
export function firstDifference(
  a: Trace,
  b: Trace,
): { n: number; a: string | undefined; b: string | undefined } | undefined {
  const length = Math.max(a.events.length, b.events.length);
  for (let n = 0; n < length; n++) {
    const lineA = a.events[n] && encode(a.events[n]);
    const lineB = b.events[n] && encode(b.events[n]);
    if (lineA !== lineB) return { n, a: lineA, b: lineB };
  }
  return undefined;
}
