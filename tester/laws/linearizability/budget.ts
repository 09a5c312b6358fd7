/** The limits of a linearizability search. They are the same on every machine. */
export interface CheckBudget {
  /** The maximum number of transitions to try. */
  steps: number;
  /** The maximum memory for visited positions and states. */
  memoryBytes: number;
}

/** The default limits. They allow a few seconds for each part, which is enough for all but extreme histories. */
export const BUDGET: CheckBudget = { steps: 50_000_000, memoryBytes: 512 * 1024 * 1024 };
