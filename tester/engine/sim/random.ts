/**
 * All randomness of a run, derived from its seed. It is split into independent named streams, so that a change to one
 * part of a run leaves the random values of the rest unchanged.
 */
import { blake3 } from "@noble/hashes/blake3.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import { BLOCK_WORDS, drawBlock, KEY_WORDS, type Key } from "./chacha";

/** A probability of 1. Rates are integers in parts per million, so random choices need no floating point. */
export const ALL_PPM = 1_000_000;

/** Converts a percentage to parts per million: `rng.chance(percent(50))` is true half of the time. */
export function percent(percentage: number): number {
  return Math.round((percentage * ALL_PPM) / 100);
}

/** Separates these keys from any other use of the seed. Increment the number whenever the generator changes. */
const CONTEXT = utf8ToBytes("raftlab 2: the streams of a run");

const WORD = 0x1_0000_0000;

/**
 * The names of all random streams. Each name's tuple lists the numbers that select one stream with that name. A random
 * value depends only on its own stream, so removing one fault doesn't change the values of any other stream.
 */
export interface Streams {
  /** The boot times of the servers. */
  boot: [];
  /** A message's delay, loss and duplication: sender, receiver, and the message's number on that link. */
  fate: [number, number, number];
  /** How late a timer fires: node, incarnation, timer. */
  late: [number, number, number];
  /** How soon a caller learns that the server crashed while handling its request: sender, receiver, message number. */
  news: [number, number, number];
  /**
   * The scenario's faults and their times. After a `redraw` edit, the stream's numbers are that edit's `fault` and
   * `draw`.
   */
  scenario: [] | [number, number];
  /** When the service above Raft takes a snapshot: node, incarnation, index. */
  snapshot: [number, number, number];
  /** The message at which a priority-based schedule demotes a link. There is one stream per demotion. */
  change: [number];
  /** The speed of a link in a priority-based schedule: sender, receiver. */
  pace: [number, number];
  /** A search's choice of its next runs. */
  search: [];
  /** The choice of the events at which a run is audited, and of the majority for each audit. */
  audits: [];
  /**
   * The choice of continuations to run after a run, and of their starting points. Renaming a stream changes its values.
   */
  sequels: [];
  /**
   * Whether a thread is stalled, and until when: stall policy, segment, and the number of the pass through that
   * segment.
   */
  stalls: [number, number, number];
  /** Where the close draws of a test lie. */
  luck: [];
  /** Random edits for testing the kit. */
  edits: [];
}

export type StreamName = keyof Streams;

/**
 * A stream of random values that doesn't reveal its key. Streams with different names or numbers are independent, so
 * taking an extra value from one never changes another. Edits and shrinking rely on this independence.
 */
export class Stream {
  private readonly block = new Int32Array(BLOCK_WORDS);
  private drawn = 0;

  constructor(
    private readonly key: Key,
    private a: number,
    private b: number,
    private c: number,
  ) {}

  /** Switches to the start of another stream of the same name. This is faster than allocating thousands of streams. */
  restart(a: number, b = 0, c = 0): this {
    this.a = a;
    this.b = b;
    this.c = c;
    this.drawn = 0;
    return this;
  }

  /** Returns the next word, an integer in [0, 2³²). */
  private next(): number {
    const at = this.drawn % BLOCK_WORDS;
    if (at === 0) drawBlock(this.block, this.key, this.drawn / BLOCK_WORDS, this.a, this.b, this.c);
    this.drawn++;
    return this.block[at] >>> 0;
  }

  /**
   * Returns an integer in [low, high], a range of at most 2³² values. Each call consumes exactly one word of the
   * stream. The bias is at most one part in 2³²/(high − low + 1), or 1 in 600 for the kit's widest range (seven seconds
   * in microseconds).
   */
  int(low: number, high: number): number {
    const range = high - low + 1;
    if (!(range >= 1 && range <= WORD)) throw new Error(`can't generate a random integer from ${low} to ${high}`);
    const word = this.next();
    // Computes ⌊word · range / 2³²⌋ in two halves, so that each product stays below 2⁵³ and is exact.
    const upper = (word >>> 16) * range;
    const lower = Math.floor(((word & 0xffff) * range) / 0x1_0000);
    return low + Math.floor((upper + lower) / 0x1_0000);
  }

  chance(ppm: number): boolean {
    return this.int(0, ALL_PPM - 1) < ppm;
  }

  pick<T>(items: readonly T[]): T {
    if (items.length === 0) throw new Error("can't pick a random item from an empty list");
    return items[this.int(0, items.length - 1)];
  }

  shuffle<T>(items: readonly T[]): T[] {
    const shuffled = [...items];
    for (let last = shuffled.length - 1; last > 0; last--) {
      const other = this.int(0, last);
      [shuffled[last], shuffled[other]] = [shuffled[other], shuffled[last]];
    }
    return shuffled;
  }

  sample<T>(items: readonly T[], count: number): T[] {
    return this.shuffle(items).slice(0, count);
  }
}

/** The source of random numbers for one boot of a server. */
export interface Entropy {
  /** 64 hexadecimal digits. */
  key: string;
}

/**
 * All random streams of one seed. Each stream name has its own key, which BLAKE3 derives from the seed. Even a
 * submission that learned a whole key would have to invert BLAKE3, or try all seeds, to learn the seed or another
 * stream.
 */
export class Randomness {
  private readonly root: Uint8Array;
  private readonly keys = new Map<StreamName, Key>();
  private readonly entropyCache = new Map<string, Entropy>();

  /** @param seed a non-negative safe integer */
  constructor(seed: number) {
    this.root = blake3(utf8ToBytes(`${seed}`), { context: CONTEXT });
  }

  stream<N extends StreamName>(name: N, ...[a = 0, b = 0, c = 0]: Streams[N]): Stream {
    return new Stream(this.keyOf(name), a, b, c);
  }

  /** Returns the source of `Math.random` and `crypto` for one boot of a server. */
  entropy(node: number, incarnation: number): Entropy {
    // The key is derived from this text, so changing it would change every run.
    const name = `dice ${node} ${incarnation}`;
    let entropy = this.entropyCache.get(name);
    if (entropy === undefined) {
      entropy = { key: bytesToHex(blake3(utf8ToBytes(name), { key: this.root })) };
      this.entropyCache.set(name, entropy);
    }
    return entropy;
  }

  private keyOf(name: StreamName): Key {
    let key = this.keys.get(name);
    if (key === undefined) {
      key = bytesToKey(blake3(utf8ToBytes(name), { key: this.root }));
      this.keys.set(name, key);
    }
    return key;
  }
}

const CACHED_SEEDS_MAX = 16;

const cache = new Map<number, Randomness>();

/** Returns the streams of a seed. The result is cached, because a test and its follow-up runs use the same seeds. */
export function randomnessOf(seed: number): Randomness {
  if (!cache.has(seed) && cache.size >= CACHED_SEEDS_MAX) cache.clear();
  if (!cache.has(seed)) cache.set(seed, new Randomness(seed));
  return cache.get(seed)!;
}

/** Reads the bytes as little-endian words on every platform. */
function bytesToKey(bytes: Uint8Array): Key {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return Int32Array.from({ length: KEY_WORDS }, (_, i) => view.getInt32(4 * i, true));
}
