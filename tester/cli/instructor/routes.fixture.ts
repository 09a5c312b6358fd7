/** For tests: draws courses with a submission's results, and reads the percentage that each platform would record. */
import { existsSync, readFileSync } from "node:fs";
import { sumBy } from "../../base/sum";
import { sha256 } from "../../base/platform/sha256";
import * as fc from "fast-check";
import type { Course } from "../../course/course";
import type { LabPart } from "../../course/lab-part";
import type { FormatName } from "../../grade/formats/formats";
import type { PlayedEnding } from "../../grade/played.fixture";

export const LABS = ["2a", "2b", "2c"];
export const DUE = "2026-12-07 23:59";

const maybe = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> => fc.option(value, { nil: undefined, freq: 2 });
const anyWeight = fc.constantFrom(100, 100, 30, 70, 12.5, 250, 1);

export const anyCase = fc.record({
  labs: fc.subarray(LABS, { minLength: 1 }),
  weights: fc.tuple(anyWeight, anyWeight, anyWeight),
  deductions: maybe(fc.boolean()),
  seeds: maybe(fc.constantFrom(1, 2, 3)),
  runAll: fc.boolean(),
  late: maybe(fc.record({ percentADay: fc.constantFrom(10, 12.5, 60), graceMinutes: fc.constantFrom(0, 15, 90) })),
  timeZone: fc.constantFrom("UTC", "Asia/Tokyo", "America/Los_Angeles"),
  /** Whether the rules are given as options, or else in the settings. */
  isTyped: fc.boolean(),
  isSalted: fc.boolean(),
  hasHiddenTest: fc.boolean(),
  hasDroppedTest: fc.boolean(),
  hiddenTests: fc.constantFrom("visible", "after_due_date"),
  minutesLate: fc.constantFrom(-60, 10, 60, 1_450, 3_000),
  extensionDays: fc.constantFrom(0, 0, 0, 1),
  adjustment: maybe(fc.record({ kind: fc.constantFrom("add", "total"), share: fc.constantFrom(0, 0.05, 0.5, 1) })),
  columnMaximum: fc.constantFrom(10, 50, 100),
  /** The share of the runs that fail, and the seed that decides which. */
  failing: fc.constantFrom(0, 0.1, 0.2, 0.5),
  draw: fc.nat(),
  mishap: fc.constantFrom(...Array<undefined>(9).fill(undefined), "unknown", "fault", "rejected", "damaged"),
});

export type RouteCase = typeof anyCase extends fc.Arbitrary<infer T> ? T : never;

/** Returns a course whose lab parts have three tests each. */
export function smallCourse(whole: Course, { hasHiddenTest, hasDroppedTest }: RouteCase): Course {
  const partOf = ({ scenarios, scopes, walks, ...part }: LabPart): LabPart => {
    const tests = Object.values(scenarios).slice(0, 3);
    const hidden = hasHiddenTest ? { isHidden: true, isAdded: true } : {};
    const [first, second, third] = [50, 33, 17].map((points, i) => ({ ...tests[i], points }));
    return { ...part, scenarios: { first, second, third: { ...third, ...hidden } } } as LabPart;
  };
  const parts = Object.fromEntries(LABS.map((lab) => [lab, partOf(whole.parts[lab])]));
  return { ...whole, parts, tests: hasDroppedTest ? { "2a/second": { points: 0 } } : {} };
}

/** Returns how a run ends. As in a real run, that depends only on the test and the seed. */
export function endingOf({ draw, failing, mishap }: RouteCase, test: string, seed: number): PlayedEnding {
  const hash = sha256([`${draw} ${test} ${seed}`]);
  const [chance, kind] = [hash.slice(0, 4), hash.slice(4, 8)].map((hex) => parseInt(hex, 16));
  if (mishap === "unknown" && test.endsWith("first")) return "unknown";
  if (chance >= failing * 0x10000) return kind % 4 === 0 ? "misses its goal" : "reaches its goal";
  return (["slow", "unsafe", "audit fails"] as const)[kind % 3];
}

/** A percentage, and how much the platform's rounding may have changed it. Undefined if the platform gets no grade. */
export type RecordedPercentage = { percent: number; rounding: number } | undefined;

export function percentOf(earned: number, most: number, step = 0.01): RecordedPercentage {
  return { percent: (100 * earned) / most, rounding: (100 * step) / most };
}

const inWords = (text: string, most: number): RecordedPercentage => {
  const all = [
    ...text.matchAll(
      /(?:Total|^Lab \w+|>Lab \w+|::Lab \w+|^## ada): (?:([\d.]+) of ([\d.]+) points|no grade|at least)/gm,
    ),
  ];
  const [, earned, points] = all.at(-1) ?? [];
  return earned === undefined ? undefined : percentOf(Number(earned), most && Number(points));
};

/** How each platform reads its file. `most` is the maximum that the instructor has entered there. */
const READERS: Record<Exclude<FormatName, "github-annotations">, (text: string, most: number) => RecordedPercentage> = {
  gradescope(text, most) {
    const { score, tests } = JSON.parse(text) as { score?: number; tests: { score: number; max_score: number }[] };
    expect(sumBy(tests, (test) => test.max_score)).toBeCloseTo(most, 1);
    return percentOf(score ?? sumBy(tests, (test) => test.score), most);
  },
  classroom50(text) {
    const result = JSON.parse(text) as Record<string, number>;
    return percentOf(result.score, result["max-score"], 1);
  },
  prairielearn(text, most) {
    const { gradable, score } = JSON.parse(text) as { gradable: boolean; score: number };
    return gradable ? percentOf(score * most, most) : undefined;
  },
  autolab(text, most) {
    const { scores } = JSON.parse(text.trimEnd().split("\n").at(-1)!) as { scores: Record<string, number | null> };
    const all = Object.values(scores);
    return all.includes(null) ? undefined : percentOf(sumBy(all, Number), most);
  },
  junit: inWords,
  "github-summary": (text, most) => inWords(text.split("\n")[0], most),
};

export const READ_FORMATS = Object.keys(READERS) as (keyof typeof READERS)[];

export function recordedIn(format: keyof typeof READERS, file: string, most: number): RecordedPercentage {
  return existsSync(file) ? READERS[format](readFileSync(file, "utf8"), most) : undefined;
}
