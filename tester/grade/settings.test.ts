import { bounds, grading, playground, raft, tests } from "../../raftlab.config";
import { scenariosOf } from "../course/registry";
import { courseSettings, objectionToSettings } from "./settings";
import { withSettings } from "./rules";

const SETTINGS = { bounds, raft, tests, grading, playground };

test("this course's settings are valid", () => expect(objectionToSettings(SETTINGS)).toBeUndefined());

test.each([
  [
    { ...SETTINGS, tests: { "2a/re-electoin": { points: 7 } } },
    /^there is no test "2a\/re-electoin"; did you mean 2a\/re-election\?$/,
  ],
  [
    { ...SETTINGS, tests: { "2a/re-election": { points: 99 } } },
    /^the tests of lab 2a add up to \d+ points instead of 100: change the points of another test/,
  ],
  [
    { ...SETTINGS, grading: { ...grading, labs: { "2x": 100 } } },
    /^there is no lab part "2x"; the lab parts are 1a, 1b, 2a, /,
  ],
  [{ ...SETTINGS, grading: { ...grading, deductions: "some" } }, /^grading\.deductions: /],
  [
    { ...SETTINGS, grading: { ...grading, late: { due: { "2a": "soon" }, percentADay: 0 } } },
    /^grading\.late\.due\.2a: must be a time/,
  ],
  [{ ...SETTINGS, raft: "raft-by-fours" }, /^raft: /],
  [{ ...SETTINGS, scope: "mit" }, /^scope: .*go-labs/],
  [{ ...SETTINGS, playground: "raft.example.edu" }, /^playground: .*https:/],
  [{ ...SETTINGS, bounds: { ...bounds, leaderWithinMs: { is: 0, because: "now" } } }, /^bounds\.leaderWithinMs\.is: /],
])("invalid settings are rejected with the location of the error", (settings, clause) => {
  expect(objectionToSettings(settings)).toMatch(clause);
});

test("a test may have 0 points, but no fewer", () => {
  const [first, second] = scenariosOf("2a");
  const moved = (points: number): unknown => ({
    ...SETTINGS,
    tests: {
      [`2a/${first.name}`]: { points },
      [`2a/${second.name}`]: { points: first.points + second.points - points },
    },
  });
  expect(objectionToSettings(moved(0))).toBeUndefined();
  expect(objectionToSettings(moved(-1))).toMatch(/\.points: /);
});

test("command-line options override the settings", () => {
  expect(withSettings({ timelines: "none" })).toMatchObject({ labs: Object.keys(grading.labs), timelines: "none" });
  expect(withSettings({ labs: ["2A"] }).labs).toEqual(["2A"]);
});

test("the course's late penalty applies to a deadline from the command line", () => {
  const penalty = jest.replaceProperty(courseSettings().grading.late, "percentADay", 10);
  const penalties = [{}, { due: "2026-10-31" }, { due: "2026-10-31", latePenalty: 5 }].map((each) =>
    withSettings(each),
  );
  penalty.restore();
  expect(penalties).toMatchObject([{ latePenalty: 0 }, { latePenalty: 10 }, { latePenalty: 5 }]);
});
