/**
 * Flattens a grade into score items, one for each test or deduction, with its points and its feedback text. The formats
 * for platforms (Gradescope, JUnit and others) are built from these items.
 */
import { counted } from "../../base/text/counted";
import { escapeDeep, type Displayed } from "../../base/text/displayed";
import { line, paragraph, shown, shownLine, shownLines, type Shown } from "../../base/text/shown";
import { labName, labTitle } from "../../report/terminal/test-lines";
import { problemLine } from "../../report/problems";
import { counterexampleLines } from "../older-counterexample";
import { EXTRA_RUN_EXPLANATION } from "../extra-runs";
import { HIDDEN_TOKEN, HIDDEN_TEST_EXPLANATION } from "../hidden";
import { type Grade, type LabGrade, type TestGrade, isOneOfSeveral, isUnsettled } from "../result";
import { breaksOnlyUnchecked } from "../../score/run";
import { keepsPoints, sheetOf, type LabSheet } from "../sheet";

/** An item's result. `unjudged` means that a machine error or a timeout prevented a verdict. */
export type Status = "passed" | "failed" | "unjudged" | "not-run" | "rejected";

/**
 * One line of a score sheet: a test, a deduction, or a lab part in which no test ran. All formats are built from items.
 */
export interface ScoreItem {
  lab: Shown;
  /** A single line, such as `2A: initial election`. */
  name: Shown;
  /** The name of the scenario or the deduction, or `lab`. It is unique within a lab part. */
  key: Shown;
  status: Status;
  /** Negative for a deduction. */
  earned: number;
  points: number;
  /** The feedback in plain text. It is never empty. */
  message: Shown;
  law?: Shown;
  /** Absent if the run is withheld. */
  token?: Shown;
  isHiddenTest?: true;
}

/** Returns all items of a grade. If the total waits for a decision by the instructor, one more item says so. */
export function itemsOf(grade: Pick<Grade, "labs" | "students" | "folder">): ScoreItem[] {
  return sheetOf(grade).parts.flatMap((part, i) => [
    ...partItems(part, grade.labs[i], grade.folder),
    ...(i === 0 && isUnsettled(grade) ? [unsettledItem(part, grade)] : []),
  ]);
}

export function partItems(part: LabSheet, stored: LabGrade, folder?: string): ScoreItem[] {
  const lab = escapeDeep(stored);
  return lab.status === "graded"
    ? [...lab.tests.map((test) => testItem(lab, test, folder)), ...deductionItems(part)]
    : [labItem(lab)];
}

/** Returns a grade's notes, without those that the sum repeats. */
export function notesOf(grade: Grade): Shown[] {
  const { corrections, certainty } = sheetOf(grade);
  return escapeDeep(
    grade.notes.filter((note) => certainty === "missing" || corrections.every(({ reason }) => reason !== note)),
  );
}

function unsettledItem({ lab }: LabSheet, grade: Pick<Grade, "students">): ScoreItem {
  const message = isOneOfSeveral(grade)
    ? line`Not graded: there are several submissions, and the instructor must first settle which one counts.`
    : line`Not graded: the instructor must first check the team, the late days or an adjustment.`;
  return {
    lab: shown(lab),
    key: line`submission`,
    name: line`the submission`,
    status: "unjudged",
    earned: 0,
    points: 0,
    message,
  };
}

function testItem({ lab }: Displayed<LabGrade>, test: Displayed<TestGrade>, folder?: string): ScoreItem {
  const status = STATUS[test.verdict];
  const message = withNote(test, testMessage(test));
  const counterexample = counterexampleLines(test, folder).map((each) => line`  ${shown(each)}`);
  return {
    lab,
    key: test.scenario,
    name: oneLine(`${labName(lab)}: ${test.title}`),
    status,
    earned: test.earned,
    points: test.points,
    message: counterexample.length === 0 ? message : paragraph([message, line``, ...counterexample]),
    ...(test.hidden && { isHiddenTest: true }),
    ...(test.failure && { law: oneLine(test.failure.violation.title) }),
    ...(test.failure && test.failure.token !== HIDDEN_TOKEN && { token: test.failure.token }),
  };
}

function withNote({ note }: Displayed<TestGrade>, message: Shown): Shown {
  return note === undefined ? message : line`${note}\n\n${message}`;
}

function deductionItems({ lab, deductions }: LabSheet): ScoreItem[] {
  return deductions.map(({ name, points, reason }) => {
    return {
      lab: shown(lab),
      key: oneLine(name),
      name: oneLine(`${labName(lab)}: ${name}`),
      status: "failed",
      earned: -points,
      points: 0,
      message: oneLine(reason),
    };
  });
}

const STATUS: Readonly<Record<TestGrade["verdict"], Status>> = {
  pass: "passed",
  fail: "failed",
  "not-started": "failed",
  unknown: "unjudged",
  "not-run": "not-run",
};

function warningLines({ warnings = [] }: Displayed<TestGrade>): Shown[] {
  return warnings
    .filter(({ law }) => law !== undefined)
    .map(
      ({ text, token }) =>
        line`Warning, which costs no points: ${text}${token === HIDDEN_TOKEN ? "" : line` (Seen in ${token}.)`}`,
    );
}

function testMessage(test: Displayed<TestGrade>): Shown {
  const { verdict, seedsPlanned, seedsPassed, seedsRun, earned, failure, reason } = test;
  if (test.hidden && verdict !== "unknown")
    return line`${verdict === "pass" ? line`Passed` : line`Not passed`}. ${shown(HIDDEN_TEST_EXPLANATION)}`;
  switch (verdict) {
    case "pass":
      return paragraph([line`Passed with ${counted(seedsPlanned, "seed")}.`, ...warningLines(test)]);
    case "unknown":
      return line`Unknown: ${reason ?? "it wasn't judged"}. The test neither failed nor passed: it must be graded again.`;
    case "not-run":
      return line`Not run: ${reason ?? "a lab part that it depends on failed"}.`;
    default: {
      const message = failure?.message ?? (verdict === "fail" ? line`Failed.` : line`Not started.`);
      if (earned === 0) return message;
      if (keepsPoints(test) && breaksOnlyUnchecked(test))
        return line`The test keeps its points, but a run broke a law that the course's own tests don't check:\n\n${message}`;
      if (keepsPoints(test))
        return line`The test keeps its points, but an extra run failed. ${shown(EXTRA_RUN_EXPLANATION)}\n\n${message}`;
      const rest = seedsRun < seedsPlanned ? line` Those that didn't run earn nothing.` : "";
      return line`${seedsPassed} of ${counted(seedsPlanned, "seed")} passed.${rest} The first failure:\n\n${message}`;
    }
  }
}

const LAB_STATUS = { "not-run": "not-run", rejected: "rejected", fault: "unjudged" } as const;

function labItem(grade: Displayed<LabGrade>): ScoreItem {
  const { lab, status, points, because = shown(""), problems } = grade;
  const message =
    status === "fault"
      ? paragraph([line`Not graded: ${because}`, ...describeNextStep(grade)])
      : paragraph([because, ...problems.map(problemLine)]);
  const result = { status: LAB_STATUS[status as keyof typeof LAB_STATUS], message };
  return { lab, key: line`lab`, name: labTitle(lab), earned: 0, points, ...result };
}

function describeNextStep({ isOpen, isUnsupported }: Displayed<LabGrade>): Shown[] {
  if (isOpen) return [];
  return isUnsupported
    ? [line`Grading it again won't help. The instructor decides how it is graded.`]
    : [line`The submission isn't at fault: it must be graded again.`];
}

/** Converts text to a single trimmed, printable line. */
export function oneLine(text: string): Shown {
  return shownLine(text.trim());
}

/** Truncates text to `max` characters, and appends the number of characters removed. */
export function cut(text: Shown, max: number): Shown {
  if (text.length <= max) return text;
  // Don't split a surrogate pair.
  const prefix = text.slice(0, max).replace(/[\uD800-\uDBFF]$/, "");
  return line`${shownLines(prefix)}\n… ${text.length - prefix.length} more characters`;
}
