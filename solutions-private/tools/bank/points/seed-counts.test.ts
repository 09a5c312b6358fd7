import gradeSeeds from "../../../../tester/course/grade-seeds.json";
import { chancesIn } from "./catches";
import { chooseSeeds, heldOut, missed } from "./seed-counts";
import { storedEvidence, tableOf } from "./seeds";

async function measured(fails: (test: string, seed: number) => boolean) {
  const runs: string[] = [];
  const chances = await chancesIn(["a", "b", "c"], (test, seed) => {
    runs.push(test);
    return Promise.resolve(fails(test, seed));
  });
  return { chances, runs: runs.join("") };
}

test("a program that one test always catches runs no other test", async () => {
  expect(await measured(() => true)).toEqual({ chances: { a: 0.94 }, runs: "aaaaaaa" });
});

test("the run that first catches a program doesn't count toward the test's detection rate", async () => {
  const { chances, runs } = await measured((test, seed) => test === "b" && seed === 2);
  expect(chances).toEqual({ b: 0.06 });
  expect(runs).toBe("abc" + "abbbbbbbc" + "ac" + "ac");
});

test("every test gets two seeds, and the rest go to the test that catches a rare bug most cheaply", () => {
  const cpuMs = { cheap: 10, dear: 100, idle: 10 };
  const programs = { rare: { cheap: 0.1, dear: 0.2 }, common: { idle: 0.94 } };
  expect(chooseSeeds({ cpuMs, programs }, 2)).toEqual({ cheap: 2, dear: 2, idle: 2 });
  expect(chooseSeeds({ cpuMs, programs }, 2.34)).toEqual({ cheap: 6, dear: 2, idle: 2 });
});

test("without known programs, cheap tests get more seeds", () => {
  expect(chooseSeeds({ cpuMs: { cheap: 10, dear: 40 }, programs: {} }, 2.6)).toEqual({ cheap: 5, dear: 2 });
});

test("a program is missed more often if it was held out", () => {
  const evidence = { cpuMs: { x: 10, y: 10 }, programs: { rare: { x: 0.1 }, uncaught: {} } };
  expect(missed(Object.values(evidence.programs), chooseSeeds(evidence, 4))).toBeCloseTo(0.9 ** 6);
  expect(heldOut(evidence, 4)).toBeCloseTo(0.9 ** 4);
});

test("the seed table matches the one computed from the stored evidence", () => {
  expect(gradeSeeds).toEqual(tableOf(storedEvidence()));
});
