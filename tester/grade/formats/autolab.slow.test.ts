import * as fc from "fast-check";
import { FAULT_LAB, gradeWith, labWith, MIXED_GRADE, testWith } from "../grade.fixture";
import { isGraded } from "../result";
import { anyGrade } from "./any-grade.fixture";
import { formatAutolab } from "./autolab";
import { golden } from "./golden-file.fixture";

test("autolab.txt", () => {
  const text = formatAutolab(MIXED_GRADE);
  expect(text).toBe(golden("autolab.txt", text));
});

test("a lab part left ungraded by a machine fault gets no score rather than 0", () => {
  const text = formatAutolab(gradeWith([labWith([testWith()]), FAULT_LAB]));
  expect(text).toContain("Lab 2C: no grade yet\n");
  expect(text.endsWith('{"scores":{"2a":20,"2c":null}}\n')).toBe(true);
});

test("the last line holds the scores, and no earlier line can be mistaken for it", async () => {
  await fc.assert(
    fc.property(anyGrade, (grade) => {
      const lines = formatAutolab(grade)
        .trimEnd()
        .split(/\r\n|[\n\r\u2028\u2029\u0085]/);
      const scores = Object.fromEntries(
        grade.labs.map((lab) => [lab.lab, isGraded({ labs: [lab] }) ? expect.closeTo(lab.earned, 5) : null]),
      );
      expect(JSON.parse(lines.at(-1)!)).toEqual({ scores });
      expect(lines.slice(0, -1).filter((line) => line.startsWith("{"))).toEqual([]);
    }),
  );
});
