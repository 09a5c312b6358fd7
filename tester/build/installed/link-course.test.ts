import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { builtPath, OUTPUTS, outputsOfCourse } from "../../base/outputs";
import { needsCourse } from "./link-course";

// A linked file has the hidden tests. Students get the scripts of pages, and their code runs in realms.
test("a course is linked only into programs that run in Node", () => {
  const linked = outputsOfCourse().filter((name) => needsCourse(readFileSync(join(kitRoot(), builtPath(name)))));
  expect(linked).toContain("child.js");
  expect(linked.filter((name) => OUTPUTS[name].runner !== "node")).toEqual([]);
});
