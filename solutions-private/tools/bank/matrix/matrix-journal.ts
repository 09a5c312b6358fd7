/** Stores the result of each finished part of a matrix, so that an interrupted measurement can resume. */
import { Journal } from "../../../../tester/base/journal";
import type { Played } from "./runner";

interface Entry<T> {
  key: string;
  played: T;
}

export class MatrixJournal<T = Played> {
  private readonly entries: Journal<Entry<T>>;

  /** @param isFresh if true, earlier results are ignored and replaced */
  constructor(file: string, isFresh: boolean) {
    this.entries = new Journal(
      file,
      { keyOf: ({ key }) => key, read: (value) => (value ?? undefined) as Entry<T> | undefined },
      isFresh,
    );
  }

  get size(): number {
    return this.entries.size;
  }

  get(key: string): T | undefined {
    return this.entries.get(key)?.played;
  }

  add(key: string, played: T): void {
    this.entries.add({ key, played });
  }
}
