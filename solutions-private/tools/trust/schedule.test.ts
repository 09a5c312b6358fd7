import { samplesOf, spend, type SampleJournal, type TimedSample, type Series } from "./schedule";

/** Returns a campaign with a fake clock that advances only when a sample runs. */
function campaign() {
  const kept = new Map<string, TimedSample>();
  const journal: SampleJournal = { get: (key) => kept.get(key), add: (sample) => void kept.set(sample.key, sample) };
  const taken: string[] = [];
  let nowMs = 0;
  const series = (name: string, share: number, length: number, costMs = 10): Series => ({
    name,
    inputs: "",
    share,
    length,
    take: async (index) => {
      nowMs += costMs;
      taken.push(`${name}${index}`);
      return { program: `${name}${index}`, findings: {} };
    },
  });
  const sit = (plan: Series[], budgetMs: number, { jobs = 1, signal = new AbortController().signal } = {}) =>
    spend(plan, journal, { budgetMs, jobs, signal, now: () => nowMs, tell: () => undefined });
  return { kept, journal, taken, series, sit };
}

test("each series gets its share of the time, and the rest goes to those that haven't ended", async () => {
  const { journal, series, sit } = campaign();
  const plan = [series("a", 3, Infinity), series("b", 1, Infinity), series("c", 4, 2)];
  await sit(plan, 420);
  expect(plan.map((each) => samplesOf(each, journal).length)).toEqual([30, 10, 2]);
});

test("a series ends at its length or once it has enough, and never runs beyond the budget", async () => {
  const { journal, series, sit } = campaign();
  const enough: Series = { ...series("a", 1, Infinity), isEnough: (samples) => samples.length >= 7 };
  const plan = [enough, series("b", 1, 5), series("c", 1, Infinity)];
  await sit(plan, 30);
  expect(plan.map((each) => samplesOf(each, journal).length)).toEqual([1, 1, 1]);
  await sit(plan, 300);
  expect(plan.map((each) => samplesOf(each, journal).length)).toEqual([7, 5, 18]);
});

test("a later invocation repeats nothing, and counts the time of the earlier ones", async () => {
  const { taken, series, sit } = campaign();
  const plan = [series("a", 1, Infinity)];
  for (const budgetMs of [20, 20, 40]) await sit(plan, budgetMs);
  expect(taken).toEqual(["a0", "a1", "a2", "a3"]);
});

test("a sample that finishes after the time budget still counts", async () => {
  const { journal, series, sit } = campaign();
  const slow = series("a", 1, 5, 1_000);
  await sit([slow], 1);
  expect(samplesOf(slow, journal)).toHaveLength(1);
});

test("samples after a gap count only when the gap is filled", async () => {
  const { kept, journal, taken, series, sit } = campaign();
  const only = series("a", 1, 3);
  await sit([only], 100);
  kept.delete("a 1");
  expect(samplesOf(only, journal)).toHaveLength(1);
  await sit([only], 100);
  expect([samplesOf(only, journal).length, taken]).toEqual([3, ["a0", "a1", "a2", "a1"]]);
});

test("an internal error stops the other workers, and records no sample", async () => {
  const { kept, sit } = campaign();
  let other: AbortSignal | undefined;
  const take: Series["take"] = (index, signal) => {
    if (index === 0) return new Promise((_, reject) => setImmediate(reject, new Error("broken")));
    other = signal;
    return new Promise((resolve) => signal.addEventListener("abort", () => resolve(undefined)));
  };
  await expect(sit([{ name: "a", inputs: "", share: 1, length: 9, take }], 100, { jobs: 2 })).rejects.toThrow("broken");
  expect([other?.aborted, kept.size]).toEqual([true, 0]);
});
