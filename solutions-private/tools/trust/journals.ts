/** Gives each series a journal of its own, so that a change discards only the samples that it can affect. */
import { join } from "node:path";
import { Journal } from "../../../tester/base/journal";
import type { SampleJournal, Series, TimedSample } from "./schedule";

const HASH_DIGITS = 12;

/** @param isFresh whether to discard a series' samples even if its inputs are the same */
export function openJournals(
  folder: string,
  plan: readonly Pick<Series, "name" | "inputs">[],
  isFresh: (name: string) => boolean = () => false,
): SampleJournal {
  const journals = new Map(
    plan.map(({ name, inputs }) => {
      // A campaign that is still running on older code keeps writing to its own file.
      const file = join(folder, `series-${name}-${inputs.slice(0, HASH_DIGITS)}.jsonl`);
      const lines = {
        head: { inputs },
        keyOf: ({ key }: TimedSample) => key,
        read: (value: unknown) => value as TimedSample | undefined,
      };
      return [name, new Journal(file, lines, isFresh(name))];
    }),
  );
  const journalOf = (key: string): SampleJournal => journals.get(key.split(" ")[0])!;
  return { get: (key) => journalOf(key).get(key), add: (sample) => journalOf(sample.key).add(sample) };
}
