/** What a search may spend, the same on every machine. */
export interface Budget {
  /** Operations tried, each in a state. */
  steps: number;
  /** For what it remembers: where it has been, and states. */
  memoryBytes: number;
}

/** Enough for all but the wildest histories, at most a few seconds a part. */
export const BUDGET: Budget = { steps: 50_000_000, memoryBytes: 512 * 1024 * 1024 };
