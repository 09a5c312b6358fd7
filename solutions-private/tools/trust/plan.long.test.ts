/** Tests a campaign's samples with real runs: each kind of error is detected in a program that has it. */
import { labNames, scenariosOf } from "../../../tester/course/registry";
import type { RunOutcome } from "../../../tester/run/outcome";
import { allMutants, REFERENCE } from "../../programs/bank";
import { frozenKit } from "../bank/frozen-kit";
import { WarmChild } from "../bank/warm-child";
import { correctParts, walkedParts } from "./plan";
import { hasOracle, sampleCorrect, sampleWrong, talliesOfCorrect, talliesOfWrong } from "./samples";
import { sampleWalks } from "./walks";

const context = { kit: frozenKit(), signal: new AbortController().signal };
const mutant = allMutants.find(({ name }) => name === "two-votes-a-term")!;
const CLEAN = { trials: 1, cases: [] };
const WARNED = {
  lab: mutant.lab,
  verdict: "pass",
  followUps: 9,
  warnings: [{ text: "", token: "walk" }],
} as RunOutcome;
const child = new WarmChild(context.kit);

afterAll(() => child.stop());

test("the first samples of correct programs cover every lab part", () => {
  const first = correctParts().slice(0, labNames().length);
  expect(new Set(first.map(({ lab }) => lab))).toEqual(new Set(labNames()));
});

test("the oracle checks only one group of Raft servers with fixed voters", () => {
  const checked = labNames().filter((lab) =>
    scenariosOf(lab).some(({ name }) => hasOracle(REFERENCE, { lab, scenario: name })),
  );
  expect(checked.join(" ")).toBe("2a 2b 2c 2d 3a 3b 4a 4b 4c");
});

test("a buggy program is caught, and the oracle agrees", async () => {
  expect((await sampleWrong(mutant, context, child)).findings).toEqual({
    missed: CLEAN,
    uncharged: CLEAN,
    onlyWarned: CLEAN,
    fault: CLEAN,
    disputed: CLEAN,
  });
});

test.each([
  [mutant.lab, []],
  ["2d", ["two-votes-a-term: walk"]],
])("a bug's warning counts only if its own lab part charges nothing: caught in %s", (caughtIn, cases) => {
  expect(talliesOfWrong(mutant, { caughtIn, runs: [WARNED], faults: [] })).toMatchObject({
    missed: CLEAN,
    onlyWarned: { cases },
  });
});

test("a correct program's charges and warnings are counted separately", () => {
  const charged = { token: "audit", verdict: "fail", followUps: 3 } as RunOutcome;
  expect(talliesOfCorrect(REFERENCE, [WARNED, charged])).toEqual({
    falseAlarm: { trials: 1, cases: ["reference: audit"] },
    falseWarning: { trials: 1, cases: ["reference: walk"] },
  });
});

test("a failing program that is labeled correct is a false alarm", async () => {
  const changes = [{ find: "this.currentTerm++;", replace: 'throw new Error("no");' }];
  const part = { ...REFERENCE, changes, lab: "2a", tests: scenariosOf("2a").slice(0, 1) };
  const { falseAlarm } = (await sampleCorrect(part, "7", context))!.findings!;
  expect(falseAlarm).toEqual({ trials: 1, cases: [expect.stringMatching(/^reference: 2a\//)] });
});

describe("the series of walks", () => {
  const { tests } = walkedParts().find(({ lab }) => lab === "2a")!;

  test("covers every lab part that has walks", () => {
    const labs = [...new Set(walkedParts().map(({ lab }) => lab))];
    expect(labNames().filter((lab) => !labs.includes(lab))).toEqual(["1a", "1b", "5b", "5c"]);
  });

  test("counts a correct program's walks and situations", async () => {
    const sample = await sampleWalks({ ...REFERENCE, lab: "2a", tests }, "salt", child);
    expect(sample).toEqual({ walks: 16, situations: 6, audits: 0, charges: [], warnings: [] });
  });

  test("names the walk that charges a program", async () => {
    const changes = [
      {
        find: "this.currentTerm++;",
        replace: 'this.currentTerm++; if (this.peers.length === 7) throw new Error("no");',
      },
    ];
    const { charges } = await sampleWalks({ ...REFERENCE, changes, lab: "2a", tests }, "salt", child);
    expect(charges).toEqual([expect.stringMatching(/^reference: 2a\/random-faults\/\d+\+g7\./)]);
  });
});
