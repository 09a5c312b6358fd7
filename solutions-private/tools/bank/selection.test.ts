import { allMutants } from "../../programs/bank";
import { parseSelection } from "./selection";

const OPTIONS = { tier: "quick", base: "1" };
const [late] = allMutants.filter(({ lab }) => lab === "2c");
const [early] = allMutants.filter(({ lab }) => lab === "2a");

test("naming a program that no selected scenario applies to is an error", () => {
  const asked = (scenario: string) => () => parseSelection([early.name, late.name], { ...OPTIONS, scenario });
  expect(asked("2a/re-election")).toThrow(`None of the selected scenarios applies to ${late.name}.`);
  expect(
    asked("2c")()
      .mutants.map(({ name }) => name)
      .sort(),
  ).toEqual([early.name, late.name].sort());
  expect(() => parseSelection([late.name], { ...OPTIONS, lab: "2A" })).toThrow(
    /^None of the selected scenarios applies to /,
  );
});

test("lab names are case-insensitive and may have spaces between them", () => {
  const { field } = parseSelection([], { ...OPTIONS, scenario: "2A, 2b/backup" });
  expect(field.seeds).toBeDefined();
});
