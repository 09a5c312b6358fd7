/** Tests that a grade catches every buggy program in the bank. */
import { sampleOf } from "../../../../tester/dev/sample.fixture";
import { correctEntries } from "./goals";
import { chooseEntries, mapEntries } from "./graded-runs";
import { buggyEntries, catcherOf, storedCatchers } from "./margins";

/** CI runs one in this many mutants of each lab part. */
const ONE_IN = 100;
/** The same for `make test-long`. `npm run tools -- margins` takes all mutants. */
const LONG_ONE_IN = 8;

const catchers = storedCatchers();

test.each([...Map.groupBy(buggyEntries(), ({ tests }) => tests[0].lab)])(
  "a grade catches the bugs of %s",
  async (_, all) => {
    const survivors = await mapEntries(sampleOf(all, ONE_IN, LONG_ONE_IN), 1, async (entry, run) =>
      (await catcherOf(entry, run, "1", catchers[entry.name] ?? [])) === undefined ? [entry.name] : [],
    );
    expect(survivors.flat()).toEqual([]);
  },
);

test("a correct program survives", async () => {
  const [reference] = chooseEntries(correctEntries(), ["reference"], ["2a/re-election"]);
  expect(await mapEntries([reference], 1, (entry, run) => catcherOf(entry, run, "1", []))).toEqual([undefined]);
});
