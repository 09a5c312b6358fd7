import { createHash } from "node:crypto";
import { labNames } from "../course/registry";
import { addSpareSeeds, Tally } from "../run/order/tally";
import { outcomeWith } from "../run/result.fixture";
import {
  failedPrerequisitesOf,
  planForSubmission,
  planHash,
  planLabs,
  scheduleOf,
  planForProgram,
  type SeedPlan,
  shareOfPrerequisite,
} from "./plan";

const SCENARIO = { lab: "2a", name: "initial-election", title: "initial election", points: 8, quick: 3, grade: 6 };

const SPRING = { key: Buffer.from("spring") };

function seedsOf(plan: SeedPlan, program = "c0de", scenario = SCENARIO) {
  return planForProgram(planLabs([scenario], plan)[0], program).tests[0].seeds;
}

test("without a salt the seeds are those of the grade tier", () => {
  expect(seedsOf({})).toEqual([1, 2, 3, 4, 5, 6]);
});

test("with a salt, no two salts, programs, lab parts or tests share a seed", () => {
  const all = [
    seedsOf({}),
    seedsOf(SPRING),
    seedsOf({ key: Buffer.from("autumn") }),
    seedsOf(SPRING, "c0df"),
    seedsOf(SPRING, "c0de", { ...SCENARIO, lab: "2b" }),
    seedsOf(SPRING, "c0de", { ...SCENARIO, name: "re-election" }),
  ];
  expect(new Set(all.flat()).size).toBe(6 * all.length);
});

test("retries and spare seeds are the program's own too", () => {
  const { lab, name, title, points } = SCENARIO;
  const [plan] = planLabs([{ lab, name, title, points, goals: [1] }], SPRING);
  const [{ seeds, schedule }] = planForProgram(plan, "c0de").tests;
  expect(schedule).toEqual({ seeds: seeds.slice(0, 1), retries: seeds.slice(1, 4), spares: seeds });
  expect(Math.min(...seeds)).toBeGreaterThan(seeds.length);
});

test("a lab's hash depends on its seeds, points and deductions, but not on other labs", () => {
  const other = { ...SCENARIO, lab: "2b" };
  const hash = (scenario: typeof SCENARIO, salt: string, hasDeductions = true) =>
    planHash({ ...planLabs([scenario, other], { key: Buffer.from(salt) })[0], hasDeductions });
  const before = hash(SCENARIO, "spring");
  expect(hash(SCENARIO, "spring")).toBe(before);
  expect(hash(SCENARIO, "autumn")).not.toBe(before);
  expect(hash({ ...SCENARIO, points: 9 }, "spring")).not.toBe(before);
  expect(hash(SCENARIO, "spring", false)).not.toBe(before);
  expect(planHash(planLabs([SCENARIO], { key: Buffer.from("spring") })[0])).toBe(before);
});

test("a plan marks a hidden test, and keeps the hash under which a journal has stored its results", () => {
  const [plan] = planLabs([SCENARIO, { ...SCENARIO, name: "secret", isHidden: true }], { count: 2 });
  const stored = "[true,null,null,null]\n2a/initial-election 8 1,2\n2a/secret 8 1,2 hidden\n";
  expect(plan.tests.map(({ isHidden }) => isHidden)).toEqual([undefined, true]);
  expect(planHash(plan)).toBe(createHash("sha256").update(stored).digest("hex"));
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

test("a seed is the first 53 bits of an HMAC-SHA256", () => {
  // From Python's hmac. The key is the hex HMAC of "own seeds 2a", and the text "c0de initial-election 1".
  expect(seedsOf({ ...SPRING, count: 1 })).toEqual([5884625780037415]);
});

test("a student's dialect applies only to Raft's lab parts", () => {
  const [raft, vr] = planLabs([SCENARIO, { ...SCENARIO, lab: "vr-1" }], {});
  expect(planForSubmission({ dialect: "no-ops" }, raft)).toEqual({ ...raft, protocol: "no-ops" });
  expect(planForSubmission({ dialect: "no-ops" }, vr)).toEqual(vr);
  expect(planForSubmission({}, { ...raft, protocol: "plain" }).protocol).toBe("plain");
});

test("deductions don't block later lab parts", () => {
  const result = { points: 100, earned: 49, tests: [{ earned: 55 }] };
  expect(shareOfPrerequisite(result)).toBe(0.55);
});

/** Grades a test that judges a rate, with a salt and ten seeds for each test. */
function gradeSample(verdict: "pass" | "fail") {
  const plan = { key: Buffer.from("spring"), count: 10 };
  const [test] = planForProgram(planLabs([{ ...SCENARIO, judgesRate: true }], plan)[0], "c0de").tests;
  const tally = new Tally(test, scheduleOf(test), { stopsAt: "lost points", takesSpares: true });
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

test("one hidden run decides all the points of a test that judges a rate", () => {
  expect(gradeSample("pass")).toEqual({ played: ["hidden"], earned: 8 });
  expect(gradeSample("fail")).toEqual({ played: ["hidden"], earned: 0 });
});
