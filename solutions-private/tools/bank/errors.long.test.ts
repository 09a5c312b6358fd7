/** Tries `npm run tools -- errors`, which checks that no buggy program causes an internal error. */
import { findScenario } from "../../../tester/course/registry";
import { allProtocols, bankOf } from "../../programs/bank";
import { errorsWith, testsOf } from "./errors";
import { frozenKit } from "./frozen-kit";
import { WarmChild } from "./warm-child";

const child = new WarmChild(frozenKit());
afterAll(() => child.stop());

test.each(allProtocols)("the first bug of %s causes none in its first tests", async (protocol) => {
  const [mutant] = bankOf(protocol).mutants;
  expect(await errorsWith(mutant, child, { seed: 1 }, testsOf(mutant).slice(0, 3))).toEqual([]);
});

test("a test that doesn't fit the protocol is reported", async () => {
  const program = { ...bankOf("vr").mutants[0], changes: [], name: "reference" };
  expect(await errorsWith(program, child, { seed: 1 }, [findScenario("px-2", "promise-outlives-crash")!])).toEqual([
    expect.stringMatching(/^reference in .*promise-outlives-crash.*: the scenario ended early/),
  ]);
});
