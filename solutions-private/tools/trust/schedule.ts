/** Divides a time budget among several series of samples, in proportion to their shares. */
import { runCampaign } from "../campaign";
import type { ErrorTallies, WalksSample } from "./evidence";
import type { PointsSample } from "./points";
import type { Journal } from "../../../tester/base/journal";

/** What was measured on one program. Each series sets its own fields. */
export interface Measured extends PointsSample {
  findings?: ErrorTallies;
  /** The walks and audits in a correct program's grade. */
  extraRuns?: number;
  walked?: WalksSample;
}

export interface Sample extends Measured {
  program: string;
  lab?: string | undefined;
}

/** A sample with its cost: the time that it took, divided by the number of samples that ran at once. */
export interface TimedSample extends Sample {
  /** The series name and the sample's index, such as `wrong 7`. */
  key: string;
  costMs: number;
}

export interface Series {
  name: string;
  /** A hash of all that its samples depend on. */
  inputs: string;
  /** The series' relative share of the budget. When a series ends, the others get its time. */
  share: number;
  /** The number of samples; `Infinity` for a series that continues with new seeds. */
  length: number;
  /** Whether these samples are enough, so that the series can end before its length. */
  isEnough?(samples: readonly Sample[]): boolean;
  /** @returns `undefined` after an interrupt */
  take(index: number, signal: AbortSignal): Promise<Sample | undefined>;
}

/** Stores samples on disk, so that a campaign can resume. */
export type SampleJournal = Pick<Journal<TimedSample>, "get" | "add">;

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
export function samplesOf({ name }: Series, journal: SampleJournal): TimedSample[] {
  const samples: TimedSample[] = [];
  for (let next = journal.get(`${name} 0`); next !== undefined; next = journal.get(`${name} ${samples.length}`))
    samples.push(next);
  return samples;
}

export function costOf(samples: readonly TimedSample[]): number {
  return samples.reduce((sum, { costMs }) => sum + costMs, 0);
}

interface Account {
  series: Series;
  /** The index of the next sample to start. */
  next: number;
  spentMs: number;
}

/** Yields the series that is furthest behind its share, with the index of its next sample, until all have ended. */
function* dueSamples(accounts: readonly Account[], journal: SampleJournal): Generator<[Account, number]> {
  for (;;) {
    const [account] = accounts
      .filter(({ series, next }) => next < series.length && !series.isEnough?.(samplesOf(series, journal)))
      .sort((a, b) => a.spentMs / a.series.share - b.spentMs / b.series.share);
    if (account === undefined) return;
    yield [account, account.next++];
  }
}

/**
 * Takes samples until the budget is spent. A sample that has started is allowed to finish. Surviving mutants take the
 * longest, so a hard deadline would drop exactly the samples that matter most.
 */
export async function spend(all: readonly Series[], journal: SampleJournal, options: SpendOptions): Promise<void> {
  const { budgetMs, jobs, signal, now, tell } = options;
  const accounts = all.map((series) => {
    const samples = samplesOf(series, journal);
    return { series, next: samples.length, spentMs: costOf(samples) };
  });
  const spentMs = (): number => accounts.reduce((sum, account) => sum + account.spentMs, 0);
  const step = async ([account, index]: [Account, number], stop: AbortSignal): Promise<void> => {
    const key = `${account.series.name} ${index}`;
    if (journal.get(key) === undefined) {
      const beganAtMs = now();
      const sample = await account.series.take(index, stop);
      if (sample === undefined) return;
      journal.add({ ...sample, key, costMs: (now() - beganAtMs) / jobs });
    }
    account.spentMs += journal.get(key)!.costMs;
    tell(account.series, journal.get(key)!, spentMs());
  };
  await runCampaign(dueSamples(accounts, journal), step, { jobs, signal, stopsAt: () => spentMs() >= budgetMs });
}
