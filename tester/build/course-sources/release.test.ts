import { currentCourse, useCourse } from "../../course/course";
import { labNames } from "../../course/registry";
import { defaultReleasedLabs } from "./release";

test("by default, students get every part but the electives whose voters change", () => {
  const course = currentCourse();
  useCourse(() => ({ ...course, parts: { ...course.parts, "9z": { ...course.parts["2c"], isElective: true } } }));
  const left = labNames().filter((lab) => !defaultReleasedLabs().includes(lab));
  useCourse(() => course);
  expect(left).toEqual(["6a", "6b"]);
});
