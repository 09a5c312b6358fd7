import { kitRoot } from "../base/kit-root";
import { readText } from "../base/read-text";
import { folderWith } from "./course-sources/course.fixture";

const { hasAllPackages, isForAnotherSystem } = jest.requireActual("./packages.cjs");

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

const HERE = `${process.platform}-${process.arch}`;

test.each([
  ["nothing", true],
  [`@esbuild/${HERE}`, false],
  [`@unrs/resolver-binding-${HERE}`, false],
  ["@esbuild/aix-ppc64", true],
])("the kit's packages without %s are complete: %s", (missing, expected) => {
  const lock = readText(kitRoot(), "package-lock.json");
  const others = Object.entries(JSON.parse(lock).packages).filter(([path]) => !path.includes(missing));
  const record = JSON.stringify({ packages: Object.fromEntries(others) });
  const kit = folderWith({ "package-lock.json": lock, "node_modules/.package-lock.json": record });
  expect(hasAllPackages(kit)).toBe(expected);
});

test.each([
  [HERE, false],
  ["aix-ppc64", true],
])("with esbuild for %s, the packages are another system's: %s", (system, expected) => {
  const tester = folderWith({
    "node_modules/esbuild/package.json": readText(kitRoot(), "node_modules/esbuild/package.json"),
    [`node_modules/@esbuild/${system}/package.json`]: "{}",
  });
  expect(isForAnotherSystem(tester)).toBe(expected);
});
