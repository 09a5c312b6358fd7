import { allMutants } from "../../programs/bank";
import { killsOf } from "./kills.fixture";
import { isOwed } from "./matrix/matrix";

jest.setTimeout(300_000);

/** One in so many of each lab; kills.long.test.ts takes them all. */
const ONE_IN = 100;

test("mutants of all labs are caught by the grade tier", async () => {
  const owed = allMutants.filter(isOwed);
  const labs = [...new Set(owed.map(({ lab }) => lab))];
  const some = labs.flatMap((each) => owed.filter(({ lab }) => lab === each).filter((_, i) => i % ONE_IN === 0));
  expect(await killsOf(some.map(({ name }) => name))).toMatchObject({ survivors: [], killed: some.length });
});
