import { scenariosOf } from "../../../tester/course/registry";
import type { Cell } from "./matrix/cell";
import type { Fake } from "../../programs/change";
import { earnedBy } from "./earned";
import type { Played } from "./matrix/runner";

const [first, second, third] = scenariosOf("2a");
const fake: Fake = {
  name: "fake",
  does: "",
  labs: ["2a"],
  changes: [],
  right: { [`2a/${first.name}`]: "it does that" },
};

function played(...cells: Partial<Cell>[]): Played {
  const whole = cells.map((cell): Cell => ({
    lab: "2a",
    scenario: "",
    runs: 1,
    kills: 0,
    cpuMs: 0,
    unknown: 0,
    ...cell,
  }));
  return { cells: whole, kills: 0, cpuMs: 0, runs: whole.length };
}

const kill = { number: 1, seed: 1, law: "calm", what: "", cpuMs: 0 };

test("a fake earns a test's points if every seed passes, and deserved points are counted separately", () => {
  const cells = played({ scenario: first.name }, { scenario: second.name }, { scenario: third.name, kill });
  const [{ points, beyond, passed }] = earnedBy(fake, cells);
  expect({ points, beyond }).toEqual({ points: first.points + second.points, beyond: second.points });
  expect(passed).toEqual([
    { name: `2a/${first.name}`, points: first.points, right: "it does that" },
    { name: `2a/${second.name}`, points: second.points, right: undefined },
  ]);
});

test("a test without a verdict, with an internal error, or without runs earns nothing", () => {
  const cells = played({ scenario: first.name, unknown: 1 }, { scenario: second.name, fault: "oh" });
  expect(earnedBy(fake, cells)).toEqual([{ lab: "2a", points: 0, beyond: 0, passed: [] }]);
});
