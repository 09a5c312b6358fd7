import { FULL_GRADE } from "../grade.fixture";
import type { Grade } from "../result";
import { sheetOf } from "../sheet";
import { headlineOf, renderClassPage } from "./class-page";
import { visibleLines } from "./feedback/visible-text.fixture";
import { withoutNames } from "./reports";

const OPTIONS = { script: "", style: "", implOf: () => undefined };
const student = (login: string) => ({ name: login, id: "", login, section: "" });

test("a member with her own adjustment counts in the median and the histogram, also without names", () => {
  const memberAdjustments = [{ kind: "total" as const, points: 0, reason: "", member: "bea" }];
  const team: Grade = { ...FULL_GRADE, students: [student("ada"), student("bea")], memberAdjustments };
  const { points } = sheetOf(team);
  const title = `The median is ${points / 2} of ${points} points`;
  expect([[team], withoutNames([team])].map((grades) => headlineOf(grades).title)).toEqual([title, title]);
  expect(renderClassPage([team], OPTIONS)).toContain('"1 submission with 0 points"');
});

test("a student who has no submission and waits for a decision is listed, with the reason", () => {
  const waiting = [{ ...student("cyd"), open: "The cell is unreadable." }];
  const text = visibleLines(renderClassPage([FULL_GRADE], { ...OPTIONS, facts: { waiting } })).join(" ");
  expect(text).toMatch(/Waiting for a decision: 1.*cyd.*The cell is unreadable/);
});
