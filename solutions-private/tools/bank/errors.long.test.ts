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
/** One in this many programs runs. It shares no factor with {@link ONE_IN}, so that they cover all tests. */
const PROGRAMS_ONE_IN = 7;

describe.each(allProtocols)("%s", (protocol) => {
  const all = bankOf(protocol).mutants.map((mutant, i) => [mutant.name, mutant, i] as const);
  test.each(all.filter((_, i) => i % PROGRAMS_ONE_IN === 0))("%s", async (_, mutant, i) => {
    const tests = testsOf(mutant).filter((_, at) => at % ONE_IN === i % ONE_IN);
    expect(await errorsWith(mutant, child, { seed: 1 }, tests)).toEqual([]);
  });
});

test("a test that doesn't fit the protocol is reported", async () => {
  const program = { ...bankOf("vr").mutants[0], changes: [], name: "reference" };
  expect(await errorsWith(program, child, { seed: 1 }, [findScenario("px-2", "promise-outlives-crash")!])).toEqual([
    expect.stringMatching(/^reference in .*promise-outlives-crash.*: the scenario ended early/),
  ]);
});
