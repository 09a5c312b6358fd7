/** No buggy program causes an internal error. `npm run tools -- errors` is the full check, which takes an hour. */
import { findScenario } from "../../../tester/course/registry";
import { allProtocols, bankOf } from "../../programs/bank";
import { errorsWith, testsOf } from "./errors";
import { frozenKit } from "./frozen-kit";
import { WarmChild } from "./warm-child";

const child = new WarmChild(frozenKit());
afterAll(() => child.stop());

/**
 * Each program runs one in this many tests. Its neighbors in the list break the same rule, and cover the remaining
 * tests.
 */
const ONE_IN = 20;

describe.each(allProtocols)("%s", (protocol) => {
  test.each(bankOf(protocol).mutants.map((mutant, i) => [mutant.name, mutant, i] as const))(
    "%s",
    async (_, mutant, i) => {
      const tests = testsOf(mutant).filter((_, at) => at % ONE_IN === i % ONE_IN);
      expect(await errorsWith(mutant, child, { seed: 1 }, tests)).toEqual([]);
    },
  );
});

test("a test that doesn't fit the protocol is reported", async () => {
  const program = { ...bankOf("vr").mutants[0], changes: [], name: "reference" };
  expect(await errorsWith(program, child, { seed: 1 }, [findScenario("px-2", "promise-outlives-crash")!])).toEqual([
    expect.stringMatching(/^reference in .*promise-outlives-crash.*: the scenario ended early/),
  ]);
});
