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

inGit("one file of the product asks which system it runs on", () => {
  const product = listTracked().filter(
    (path) => /^(tester|labs)\/.*\.ts$/.test(path) && !/\.(test|fixture)\.ts$/.test(path),
  );
  const asking = product.filter((path) =>
    /process\.platform|\bplatform\(\)/.test(readFileSync(join(root, path), "utf8")),
  );
  expect(asking).toEqual(["tester/base/platform/system.ts"]);
});
