import { compare } from "../comparison";
import { FAILED_TEST, FAULT_LAB, gradeOf, labWith, LOST_TEST, testWith } from "../grade.fixture";

test("says whose grade changed, and why", () => {
  const before = [gradeOf("ada"), gradeOf("bob"), gradeOf("gone")];
  const lost = { ...LOST_TEST, scenario: "initial-election" };
  const after = [gradeOf("ada"), gradeOf("bob", [labWith([lost])]), gradeOf("new")];
  expect(compare(before, after)).toEqual([
    {
      submission: "bob",
      before: 20,
      after: 0,
      because: ["2a/initial-election changed from pass with 20 points to fail with 0."],
    },
    { submission: "new", before: undefined, after: 20, because: ["The submission is new."] },
    { submission: "gone", before: 20, after: undefined, because: ["The submission was removed."] },
  ]);
});

test("distinguishes changed files, changed tests and changed statuses", () => {
  const before = gradeOf("ada");
  const moved = {
    ...gradeOf("ada", [labWith([testWith(), testWith({ scenario: "re-election" })])]),
    submissionHash: "ef56",
  };
  expect(compare([before], [moved])[0].because).toEqual([
    "Its files have changed.",
    "2a/re-election is a new test: pass.",
  ]);
  const rejected = gradeOf("ada", [labWith([], { status: "rejected", because: "The code has errors." })]);
  expect(compare([before], [rejected])[0].because).toEqual([
    "Lab 2A was graded and is now rejected (The code has errors).",
  ]);
});

test("says that a test earns the same points if only its verdict has changed", () => {
  const before = gradeOf("ada", [labWith([testWith({ verdict: "fail" })], { earned: 19 })]);
  expect(compare([before], [gradeOf("ada")])[0].because).toContain(
    "2a/initial-election changed from fail to pass, but earns the same points.",
  );
});

test("says that a failure has become a warning", () => {
  const { token, violation } = FAILED_TEST.failure!;
  const warned = testWith({ scenario: FAILED_TEST.scenario, warnings: [{ law: violation.law, token, text: "" }] });
  const [before, after] = [FAILED_TEST, warned].map((test) => [gradeOf("ada", [labWith([test])])]);
  expect(compare(before, after)[0].because.join()).toContain(" to only a warning ");
});

test("reports changed points and removed tests in a new kit", () => {
  const before = gradeOf("ada", [labWith([testWith(), testWith({ scenario: "heartbeats", points: 5, earned: 5 })])]);
  const after = gradeOf("ada", [labWith([testWith({ points: 24, earned: 24 })])]);
  expect(compare([before], [after])).toMatchObject([
    {
      before: 25,
      after: 24,
      because: [
        "2a/initial-election changed from pass with 20 points to pass with 24. It was worth 20 points and is now worth 24.",
        "2a/heartbeats was removed. It had earned 5 points.",
      ],
    },
  ]);
});

test("a new loss comes before points that moved between tests", () => {
  const before = gradeOf("ada", [labWith([testWith({ points: 24, earned: 24 })])]);
  const [{ because }] = compare([before], [gradeOf("ada", [labWith([testWith(), LOST_TEST])])], 1);
  expect(because).toEqual([`2a/${LOST_TEST.scenario} is a new test: fail.`, "1 more test changed."]);
});

test("the same points are a change only if their maximum differs", () => {
  const lateForFree = { ...gradeOf("ada"), lateness: { days: 1, percent: 0 } };
  const oneMoreTest = gradeOf("bob", [labWith([testWith(), LOST_TEST])]);
  expect(compare([gradeOf("ada"), gradeOf("bob")], [lateForFree, oneMoreTest])).toMatchObject([{ submission: "bob" }]);
});

test("an adjustment, a weight and a lab part that is left out change a total", () => {
  const ada = gradeOf("ada");
  const adjusted = { ...ada, adjustments: [{ kind: "add" as const, points: -2.5, reason: "no report" }] };
  expect(compare([ada], [adjusted])).toMatchObject([
    { before: 20, after: 17.5, because: ["The instructor took off 2.5 points: no report."] },
  ]);
  expect(compare([adjusted], [ada])[0].because).toEqual(["The adjustment was removed."]);
  const twice = { ...ada, adjustments: [...adjusted.adjustments, ...adjusted.adjustments] };
  expect(compare([twice], [adjusted])[0].because).toEqual([expect.stringMatching(/^This no longer applies/)]);
  expect(compare([ada], [{ ...ada, worth: { "2a": 50 } }])).toMatchObject([
    { after: 10, because: ["Lab 2A was worth 100 points and is now worth 50."] },
  ]);
  const both = gradeOf("ada", [...ada.labs, labWith([testWith()], { lab: "2b" })]);
  expect(compare([both], [ada])).toMatchObject([{ before: 40, because: ["Lab 2B is no longer graded."] }]);
});

test("a submission without a grade has no total", () => {
  const faulty = gradeOf("ada", [{ ...FAULT_LAB, lab: "2a" }]);
  expect(compare([gradeOf("ada")], [faulty])).toMatchObject([{ before: 20, after: undefined }]);
});

test("a changed deadline is reported as a reason", () => {
  const late = { ...gradeOf("ada"), lateness: { days: 1, percent: 50 } };
  expect(compare([gradeOf("ada")], [late])).toMatchObject([
    { before: 20, after: 10, because: ["The submission was 1 day late, which costs 50% of its points."] },
  ]);
  expect(compare([late], [gradeOf("ada")])[0].because).toEqual(["It no longer counts as late."]);
});

const ADA = { name: "Ada", id: "1", login: "ada", section: "" };

test("a second submission takes the total away, and its removal gives it back", () => {
  const one = [{ ...gradeOf("ada"), students: [ADA] }];
  const two = ["ada", "1"].map((name) => ({ ...gradeOf(name), students: [{ ...ADA, submissions: 2 }] }));
  expect(compare(one, two)).toMatchObject([
    { submission: "ada", before: 20, because: ["The student now has several submissions."] },
  ]);
  expect(compare(two, one)).toMatchObject([
    { submission: "ada", after: 20, because: ["The submission is now settled."] },
  ]);
});

test("a settled entry doesn't repeat how to settle it", () => {
  const open = gradeOf("ada", [{ ...FAULT_LAB, lab: "2a", isOpen: true, because: "To settle this, remove one." }]);
  expect(compare([open], [gradeOf("ada")])[0].because).toEqual(["The submission is now settled."]);
});

test("an attempt under a new name is compared with the student's earlier one", () => {
  const first = { ...gradeOf("monday"), students: [ADA] };
  const second = { ...gradeOf("friday", [labWith([LOST_TEST])]), students: [ADA] };
  expect(compare([first], [second])).toMatchObject([
    { submission: "friday", before: 20, after: 0, because: expect.arrayContaining(["It replaces monday."]) },
  ]);
});

test("a new time for the same files is given as a reason", () => {
  const due = "2026-12-07T23:59:59+01:00";
  const before = { ...gradeOf("ada"), times: { due, submitted: due } };
  const after = {
    ...before,
    times: { due, submitted: "2026-12-08T10:00:00+01:00" },
    lateness: { days: 1, percent: 50 },
  };
  expect(compare([before], [after])[0].because[0]).toContain('its "submitted" time has changed');
});
