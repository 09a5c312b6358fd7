import { createHash } from "node:crypto";
import { labNames } from "../course/registry";
import { addSpareSeeds, Tally } from "../run/order/tally";
import { outcomeWith } from "../run/result.fixture";
import type { PartRules } from "../score/rules";
import {
  failedPrerequisitesOf,
  planForSubmission,
  planHash,
  planLabs,
  scheduleOf,
  seedsOfGrade,
  shareOfPrerequisite,
} from "./plan";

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
    planHash(planLabs([scenario, other], { key: Buffer.from(salt) }, { credit })[0]);
  const before = hash(SCENARIO, "spring");
  expect(hash(SCENARIO, "spring")).toBe(before);
  expect(hash(SCENARIO, "autumn")).not.toBe(before);
  expect(hash({ ...SCENARIO, points: 9 }, "spring")).not.toBe(before);
  expect(hash(SCENARIO, "spring", "fraction")).not.toBe(before);
  expect(planHash(planLabs([SCENARIO], { key: Buffer.from("spring") }, { credit: "all" })[0])).toBe(before);
});

test("a lab requires half the points of its prerequisites, except those that aren't graded", () => {
  const plan = { labs: [], runsAll: false };
  expect(failedPrerequisitesOf("2b", plan, new Map([["2a", 0.49]]))).toEqual(["2a"]);
  expect(failedPrerequisitesOf("2b", plan, new Map([["2a", 0.5]]))).toEqual([]);
  expect(failedPrerequisitesOf("3b", plan, new Map([["2d", 0]]))).toEqual(["2d"]);
  expect(failedPrerequisitesOf("3b", plan, new Map())).toEqual([]);
  expect(failedPrerequisitesOf("2b", { ...plan, runsAll: true }, new Map([["2a", 0]]))).toEqual([]);
});

/** The dependencies in docs/instructors/how-grades-work.md. */
const DEPENDS_ON: Record<string, string> = {
  "1b": "1a",
  "2b": "2a",
  "2c": "2b",
  "2d": "2b",
  "3a": "2b",
  "3b": "2d 3a",
  "4a": "2c",
  "4b": "4a",
  "4c": "2d 4b",
  "5a": "1a 4c",
  "5b": "5a",
  "5c": "5b",
  "6a": "2c",
  "6b": "2d 6a",
  "vr-2": "vr-1",
  "px-2": "px-1",
};

test("lab parts depend on each other as the manual says", () => {
  const nothing = new Map(labNames().map((lab) => [lab, 0]));
  for (const lab of labNames())
    expect(failedPrerequisitesOf(lab, { labs: [], runsAll: false }, nothing).sort().join(" ")).toBe(
      DEPENDS_ON[lab] ?? "",
    );
});

test.each([
  [1, 0],
  [2, 1],
  [5, 2],
  [20, 3],
])("with a salt and %d seeds, %d are public", (count, open) => {
  const seeds = seedsOfGrade(SCENARIO, { key: Buffer.from("spring"), count });
  expect([new Set(seeds).size, seeds.filter((seed) => seed <= count).length]).toEqual([count, open]);
});

test("a hidden seed is the first 53 bits of an HMAC-SHA256", () => {
  // Computed with Python's hmac module, from the key "spring" and the text "2a/initial-election/2".
  expect(seedsOfGrade(SCENARIO, { key: Buffer.from("spring"), count: 2 })).toEqual([1, 7037647050666087]);
});

test("a student's dialect applies only to Raft's lab parts", () => {
  const [raft, vr] = planLabs([SCENARIO, { ...SCENARIO, lab: "vr-1" }], {}, { credit: "all" });
  expect(planForSubmission({ dialect: "no-ops" }, raft)).toEqual({ ...raft, protocol: "no-ops" });
  expect(planForSubmission({ dialect: "no-ops" }, vr)).toEqual(vr);
  expect(planForSubmission({}, { ...raft, protocol: "plain" }).protocol).toBe("plain");
});

test("a plan's hash keeps the form that stored gradings have", () => {
  const hashOf = (text: string) => createHash("sha256").update(text).digest("hex");
  const [plain] = planLabs([SCENARIO], { count: 2 }, { credit: "all" });
  expect(planHash(plain)).toBe(hashOf("all\n2a/initial-election 8 1,2\n"));
  const [hidden] = planLabs([{ ...SCENARIO, isHidden: true }], { count: 2 }, { credit: "all", safetyCap: 80 });
  expect(planHash({ ...hidden, protocol: "plain" })).toBe(
    hashOf("all plain\ncap 80\n2a/initial-election 8 1,2 hidden\n"),
  );
});

test("the scale's deductions don't block later lab parts, but a cap does", () => {
  const result = { points: 100, earned: 49, tests: [{ earned: 55 }] };
  const shares = (["scale", 49] as const).map((safetyCap) => shareOfPrerequisite(result, { credit: "all", safetyCap }));
  expect(shares).toEqual([0.55, 0.49]);
});

/** Grades a test that judges a rate, with a salt and ten seeds for each test. Only its hidden run may fail. */
function gradeSample(rules: PartRules, verdict: "pass" | "fail") {
  const plan = { key: Buffer.from("spring"), count: 10 };
  const [test] = planLabs([{ ...SCENARIO, judgesRate: true }], plan, rules)[0].tests;
  const stopsAt = rules.credit === "fraction" ? "nothing" : "lost points";
  const tally = new Tally(test, scheduleOf(test), { rules, stopsAt, takesSpares: rules.safetyCap === "scale" });
  const played: string[] = [];
  do
    for (let next = tally.take(); next !== undefined; next = tally.take()) {
      const { position, seed } = next;
      played.push(seed === 1 ? "public" : "hidden");
      tally.recordReply(position, { outcome: outcomeWith({ seed, verdict: seed === 1 ? "pass" : verdict }) });
    }
  while (addSpareSeeds([tally]));
  return { played, earned: tally.result().earned, lacks: tally.result().lacks };
}

test.each<PartRules>([
  { credit: "all" },
  { credit: "fraction" },
  { credit: "all", safetyCap: 80 },
  { credit: "all", safetyCap: "scale" },
  { credit: "fraction", safetyCap: "scale" },
])("under %j, one hidden run decides all the points of a test that judges a rate", (rules) => {
  expect(gradeSample(rules, "pass")).toEqual({ played: ["hidden"], earned: 8 });
  expect(gradeSample(rules, "fail")).toEqual({ played: ["hidden", "public"], earned: 0 });
});
