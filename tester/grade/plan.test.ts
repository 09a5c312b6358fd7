import { failedNeeds, planHash, planLabs, seedsOfGrade } from "./plan";

const SCENARIO = { lab: "2a", name: "initial-election", title: "initial election", points: 8, quick: 3, grade: 6 };

test("without a salt the seeds are those of the grade tier", () => {
  expect(seedsOfGrade(SCENARIO, {})).toEqual([1, 2, 3, 4, 5, 6]);
});

test("with a salt the quick tier's seeds stay public, and the others are the salt's own", () => {
  const seeds = seedsOfGrade(SCENARIO, { key: Buffer.from("spring") });
  expect(seeds.slice(0, 3)).toEqual([1, 2, 3]);
  expect(seeds.slice(3)).toHaveLength(3);
  expect(seeds.slice(3).every((seed) => Number.isInteger(seed) && seed > 6)).toBe(true);
  expect(seedsOfGrade(SCENARIO, { key: Buffer.from("spring") })).toEqual(seeds);
  expect(seedsOfGrade(SCENARIO, { key: Buffer.from("autumn") }).slice(3)).not.toEqual(seeds.slice(3));
  expect(seedsOfGrade({ ...SCENARIO, name: "re-election" }, { key: Buffer.from("spring") }).slice(3)).not.toEqual(
    seeds.slice(3),
  );
});

test("a lab's hash depends on its seeds, points and credit, but not on other labs", () => {
  const other = { ...SCENARIO, lab: "2b" };
  const hash = (scenario: typeof SCENARIO, salt: string, credit: "all" | "fraction" = "all") =>
    planHash(planLabs([scenario, other], { key: Buffer.from(salt) }, credit)[0]);
  const before = hash(SCENARIO, "spring");
  expect(hash(SCENARIO, "spring")).toBe(before);
  expect(hash(SCENARIO, "autumn")).not.toBe(before);
  expect(hash({ ...SCENARIO, points: 9 }, "spring")).not.toBe(before);
  expect(hash(SCENARIO, "spring", "fraction")).not.toBe(before);
  expect(planHash(planLabs([SCENARIO], { key: Buffer.from("spring") }, "all")[0])).toBe(before);
});

test("a lab requires half the points of its prerequisites, except those that aren't graded", () => {
  const plan = { labs: [], runsAll: false };
  expect(failedNeeds("2b", plan, new Map([["2a", 0.49]]))).toEqual(["2a"]);
  expect(failedNeeds("2b", plan, new Map([["2a", 0.5]]))).toEqual([]);
  expect(failedNeeds("3b", plan, new Map([["2d", 0]]))).toEqual(["2d"]);
  expect(failedNeeds("3b", plan, new Map())).toEqual([]);
  expect(failedNeeds("2b", { ...plan, runsAll: true }, new Map([["2a", 0]]))).toEqual([]);
});
