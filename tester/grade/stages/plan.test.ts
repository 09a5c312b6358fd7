/** Tests which submissions are graded again. */
import { buildPlanFromOptions } from "../class/plan-options";
import type { RegradeOptions } from "../folder/regrading";
import { Roster } from "../roster/roster";
import { planGrading } from "./plan";
import { tableOf } from "../students/table.fixture";

const ROSTER = new Roster("login,team\nada,red\nbob,\ncy,\ndee,red\neve,\n");
const TESTS = buildPlanFromOptions({ labs: ["2a"], seeds: 1 });
const submissions = ["ada", "bob", "cy"].map((name) => ({ name, path: name, isLate: false }));

/** Plans the shard that has Ada's and Cy's submissions. */
function planShard(again: RegradeOptions, roster?: Roster): RegradeOptions {
  const ledger = { submissions, rows: [], waiting: new Map(), table: roster && tableOf(roster) };
  return planGrading(ledger, { tests: TESTS, options: { ...again, shard: { number: 1, of: 2 } } }).again;
}

test.each([{ force: true }, { failed: true }, { only: ["cy"] }])("the plan keeps %j", (again) => {
  expect(planShard(again)).toEqual(again);
});

test("--only finds a submission by its author's teammate", () => {
  expect(planShard({ only: ["dee"] }, ROSTER).only).toEqual(["ada"]);
});

test.each([
  ["adda", 'There is no submission "adda". Did you mean'],
  ["eve", '--only "eve" submitted nothing.'],
  ["bob", '--only "bob" is in another shard'],
])("--only %s is refused", (name, words) => {
  expect(() => planShard({ only: [name] }, ROSTER)).toThrow(words);
});
