/** Adds the fields that earlier versions lacked, or stated only in a sentence. */
import { sumBy } from "../../../base/sum";
import type { Deduction } from "../../../score/part-score";
import { roundPoints } from "../../../score/round-points";
import {
  whyOpen,
  type Absent,
  type Doubt,
  type Grade,
  type GradesFile,
  type LabGrade,
  type TestGrade,
} from "../../result";
import { hasWaiver } from "../../students/missing-time";

export function upgradeFields(file: GradesFile): GradesFile {
  const { grades, absent } = file;
  return {
    ...file,
    grades: grades.map(upgradeGrade),
    ...(absent && { absent: absent.map((student) => upgradeAbsent(student, grades)) }),
  };
}

/** Without `mayOwn`, only their common reason links a student to the submissions that may be hers. */
function upgradeAbsent(student: Absent, grades: readonly Grade[]): Absent {
  if (student.open === undefined || student.mayOwn !== undefined) return student;
  const open = grades.filter((grade) => whyOpen(grade) === student.open);
  return { ...student, mayOwn: open.map(({ submission }) => submission) };
}

function upgradeGrade(grade: Grade): Grade {
  const { labs, preview, doubts } = grade;
  return {
    ...grade,
    labs: labs.map(upgradeLab),
    ...(preview && { preview: preview.map(upgradeLab) }),
    ...(doubts && { doubts: doubts.filter((each) => !isReleasedZero(each, grade)).map(upgradeDoubt) }),
  };
}

/** Version 0.13 gave a 0 even in a class without times. Without that doubt, an adjustment doesn't withhold it again. */
function isReleasedZero({ source, isSettled }: Doubt, grade: Grade): boolean {
  return source === "no times" && isSettled === true && !hasWaiver(grade);
}

/**
 * Version 0.9 only warned of the same files, and named the gradebook as the source of Moodle's flag. Its other kinds of
 * doubts withhold a total until the next command weighs them again.
 */
function upgradeDoubt(doubt: Doubt): Doubt {
  if (doubt.about === "same files") return { ...doubt, isSettled: true };
  return doubt.source === "gradebook" ? { ...doubt, source: "flag" } : doubt;
}

/**
 * Versions up to 0.5 listed no deductions, and their only one was the safety cap. Versions up to 0.6 marked a grade by
 * hand only with a sentence.
 */
function upgradeLab(lab: LabGrade): LabGrade {
  const deductions = lab.deductions ?? capDeductions(lab);
  return {
    ...lab,
    tests: lab.tests.map(upgradeTest),
    ...(deductions.length > 0 && { deductions }),
    ...(lab.because === "The instructor graded this submission by hand." && { isByHand: true }),
  };
}

/** Returns the deduction of a lab part whose score a cap has lowered, or none. */
function capDeductions({ tests, earned }: LabGrade): Deduction[] {
  const tested = roundPoints(sumBy(tests, (test) => test.earned));
  if (tested <= earned) return [];
  const causes = tests.filter(({ cappedBy, hidden }) => cappedBy !== undefined && !hidden);
  const first = causes.at(0);
  const what = first?.cappedBy!.because === "safety" ? "a run broke a safety law" : "an extra run failed";
  const why = first === undefined ? "a hidden test failed" : `${what} in "${first.title}"`;
  const reason = `The tests earned ${tested} points, but the score is capped at ${earned} because ${why}.`;
  return [
    { name: "safety cap", points: roundPoints(tested - earned), reason, tests: causes.map((test) => test.scenario) },
  ];
}

/** Versions up to 0.4 said only in a note that a test isn't repeatable. */
function upgradeTest(test: TestGrade): TestGrade {
  return test.note?.includes("depends on the machine") ? { ...test, isUnrepeatable: true } : test;
}
