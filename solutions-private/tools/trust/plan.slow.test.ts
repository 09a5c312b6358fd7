/** Tests a campaign's samples with real runs: each kind of error is detected in a program that has it. */
import { allMutants, REFERENCE } from "../../programs/bank";
import { frozenKit } from "../bank/frozen-kit";
import { sampleCorrect, sampleWrong } from "./plan";

const context = { kit: frozenKit(), signal: new AbortController().signal };
const mutant = allMutants.find(({ name }) => name === "two-votes-a-term")!;
const CLEAN = { trials: 1, cases: [] };

test("a buggy program is caught, and the oracle agrees", async () => {
  expect(await sampleWrong(mutant, context)).toEqual({ missed: CLEAN, disputed: CLEAN });
});

test("every failing run of a program that is labeled correct is a false alarm", async () => {
  const changes = [{ find: "this.currentTerm++;", replace: 'throw new Error("no");' }];
  const { falseAlarm } = (await sampleCorrect({ ...REFERENCE, changes }, 7, context))!;
  expect(falseAlarm!.trials).toBe(40);
  expect(falseAlarm!.cases.length).toBeGreaterThan(30);
});
