import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { testIf } from "../../dev/skip.fixture";

const root = join(__dirname, "..", "..", "..");
const inGit = testIf(existsSync(join(root, ".git")), "not a Git checkout");
const listTracked = (): string[] =>
  execFileSync("git", ["ls-files", "-z"], { cwd: root, encoding: "utf8" }).split("\0").filter(Boolean);

const REFUSED_BY_WINDOWS = /(^|\/)(con|prn|aux|nul|com\d|lpt\d)(\.|\/|$)|[<>:"\\|?*]|[. ](\/|$)/i;

test("detects file names that are invalid on Windows", () => {
  const refused = ["a/nul.json", "AUX/b.ts", "a:b", "a./b", "what?"];
  expect([...refused, "a/null.json", "console.ts"].filter((path) => REFUSED_BY_WINDOWS.test(path))).toEqual(refused);
});

inGit("Windows and macOS can check out every file", () => {
  const paths = listTracked();
  expect(paths.filter((path) => REFUSED_BY_WINDOWS.test(path))).toEqual([]);
  expect(new Set(paths.map((path) => path.toLowerCase())).size).toBe(paths.length);
});

/** Returns the product's source files that have this pattern. */
function findInProduct(pattern: RegExp): string[] {
  const product = listTracked().filter(
    (path) => /^(tester|labs)\/.*\.(ts|cjs)$/.test(path) && !/\.(test|fixture)\.|^tester\/released\//.test(path),
  );
  return product.filter((path) => pattern.test(readFileSync(join(root, path), "utf8")));
}

inGit("one file of the product asks which system it runs on, and so do those that an installer runs", () => {
  expect(findInProduct(/process\.platform|\bplatform\(\)/)).toEqual([
    "tester/base/platform/rename.cjs",
    "tester/base/platform/system.ts",
    "tester/build/packages.cjs",
  ]);
});

inGit("one file of the product renames, because Windows needs retries", () => {
  expect(findInProduct(/\brenameSync\b|\brename\b.*"node:fs/)).toEqual(["tester/base/platform/rename.cjs"]);
});
