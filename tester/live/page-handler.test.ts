import { describeViolation } from "./page-handler";

const breach = {
  law: "odd",
  title: "Odd",
  source: "",
  often: "",
  n: 1,
  atUs: 1_204_000,
  frames: [],
  servers: [],
  what: "S0 saved.",
  expected: "",
  got: "",
};

test("a violation names its law", () => {
  expect(describeViolation(breach)).toBe("At 1.204 s: S0 saved. This breaks a law: Odd.");
});

test("an error of a law isn't a violation", () => {
  expect(describeViolation({ ...breach, unknown: "The law threw." })).toBe(
    "The laws can't be checked after 1.204 s. The law threw.",
  );
});
