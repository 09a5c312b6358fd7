/** Tries `npm run tools -- margins`, which checks that a grade catches every buggy program in the bank. */
import { correctEntries } from "./goals";
import { chooseEntries, mapEntries } from "./graded-runs";
import { buggyEntries, catcherOf, storedCatchers } from "./margins";

const catchers = storedCatchers();

test.each([...Map.groupBy(buggyEntries(), ({ tests }) => tests[0].lab)])(
  "a grade catches the first bug of %s",
  async (_, [first]) => {
    const caught = await mapEntries([first], 1, (entry, run) => catcherOf(entry, run, "1", catchers[entry.name] ?? []));
    expect(caught).not.toContain(undefined);
  },
);

test("a correct program survives", async () => {
  const [reference] = chooseEntries(correctEntries(), ["reference"], ["2a/re-election"]);
  expect(await mapEntries([reference], 1, (entry, run) => catcherOf(entry, run, "1", []))).toEqual([undefined]);
});
