import { allMutants } from "../../programs/bank";
import { firstBugs } from "./pool";

const mutant = (name: string) => allMutants.find((each) => each.name === name)!;

test("a program that fails no test makes no exercise, and the search stops once it has enough", async () => {
  const bug = mutant("two-votes-a-term");
  const mutants = [{ ...bug, changes: [] }, bug, { ...bug, name: "more" }];
  const found = await firstBugs(mutants, 1, 2, new AbortController().signal);
  expect(found).toEqual([{ mutant: bug, token: expect.stringMatching(/^2a\/[a-z-]+\/1$/) }]);
});
