import { FAILED, FAILED_RESULT, PASSED_RESULT } from "../result.fixture";
import { chooseStopCondition } from "./early-stop";

const storm = { server: 0, second: 3, timers: 0, calls: 998, frames: [] };
const busy = { ...FAILED_RESULT, shown: { ...FAILED, storm } };

test("a suite ends at a test that fails with a busy server, unless all tests are asked for", () => {
  expect([busy, FAILED_RESULT, PASSED_RESULT].map(chooseStopCondition({})!)).toEqual([true, false, false]);
  expect(chooseStopCondition({ all: true })).toBeUndefined();
});
