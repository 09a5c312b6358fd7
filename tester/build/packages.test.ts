import { folderWith } from "./course-sources/course.fixture";

const { hasAllPackages } = jest.requireActual("./packages.cjs");

const packages = { "": {}, a: { version: "1" }, b: { version: "2", optional: true } };
const CLONE = { "package-lock.json": JSON.stringify({ packages }) };

test("a new clone lacks packages", () => expect(hasAllPackages(folderWith(CLONE))).toBe(false));

test.each([
  [{ a: { version: "1" } }, true],
  [{ a: { version: "1" }, b: { version: "1" } }, false],
  [{ a: { version: "2" } }, false],
  [{ b: { version: "2" } }, false],
])("with %j installed, nothing is missing: %s", (installed, expected) => {
  const kit = folderWith({ ...CLONE, "node_modules/.package-lock.json": JSON.stringify({ packages: installed }) });
  expect(hasAllPackages(kit)).toBe(expected);
});
