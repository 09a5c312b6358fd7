import { chooseScenarios } from "../course/choose-tests";
import { chooseRepeatableRun, chooseRun } from "./choose";

test.each(["2b/random-faults/1+g3.998109", "2b/walk-3/4", "2b/backup/1+q96.7.stale-deposal.loss"])(
  "%s still names its test, but a command that needs its run refuses it",
  (token) => {
    expect(chooseRun(token).scenario.lab).toBe("2b");
    expect(() => chooseRepeatableRun(token)).toThrow("version 0.6 can");
  },
);

test("a token of this version is accepted", () => {
  expect(chooseRepeatableRun("2b/random-faults/1+g3.17v15").run.edits).toBe("g3.17v15");
});

test("a scenario that isn't listed can't be chosen as a test", () => {
  expect(() => chooseScenarios(["2b/walk-3"])).toThrow("isn't one of the lab part's tests");
});
