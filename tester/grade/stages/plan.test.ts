/** Tests which submissions are graded again. */
import { planFrom } from "../class/plan-options";
import type { RegradeOptions } from "../folder/regrading";
import { noListener } from "../listener";
import { Roster } from "../roster/roster";
import { planOf } from "./plan";
import { tableOf } from "../students/table.fixture";

const ROSTER = new Roster("login,team\nada,red\nbob,\ncy,\ndee,red\neve,\n");
const TESTS = planFrom({ labs: ["2a"], seeds: 1 }, noListener);
const submissions = ["ada", "bob", "cy"].map((name) => ({ name, path: name, isLate: false }));

/** Plans the shard that has Ada's and Cy's submissions. */
function planShard(again: RegradeOptions, roster?: Roster, listener = noListener): RegradeOptions {
  const ledger = { submissions, rows: [], waiting: new Map(), table: roster && tableOf(roster) };
  return planOf(ledger, { tests: TESTS, options: { ...again, shard: { number: 1, of: 2 } } }, listener).again;
}

test.each([{ force: true }, { failed: true }, { only: ["cy"] }])("the plan keeps %j", (again) => {
  const note = jest.fn();
  expect(planShard(again, undefined, { ...noListener, note })).toEqual(again);
  expect(note).not.toHaveBeenCalled();
});

test("--only finds a submission by its author's teammate, and says so", () => {
  const note = jest.fn();
  expect(planShard({ only: ["dee"] }, ROSTER, { ...noListener, note }).only).toEqual(["ada"]);
  expect(note).toHaveBeenCalledWith(expect.stringContaining("a whole team"));
});

test.each([
  ["adda", 'There is no submission "adda". Did you mean'],
  ["eve", '--only "eve" submitted nothing.'],
  ["bob", '--only "bob" is in another shard'],
])("--only %s is refused", (name, words) => {
  expect(() => planShard({ only: [name] }, ROSTER)).toThrow(words);
});
