/** Answers of gets, and the writes that they are made of. */
import type { KeyValueInput, KeyValueOutput } from "./model-operations";
import type { Operation } from "./operation";

export type KeyValueOperation = Operation<KeyValueInput, KeyValueOutput>;

/** A get that returned, and the writes whose texts its answer is made of. */
export interface Reading {
  get: KeyValueOperation;
  /** In the answer's order. */
  shows: readonly KeyValueOperation[];
  /** The put that the answer begins with: the last one before the get, in any order. */
  base: KeyValueOperation | undefined;
}

/** Takes answers apart into the texts that were written. */
export class Writers {
  /** By text. No text begins with another, so an answer can be taken apart in one way only. */
  private readonly sorted: readonly KeyValueOperation[];

  private constructor(sorted: readonly KeyValueOperation[]) {
    this.sorted = sorted;
  }

  /** @returns `undefined` where texts don't tell who wrote them: an empty one, two equal ones, one that begins another */
  static of(writes: readonly KeyValueOperation[]): Writers | undefined {
    const sorted = [...writes].sort((a, b) => (a.input.value < b.input.value ? -1 : 1));
    const isTelling = sorted.every(({ input: { value } }, i) => {
      return value !== "" && sorted[i + 1]?.input.value.startsWith(value) !== true;
    });
    return isTelling ? new Writers(sorted) : undefined;
  }

  /** Whose texts an answer is made of, or the rest of it that is nobody's. */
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

  /** The write with whose text the answer goes on. Of the texts that aren't behind it, it can only be the last. */
  private at(answer: string, at: number): KeyValueOperation | undefined {
    let [low, high] = [0, this.sorted.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (isBehind(this.sorted[middle].input.value, answer, at)) high = middle;
      else low = middle + 1;
    }
    const write = this.sorted[low - 1] as KeyValueOperation | undefined;
    return write !== undefined && answer.startsWith(write.input.value, at) ? write : undefined;
  }
}

/** Whether a text comes behind the rest of an answer in the order of their signs. */
function isBehind(text: string, answer: string, at: number): boolean {
  for (let i = 0; i < text.length; i++) {
    if (at + i === answer.length) return true;
    const difference = text.charCodeAt(i) - answer.charCodeAt(at + i);
    if (difference !== 0) return difference > 0;
  }
  return false;
}
