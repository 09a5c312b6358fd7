/** Splits the results of gets into the writes that produced them: "ab" may be `put("a")` followed by `append("b")`. */
import type { KeyValueInput, KeyValueOutput } from "./model-operations";
import type { Operation } from "./operation";

export type KeyValueOperation = Operation<KeyValueInput, KeyValueOutput>;

/** A completed get, and the writes whose values make up its result. */
export interface Reading {
  get: KeyValueOperation;
  /** The writes, in the order in which they appear in the result. */
  shows: readonly KeyValueOperation[];
  /** The put that the result starts with. In any valid order, it is the last put before the get. */
  base: KeyValueOperation | undefined;
}

/** Splits a get's result into the values that were written. */
export class Writers {
  /** The writes, sorted by value. No value is a prefix of another, so a result can be split in only one way. */
  private readonly sorted: readonly KeyValueOperation[];

  private constructor(sorted: readonly KeyValueOperation[]) {
    this.sorted = sorted;
  }

  /**
   * Returns undefined if the values don't identify their writes, because one is empty, repeated, or a prefix of
   * another.
   */
  static of(writes: readonly KeyValueOperation[]): Writers | undefined {
    const sorted = [...writes].sort((a, b) => (a.input.value < b.input.value ? -1 : 1));
    const areDistinct = sorted.every(({ input: { value } }, i) => {
      return value !== "" && sorted[i + 1]?.input.value.startsWith(value) !== true;
    });
    return areDistinct ? new Writers(sorted) : undefined;
  }

  /** Returns the writes that make up a result, or the remainder that matches no write. */
  in(answer: string): KeyValueOperation[] | { rest: string } {
    const shows: KeyValueOperation[] = [];
    for (let at = 0; at < answer.length;) {
      const write = this.at(answer, at);
      if (write === undefined) return { rest: answer.slice(at) };
      shows.push(write);
      at += write.input.value.length;
    }
    return shows;
  }

  /**
   * Returns the write whose value appears at this offset. At most one value can match, and a binary search finds it.
   */
  private at(answer: string, at: number): KeyValueOperation | undefined {
    let low = 0;
    let high = this.sorted.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (sortsAfter(this.sorted[middle].input.value, answer, at)) high = middle;
      else low = middle + 1;
    }
    const write = this.sorted[low - 1] as KeyValueOperation | undefined;
    return write !== undefined && answer.startsWith(write.input.value, at) ? write : undefined;
  }
}

/** Whether `text` sorts after the remainder of `answer`, by character code. */
function sortsAfter(text: string, answer: string, at: number): boolean {
  for (let i = 0; i < text.length; i++) {
    if (at + i === answer.length) return true;
    const difference = text.charCodeAt(i) - answer.charCodeAt(at + i);
    if (difference !== 0) return difference > 0;
  }
  return false;
}
