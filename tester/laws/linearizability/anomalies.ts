/**
 * Explains a key/value history that isn't linearizable in familiar terms: a lost write, a stale read, a duplicated
 * write, or a value that nobody wrote.
 */
import { addIfNew } from "../../base/add-if-new";
import { findFirstMissedWrite, type MissedWrite } from "./missing";
import { Writers, type KeyValueOperation, type Reading } from "./reading";

/** An error in a key/value history that is visible without searching for an order. */
export interface Anomaly {
  kind:
    /** A write returned, but no get sees it. */
    | "lost write"
    /** One get misses a write that other gets see. */
    | "stale read"
    /** A write took effect twice. */
    | "duplicated write"
    /** A get sees a value that was never written, or was written only later. */
    | "unwritten value";
  what: string;
  expected: string;
  got: string;
  get: KeyValueOperation;
  /**
   * The incorrect get, the write in question, and another get that saw the write, if they exist. Sorted by invocation
   * time.
   */
  operations: KeyValueOperation[];
}

/** Formats the time of a history's event for display: `0.804 s` or `event 12`. */
export type InstantOf = (event: number) => string;

/**
 * Checks one key for anomalies that can be found without a search. A reported anomaly can't occur in a linearizable
 * history that starts with an empty store, but some violations are missed. Returns undefined if a value doesn't
 * identify its write because it is empty, equal to another value, or a prefix of one.
 *
 * @param operations the operations on one key
 */
export function anomalyOf(operations: readonly KeyValueOperation[], instantOf: InstantOf): Anomaly | undefined {
  const writes = operations.filter(({ input }) => input.op !== "get");
  const writers = Writers.of(writes);
  if (writers === undefined) return undefined;
  const describer = new AnomalyDescriber(instantOf);
  const gets = operations.filter(({ input, output }) => input.op === "get" && output !== undefined);
  const readings: Reading[] = [];
  for (const get of gets.sort((a, b) => a.returnedAt! - b.returnedAt!)) {
    // Split the get's result into the writes that it shows. If some of it matches no write, this returns that text
    // instead of a list.
    const shows = writers.in(get.output!);
    if (!Array.isArray(shows)) return describer.describeUnwritten(get, shows.rest);
    const repeatedWrite = firstRepeated(shows);
    if (repeatedWrite !== undefined) return describer.describeDuplicated(get, repeatedWrite);
    const futureWrite = shows.find(({ invokedAt }) => invokedAt > get.returnedAt!);
    if (futureWrite !== undefined) return describer.early(get, futureWrite);
    readings.push({ get, shows, base: shows[0]?.input.op === "put" ? shows[0] : undefined });
  }
  const missing = findFirstMissedWrite(readings, writes);
  if (missing === undefined) return undefined;
  const { get, seen } = missing;
  if (seen.length === 0) return describer.describeLost(missing);
  return describer.stale(missing, seen.find(({ returnedAt }) => returnedAt! < get.invokedAt) ?? seen[0]);
}

function firstRepeated(shows: readonly KeyValueOperation[]): KeyValueOperation | undefined {
  const before = new Set<KeyValueOperation>();
  return shows.find((write) => !addIfNew(before, write));
}

const BRIEF_MAX = 100;

class AnomalyDescriber {
  constructor(private readonly instantOf: InstantOf) {}

  describeLost({ get, write, mayBeHidden }: MissedWrite): Anomaly {
    const what = `${this.describeWrite(write)}, but ${this.get(get)} didn't see it, and neither did any other get.`;
    return this.buildAnomaly("lost write", get, [write, get], what, expectedAnswer(write, mayBeHidden));
  }

  /** Describes a get that missed a write which the get `seenBy` saw. */
  stale({ get, write, mayBeHidden }: MissedWrite, seenBy: KeyValueOperation): Anomaly {
    const what = `${this.describeWrite(write)}, and ${this.get(seenBy)} saw it, but ${this.get(get)} didn't.`;
    return this.buildAnomaly("stale read", get, [write, seenBy, get], what, expectedAnswer(write, mayBeHidden));
  }

  describeDuplicated(get: KeyValueOperation, write: KeyValueOperation): Anomaly {
    const what = `${this.describeWrite(write)}, but ${this.get(get)} saw it more than once.`;
    const found = this.buildAnomaly("duplicated write", get, [write, get], what, `${quoteValue(write)} once`);
    return { ...found, got: excerptBothOccurrences(get.output!, write.input.value) };
  }

  /** Describes a get that saw a value before the write of that value began. */
  early(get: KeyValueOperation, write: KeyValueOperation): Anomaly {
    const what = `${this.get(get)} saw ${quoteValue(write)} before ${write.client} began to write it at ${this.instantOf(write.invokedAt)}.`;
    return this.buildAnomaly("unwritten value", get, [get, write], what, `an answer without ${quoteValue(write)}`);
  }

  describeUnwritten(get: KeyValueOperation, rest: string): Anomaly {
    const what = `${this.get(get)} saw a value that nobody wrote to ${get.input.key}: ${brief(rest)}.`;
    return this.buildAnomaly("unwritten value", get, [get], what, "only values that were put or appended");
  }

  private buildAnomaly(
    kind: Anomaly["kind"],
    get: KeyValueOperation,
    operations: KeyValueOperation[],
    what: string,
    expected: string,
  ): Anomaly {
    const inOrder = operations.sort((a, b) => a.invokedAt - b.invokedAt);
    return { kind, what, expected, got: brief(get.output!), get, operations: inOrder };
  }

  /** Describes a write: `C2 appended "x 2 7 y" to "k" (0.804 s to 0.911 s)`. */
  private describeWrite(write: KeyValueOperation): string {
    const { op, key } = write.input;
    const did = op === "put" ? "put" : "appended";
    const end = write.returnedAt === undefined ? ", without an answer" : ` to ${this.instantOf(write.returnedAt)}`;
    return `${write.client} ${did} ${quoteValue(write)} to ${key} (${this.instantOf(write.invokedAt)}${end})`;
  }

  private get({ client, invokedAt }: KeyValueOperation): string {
    return `${client}'s get at ${this.instantOf(invokedAt)}`;
  }
}

function expectedAnswer(write: KeyValueOperation, mayBeHidden: boolean): string {
  return `an answer with ${quoteValue(write)}${mayBeHidden ? ", or with the value of a later put" : ""}`;
}

function quoteValue({ input }: KeyValueOperation): string {
  return brief(input.value);
}

/** Shortens a long value so that both occurrences of `part` stay visible. */
function excerptBothOccurrences(text: string, part: string): string {
  if (text.length <= BRIEF_MAX) return brief(text);
  const first = text.indexOf(part);
  const second = text.indexOf(part, first + part.length);
  const excerpt = (from: number, to: number): string => text.slice(Math.max(0, from - 10), to + part.length + 10);
  // Excerpts that overlap would show some writes twice.
  const overlap = second - first <= part.length + 20;
  const excerpts = overlap ? [excerpt(first, second)] : [excerpt(first, first), excerpt(second, second)];
  return brief(`…${excerpts.join("…")}…`);
}

/** Shortens a long value in the middle, because its start and end are the most informative. */
function brief(text: string): string {
  const whole = JSON.stringify(text);
  return whole.length <= BRIEF_MAX ? whole : `${whole.slice(0, 40)} … ${whole.slice(-40)}`;
}
