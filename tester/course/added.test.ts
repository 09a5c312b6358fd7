import { withAdded, withSharedPoints } from "./added";
import { labPart, labNames } from "./registry";
import type { ScenarioDefinition } from "./scenario";

const part = labPart("2a");
const withPoints = (points: number): ScenarioDefinition => ({ ...part.scenarios["re-election"], points });
const makeAddedTest = (points: number): ScenarioDefinition => ({ ...withPoints(points), isAdded: true });

function sharePoints(tests: ScenarioDefinition[], set: ScenarioDefinition[] = []): number[] {
  return withSharedPoints(tests, (test) => set.includes(test)).map(({ points }) => points);
}

test.each(labNames())("with no added tests, lab %s keeps the points that its files declare", (lab) => {
  const own = Object.values(labPart(lab).scenarios).filter(({ isAdded }) => !isAdded);
  expect(sharePoints(own)).toEqual(own.map(({ points }) => points));
});

test("an added test keeps its points, and the others share the rest", () => {
  expect(sharePoints([withPoints(60), withPoints(40), makeAddedTest(10)])).toEqual([54, 36, 10]);
  expect(sharePoints([withPoints(98), withPoints(1), withPoints(1), withPoints(0), makeAddedTest(90)])).toEqual([
    8, 1, 1, 0, 90,
  ]);
});

test("a test keeps its configured points, and settings alone don't rescale other tests", () => {
  const set = withPoints(50);
  expect(sharePoints([set, withPoints(20), withPoints(20), makeAddedTest(10)], [set])).toEqual([50, 20, 20, 10]);
  expect(sharePoints([set, withPoints(60)], [set])).toEqual([50, 60]);
});

test("hidden tests come last, and a file's export must match its folder", () => {
  const { scenarios } = withAdded(part, {
    lab: "2a",
    hidden: { a: withPoints(5) },
    scenarios: { b: withPoints(2) },
  });
  expect(Object.entries(scenarios).slice(-2)).toMatchObject([
    ["b", { isAdded: true }],
    ["a", { isAdded: true, isHidden: true }],
  ]);
  expect(() => withAdded(part, { lab: "2a", hidden: { a: {} as never } })).toThrow(
    "The default export of labs/2a/hidden/a.ts must be a scenario().",
  );
  expect(() => withAdded(part, { lab: "2a", hidden: { a: withPoints(2.5) } })).toThrow("must be a whole number");
  expect(() => withAdded(part, { lab: "2a", laws: { a: withPoints(1) as never } })).toThrow("must be a law().");
});

test("the walks field accepts listed or added public tests, and rejects a misspelled name", () => {
  const files = { lab: "2a", scenarios: { ours: withPoints(2) }, hidden: { secret: withPoints(5) } };
  const searching = (name: string) => () => withAdded({ ...part, walks: { [name]: 100 } }, files);
  expect(searching("random-faults")).not.toThrow();
  expect(searching("ours")).not.toThrow();
  expect(searching("random-fault")).toThrow(
    `In the field walks of labs/2a/lab.ts, "random-fault" isn't a public test of this lab part. Did you mean random-faults?`,
  );
  expect(searching("secret")).toThrow(`"secret" isn't a public test`);
});

test("the earlier test wins a tie, and a test worth nothing stays so", () => {
  expect(sharePoints([withPoints(0), withPoints(1), withPoints(1), withPoints(1)])).toEqual([0, 34, 33, 33]);
  expect(sharePoints([withPoints(50), withPoints(50), makeAddedTest(99)])).toEqual([1, 0, 99]);
  expect(sharePoints([withPoints(0), makeAddedTest(10)])).toEqual([0, 10]);
});

test("under a scope, the other tests share what the settings leave", () => {
  const tests = [withPoints(30), withPoints(10)];
  expect(withSharedPoints(tests, (test) => test === tests[0], true).map(({ points }) => points)).toEqual([30, 70]);
});

test("a public test counts as added only if lab.ts lists a test, whose name it can't take", () => {
  const adding = (scenarios: typeof part.scenarios) =>
    withAdded({ ...part, scenarios, walks: {} }, { lab: "2a", scenarios: { b: withPoints(2) } }).scenarios.b;
  expect([adding({}).isAdded, adding({ a: withPoints(1) }).isAdded]).toEqual([undefined, true]);
  expect(() => adding({ b: withPoints(1) })).toThrow("Rename labs/2a/scenarios/b.ts");
});
