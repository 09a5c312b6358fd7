/** Divides a time budget among several series of samples, in proportion to their shares. */
import type { Findings } from "./evidence";
import type { PointsSample } from "./points";
import type { Journal } from "../../../tester/base/journal";

export interface Sample extends PointsSample {
  program: string;
  findings: Findings;
}

/** A sample with its cost: the time that it took, divided by the number of samples that ran at once. */
export interface TimedSample extends Sample {
  /** The series name and the sample's index, such as `wrong 7`. */
  key: string;
  costMs: number;
}

export interface Series {
  name: string;
  /** The series' relative share of the budget. When a series ends, the others get its time. */
  share: number;
  /** The number of samples; `Infinity` for a series that continues with new seeds. */
  length: number;
  /** @returns `undefined` after an interrupt */
  take(index: number, signal: AbortSignal): Promise<Sample | undefined>;
}

/** Stores samples on disk, so that a campaign can resume. */
export type Ledger = Pick<Journal<TimedSample>, "get" | "add">;

export interface SpendOptions {
  /** The total budget, including the time that earlier invocations have used. */
  budgetMs: number;
  jobs: number;
  signal: AbortSignal;
  now(): number;
  /** Called for each new sample, with the time spent so far. */
  tell(series: Series, sample: Sample, spentMs: number): void;
}

/**
 * Returns a series' samples up to the first missing one. Including later ones would favor programs that finish quickly.
 */
export function samplesOf({ name }: Series, ledger: Ledger): TimedSample[] {
  const samples: TimedSample[] = [];
  for (let next = ledger.get(`${name} 0`); next !== undefined; next = ledger.get(`${name} ${samples.length}`))
    samples.push(next);
  return samples;
}

export function costOf(samples: readonly TimedSample[]): number {
  return samples.reduce((sum, { costMs }) => sum + costMs, 0);
}

/**
 * Takes samples until the budget is spent. A sample that has started is allowed to finish. Surviving mutants take the
 * longest, so a hard deadline would drop exactly the samples that matter most.
 */
export async function spend(all: readonly Series[], ledger: Ledger, sitting: SpendOptions): Promise<void> {
  const { budgetMs, jobs, now, tell } = sitting;
  const failure = new AbortController();
  const signal = AbortSignal.any([sitting.signal, failure.signal]);
  const accounts = all.map((series) => {
    const samples = samplesOf(series, ledger);
    return { series, next: samples.length, spentMs: costOf(samples) };
  });
  const spentMs = (): number => accounts.reduce((sum, account) => sum + account.spentMs, 0);
  const work = async (): Promise<void> => {
    while (spentMs() < budgetMs && !signal.aborted) {
      const [account] = accounts
        .filter(({ series, next }) => next < series.length)
        .sort((a, b) => a.spentMs / a.series.share - b.spentMs / b.series.share);
      if (account === undefined) return;
      const index = account.next++;
      const key = `${account.series.name} ${index}`;
      if (ledger.get(key) === undefined) {
        const beganAtMs = now();
        const sample = await account.series.take(index, signal);
        if (sample === undefined) return;
        ledger.add({ ...sample, key, costMs: (now() - beganAtMs) / jobs });
      }
      account.spentMs += ledger.get(key)!.costMs;
      tell(account.series, ledger.get(key)!, spentMs());
    }
  };
  await Promise.all(Array.from({ length: jobs }, work)).finally(() => failure.abort());
}
