/** What search-gain.ts writes, and its section of docs/instructors/trust.md. */
import * as z from "zod";
import { medianOf } from "../../../../tester/grade/pages/distribution";
import { share, table, thousands } from "../markdown";

export const REPETITIONS = 30;

/** Where the classes of the estimate begin: the share of situations that are still new. */
export const UNSEEN_FROM = [0.5, 0.3, 0.2, 0];

const effortSchema = z.strictObject({
  events: z.number(),
  /** Of each repetition that found the bug. */
  runsToKill: z.array(z.number()),
  /** Runs and kills, by the class of the estimate before each run. */
  byUnseen: z.array(z.tuple([z.number(), z.number()])),
});

export const gainSchema = z.strictObject({
  kit: z.string(),
  events: z.number(),
  programs: z.array(z.strictObject({ name: z.string(), seeds: effortSchema, search: effortSchema })),
});

export type Effort = z.infer<typeof effortSchema>;
export type Gain = z.infer<typeof gainSchema>;

/** The median, and its 95 % interval by order statistics, which assumes no distribution. */
export function medianText(values: readonly number[]): string {
  if (values.length === 0) return "";
  const sorted = [...values].sort((a, b) => a - b);
  const low = Math.max(0, Math.round(sorted.length / 2 - 0.98 * Math.sqrt(sorted.length)) - 1);
  const [median, from, to] = [medianOf(sorted)!, sorted[low], sorted.at(-1 - low)!].map((each) => each.toFixed(1));
  return `${median} (${from} to ${to})`;
}

const hasFound = ({ runsToKill }: Effort): boolean => runsToKill.length > 0;

/** Kills for each event. One more is granted, so that a side without a kill counts as if its next run had one. */
const rateOf = ({ runsToKill, events }: Effort): number => (runsToKill.length + 1) / events;

export function gainSection({ events, programs }: Gain): string {
  const either = programs.filter(({ seeds, search }) => hasFound(seeds) || hasFound(search));
  const both = either.filter(({ seeds, search }) => hasFound(seeds) && hasFound(search));
  const figures = (side: "seeds" | "search"): (string | number)[] => [
    share(programs.filter((each) => hasFound(each[side])).length, programs.length),
    programs.flatMap((each) => each[side].runsToKill).length,
    medianText(both.map((each) => medianOf(each[side].runsToKill)!)),
  ];
  return [
    "## Guided search",
    "",
    "This is the third of the wrong programs that the fewest tests catch. The steered tests are left out. Each side had",
    `${thousands(events)} events for each program, and began anew after each kill, up to ${REPETITIONS} times. Medians have their 95 % interval.`,
    "",
    table(
      ["what is run", "programs found", "kills", `runs to a kill, for the ${both.length} that both found`],
      [
        ["more seeds of random faults", ...figures("seeds")],
        ["`raftlab search`", ...figures("search")],
      ],
    ),
    "",
    `For the ${either.length} programs that either side found, the search has ${medianText(either.map(({ seeds, search }) => rateOf(search) / rateOf(seeds)))} times as many kills`,
    "for each event. This ratio grants each side one more kill, because many have none.",
    "The authors of the search knew these programs, so expect less for a bug that is new to the kit.",
    "",
    "### What the estimate of thoroughness says",
    "",
    "The search estimates how many of the next run's situations will be new. The table shows how often that next run found the bug.",
    "Every one of these programs has a bug, so a low estimate doesn't show that a program is correct.",
    "The estimate falls as a search goes on, so the lower rows also hold the harder bugs.",
    "",
    table(
      ["estimate", "runs", "kills", "kills in 1,000 runs"],
      UNSEEN_FROM.map((from, i) => estimateRow(programs, from, i)),
    ),
  ].join("\n");
}

function estimateRow(programs: Gain["programs"], from: number, i: number): string[] {
  const [runs, kills] = [0, 1].map((k) => programs.reduce((sum, { search }) => sum + search.byUnseen[i][k], 0));
  const counts = [runs, kills, Math.round((1_000 * kills) / Math.max(1, runs))];
  return [`${100 * from} to ${100 * (UNSEEN_FROM[i - 1] ?? 1)} %`, ...counts.map(thousands)];
}
