/** How much of what a program can get into some runs have seen, counted in situations (situations.ts). */
export interface Thoroughness {
  runs: number;
  situations: number;
  /** Situations that only one run has met. */
  once: number;
  /**
   * Estimated share of new situations among those that a further run meets, from 0 to 1 (Good 1953, after Turing): those met
   * once, over all meetings. It says nothing about situations that runs of this kind can't reach.
   */
  unseen: number;
}

/** @param meetings for each situation, how many of the runs have met it */
export function thoroughnessOf(runs: number, meetings: readonly number[]): Thoroughness {
  const once = meetings.filter((count) => count === 1).length;
  const all = meetings.reduce((sum, count) => sum + count, 0);
  return { runs, situations: meetings.length, once, unseen: all === 0 ? 1 : once / all };
}

/** Of all runs of these tests together; `undefined` if nobody asked for their situations. */
export function thoroughnessOfTests(
  tests: readonly { situations?: number[][] | undefined }[],
): Thoroughness | undefined {
  const runs = tests.flatMap(({ situations = [] }) => situations);
  const meetings = new Map<number, number>();
  for (const run of runs) for (const id of run) meetings.set(id, (meetings.get(id) ?? 0) + 1);
  return runs.length === 0 ? undefined : thoroughnessOf(runs.length, [...meetings.values()]);
}

/** `0.25 %` for 0.0025. */
export function unseenText(unseen: number): string {
  return `${(100 * unseen).toFixed(unseen < 0.01 ? 2 : 1)} %`;
}
