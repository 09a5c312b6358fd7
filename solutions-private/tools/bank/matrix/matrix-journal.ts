/** The journal of a matrix: what came of each part that was played, so that an interrupted matrix continues. */
import { Journal } from "../../../../tester/base/journal";
import type { Played } from "./runner";

interface Entry<T> {
  key: string;
  played: T;
}

export class MatrixJournal<T = Played> {
  private readonly entries: Journal<Entry<T>>;

  /** @param isFresh ignore what was played before; what is played now takes its place */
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
