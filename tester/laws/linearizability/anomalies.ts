import { firstMissing, type Missing } from "./missing";
import { Writers, type KeyValueOperation, type Reading } from "./reading";

/** What is wrong with a key/value history, where it can be seen without trying orders. */
export interface Anomaly {
  kind:
    /** a write that had returned, and that no get shows */
    | "lost write"
    /** a get that doesn't show a write, though others do */
    | "stale read"
    /** a write that took effect twice */
    | "duplicated write"
    /** a get that shows what nobody wrote, or wrote only later */
    | "unwritten value";
  key: string;
  /** One sentence: who did what. */
  what: string;
  expected: string;
  got: string;
  /** The get with the wrong answer. */
  get: KeyValueOperation;
  /** That get, the write that it is about, and another get that saw that write, where there are any, by their beginnings. */
  operations: KeyValueOperation[];
}

/** Instants of a history's events as people read them: `0.804 s`, or `event 12`. */
export type InstantOf = (event: number) => string;

/**
 * Looks at one key for anomalies that need no search. What it finds is in no linearizable history that begins with an
 * empty store. It doesn't find everything. It finds nothing (`undefined`) if a text doesn't tell who wrote it: an empty
 * text, two equal texts, or a text with which another one begins.
 *
 * @param operations those on one key
 */
export function anomalyOf(operations: readonly KeyValueOperation[], instantOf: InstantOf): Anomaly | undefined {
  const writes = operations.filter(({ input }) => input.op !== "get");
  const writers = Writers.of(writes);
  if (writers === undefined) return undefined;
  const tell = new Teller(instantOf);
  const gets = operations.filter(({ input, output }) => input.op === "get" && output !== undefined);
  const readings: Reading[] = [];
  for (const get of gets.sort((a, b) => a.returnedAt! - b.returnedAt!)) {
    const shows = writers.in(get.output!);
    if (!Array.isArray(shows)) return tell.unwritten(get, shows.rest);
    const twice = firstTwice(shows);
    if (twice !== undefined) return tell.duplicated(get, twice);
    const early = shows.find(({ invokedAt }) => invokedAt > get.returnedAt!);
    if (early !== undefined) return tell.early(get, early);
    readings.push({ get, shows, base: shows[0]?.input.op === "put" ? shows[0] : undefined });
  }
  const missing = firstMissing(readings, writes);
  if (missing === undefined) return undefined;
  const { get, seen } = missing;
  if (seen.length === 0) return tell.lost(missing);
  return tell.stale(missing, seen.find(({ returnedAt }) => returnedAt! < get.invokedAt) ?? seen[0]);
}

/** The first that comes again: the write at the earliest place that repeats one before. */
function firstTwice(shows: readonly KeyValueOperation[]): KeyValueOperation | undefined {
  const before = new Set<KeyValueOperation>();
  return shows.find((write) => before.size === before.add(write).size);
}

/** Longest text that is shown whole. */
const BRIEF_MAX = 100;

/** The sentences. */
class Teller {
  constructor(private readonly instantOf: InstantOf) {}

  lost({ get, write, mayBeHidden }: Missing): Anomaly {
    const what = `${this.wrote(write)}, but ${this.get(get)} didn't see it, and neither did any other get.`;
    return this.anomaly("lost write", get, [write, get], what, withIt(write, mayBeHidden));
  }

  stale({ get, write, mayBeHidden }: Missing, seenBy: KeyValueOperation): Anomaly {
    const what = `${this.wrote(write)}, and ${this.get(seenBy)} saw it, but ${this.get(get)} didn't.`;
    return this.anomaly("stale read", get, [write, seenBy, get], what, withIt(write, mayBeHidden));
  }

  duplicated(get: KeyValueOperation, write: KeyValueOperation): Anomaly {
    const what = `${this.wrote(write)}, but ${this.get(get)} saw it more than once.`;
    const found = this.anomaly("duplicated write", get, [write, get], what, `${quoted(write)} once`);
    return { ...found, got: aroundTwice(get.output!, write.input.value) };
  }

  early(get: KeyValueOperation, write: KeyValueOperation): Anomaly {
    const what = `${this.get(get)} saw ${quoted(write)} before ${write.client} began to write it at ${this.instantOf(write.invokedAt)}.`;
    return this.anomaly("unwritten value", get, [get, write], what, `an answer without ${quoted(write)}`);
  }

  unwritten(get: KeyValueOperation, rest: string): Anomaly {
    const what = `${this.get(get)} saw a text that nobody wrote to ${get.input.key}: ${brief(rest)}.`;
    return this.anomaly("unwritten value", get, [get], what, "only texts that were put or appended");
  }

  private anomaly(
    kind: Anomaly["kind"],
    get: KeyValueOperation,
    operations: KeyValueOperation[],
    what: string,
    expected: string,
  ): Anomaly {
    const inOrder = operations.sort((a, b) => a.invokedAt - b.invokedAt);
    return { kind, key: get.input.key, what, expected, got: brief(get.output!), get, operations: inOrder };
  }

  /** `C2 appended "x 2 7 y" to "k" (0.804 s to 0.911 s)` */
  private wrote(write: KeyValueOperation): string {
    const { op, key } = write.input;
    const did = op === "put" ? "put" : "appended";
    const end = write.returnedAt === undefined ? ", without an answer" : ` to ${this.instantOf(write.returnedAt)}`;
    return `${write.client} ${did} ${quoted(write)} to ${key} (${this.instantOf(write.invokedAt)}${end})`;
  }

  private get({ client, invokedAt }: KeyValueOperation): string {
    return `${client}'s get at ${this.instantOf(invokedAt)}`;
  }
}

function withIt(write: KeyValueOperation, mayBeHidden: boolean): string {
  return `an answer with ${quoted(write)}${mayBeHidden ? ", or with what was put after it" : ""}`;
}

function quoted({ input }: KeyValueOperation): string {
  return brief(input.value);
}

/** A long text, cut so that both places of a part can be seen. */
function aroundTwice(text: string, part: string): string {
  if (text.length <= BRIEF_MAX) return brief(text);
  const first = text.indexOf(part);
  const places = [first, text.indexOf(part, first + part.length)];
  const shown = places.map((at) => text.slice(Math.max(0, at - 10), at + part.length + 10));
  return brief(`…${shown.join("…")}…`);
}

/** A long text is cut in the middle, because its start and its end say the most. */
function brief(text: string): string {
  const whole = JSON.stringify(text);
  return whole.length <= BRIEF_MAX ? whole : `${whole.slice(0, 40)} … ${whole.slice(-40)}`;
}
