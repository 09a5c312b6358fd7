import { withAdded } from "./added";
import { lab } from "./lab-part";
import { AFTER_STEPS, sortByOrderOfWork, labStepOfTest } from "./order-of-work";
import { inScope, labPart, scenariosOf } from "./registry";

test("each lab part's tests are sorted by its steps, and none is lost", () => {
  const tests = [...scenariosOf("2a"), ...scenariosOf("2b")];
  const sorted = sortByOrderOfWork(tests);
  expect(new Set(sorted)).toEqual(new Set(tests));
  expect(sorted.map((test) => test.lab)).toEqual(tests.map((test) => test.lab));
  expect(sorted[0].name).toBe("lone-server");
  const steps = sorted.filter((test) => test.lab === "2b").map(labStepOfTest);
  expect(steps).toEqual(steps.toSorted((a, b) => a - b));
});

test("a test that the course doesn't count holds up no step", () => {
  const test = { lab: "2a", name: "lone-server" };
  expect(labStepOfTest(test)).toBe(0);
  expect(inScope("go-labs", () => labStepOfTest(test))).toBe(AFTER_STEPS);
});

test.each([
  [{ title: "x", tests: [] }, "tests must be a list of one or more test names"],
  [{ title: "x", test: ["beats"] }, `"test" isn't a known field`],
  [{ title: "x", tests: ["beats", "beats"] }, 'the steps list the test "beats" twice'],
  [{ title: "x", tests: ["beat"] }, `In the steps of labs/9a/lab.ts, "beat" isn't a public test`],
  [{ title: "x", tests: ["secret"] }, `"secret" isn't a public test`],
])("the step %j is refused", (step, message) => {
  const { heartbeats } = labPart("2a").scenarios;
  const found = { lab: "9a", scenarios: { beats: heartbeats }, hidden: { secret: heartbeats } };
  expect(() => withAdded(lab({ title: "own", steps: [step as never] }), found)).toThrow(message);
});
