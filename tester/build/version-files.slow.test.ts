import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { inScratchFolder } from "../base/platform/scratch-folder";
import { describeVersionMismatch } from "../submission/course-version";
import { go } from "../go/index";
import { buildRelease } from "./course-sources/release";
import { collectReadableFiles } from "./handout/contents";
import { generateCourseFiles } from "./installed/new-course";
import { devContainerOf, versionFiles } from "./version-files";

const readKitFile = (path: string): string => readFileSync(join(kitRoot(), path), "utf8");
const KITS = readKitFile(".go-version").trim();

const featuresIn = (text: string): unknown => (JSON.parse(text) as { features: unknown }).features;

function inCourse(recorded: string | undefined, check: (course: string) => void): Promise<void> {
  return inScratchFolder(async (course) => {
    if (recorded !== undefined) writeFileSync(join(course, ".go-version"), recorded);
    check(course);
  });
}

test("a new course, a handout and both dev containers have the recorded Go", () => {
  const handout = collectReadableFiles(buildRelease(kitRoot(), ["2a"]), { packed: true });
  const files = [generateCourseFiles(kitRoot(), "1"), handout].map((each) => String(each.get(".go-version")));
  expect(files).toEqual([`${KITS}\n`, `${KITS}\n`]);
  const path = ".devcontainer/devcontainer.json";
  const features = { [go.containerFeature]: { version: KITS } };
  expect([readKitFile(path), String(handout.get(path))].map(featuresIn)).toEqual([features, features]);
});

test("the course's own version wins over the kit's", () =>
  inCourse("1.24.2\r\n", (course) => {
    expect(versionFiles(course, kitRoot())).toEqual([[".go-version", "1.24.2\n"]]);
    expect(featuresIn(devContainerOf(kitRoot(), course)[1])).toEqual({ [go.containerFeature]: { version: "1.24.2" } });
  }));

test("without a record, a handout gets no Go, and an image gets the kit's", () =>
  inCourse(undefined, (course) => {
    expect([versionFiles(course), featuresIn(devContainerOf(kitRoot(), course)[1])]).toEqual([[], {}]);
    expect(versionFiles(course, kitRoot())).toEqual([[".go-version", `${KITS}\n`]]);
  }));

test("the record may start with go, as Go's own name for a version does", () =>
  inCourse("go1.26.3\n", (course) => expect(versionFiles(course)).toEqual([[".go-version", "1.26.3\n"]])));

test("a difference says what to install", () => {
  expect(describeVersionMismatch({ ...go, recordedVersion: () => "1.25.4" }, "go1.26.3")).toContain(
    "Install Go 1.25.4",
  );
});

test.each(["", "1.26", "go1.26", "1.21.0", "1.26.3\n1.25.0"])("the record %j is refused", (text) =>
  inCourse(text, (course) => expect(() => versionFiles(course)).toThrow("must name one release of Go")),
);

test.each([
  ["1.26.3", "go1.26.3", undefined],
  ["1.26.3", "go1.26.3-X:nodwarf5", undefined],
  [undefined, "go1.27.0", undefined],
  ["1.26.3", "go1.26.30", "Go 1.26.30, but the course uses Go 1.26.3"],
  ["1.26.3", "go1.27rc1", "Go 1.27rc1, but the course uses Go 1.26.3"],
])("a course with Go %s, on a machine with %s", (recorded, actual, difference) => {
  const message = describeVersionMismatch({ ...go, recordedVersion: () => recorded }, actual);
  expect(message && /Go .* uses Go \S+/.exec(message)![0]).toBe(difference);
});

test.each([
  ["github-student.yml", ".go-version"],
  ["github-matrix.yml", "kit/.go-version"],
])("%s installs the Go in %s", (recipe, file) => {
  expect(readKitFile(`docs/instructors/recipes/${recipe}`)).toContain(`go-version-file: ${file}`);
});
