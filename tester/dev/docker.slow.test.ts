/**
 * Tests which files reach the Docker images. Docker doesn't run here, so the test applies the documented .dockerignore
 * rules itself.
 */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { OUTPUTS, outputsOf } from "../base/outputs";
import { system } from "../base/platform/system";
import { collectImportClosure } from "../build/sources";
import { testIf } from "./skip.fixture";

const readKitFile = (path: string): string => readFileSync(join(kitRoot(), path), "utf8");

// Without BuildKit, Docker reads only this file.
const rules = readKitFile(".dockerignore")
  .split(/\r?\n/)
  .filter((rule) => rule !== "" && !rule.startsWith("#"));

/** The last rule that matches the path or one of its parent folders wins. */
function isSent(path: string): boolean {
  const last = rules.filter((rule) => ["*", path.split("/")[0]].includes(rule.replace(/^!/, ""))).at(-1);
  return last === undefined || last.startsWith("!");
}

test(".dockerignore uses only patterns that this test supports, and no other file overrides it", () => {
  expect(rules.filter((rule) => !/^(\*|!?[\w.-]+)$/.test(rule))).toEqual([]);
  expect(existsSync(join(kitRoot(), "docs/instructors/recipes/Dockerfile.dockerignore"))).toBe(false);
});

test("the build context excludes solutions, submissions, grades and the salt", () => {
  const secrets = ["solutions-private/reference/raft.ts", "class/ada/raft.ts", "grades-2/grades.csv"];
  expect([...secrets, "salt.txt", "autograder.zip", ".git/HEAD", ".raftlab/bank.js"].filter(isSent)).toEqual([]);
});

test("the build context includes everything needed to build the kit", () => {
  const entries = ["tester/build/build.ts", ...outputsOf("kit").map((name) => OUTPUTS[name].entry)];
  const needed = [
    ...collectImportClosure(kitRoot(), entries),
    "package.json",
    "package-lock.json",
    "tsconfig.json",
    "LICENSE",
  ];
  expect(needed.filter((path) => !isSent(path))).toEqual([]);
});

test("the Classroom 50 image has the commands that its job calls", () => {
  const installed = /apt-get install (.*)/.exec(readKitFile("tester/build/classroom50/Dockerfile"))![1].split(" ");
  expect(installed).toEqual(expect.arrayContaining(["ca-certificates", "curl", "gh", "git", "python3"]));
});

testIf(system.name !== "Windows", "on Windows").each([
  ["docs/instructors/recipes", ".go-version"],
  ["tester/build/classroom50", "kit/.go-version"],
])("the image in %s downloads the Go in %s", (folder, file) => {
  const text = readKitFile(`${folder}/Dockerfile`);
  const [, from, to] = /^COPY (\S+) (\S+go-version)$/m.exec(text)!;
  const url = /"https:.*"/.exec(text)![0].replace(to, "/dev/stdin");
  const printed = execFileSync("sh", ["-c", `dpkg() { echo arm64; }; printf 'go1.25.7\\r\\n' | echo ${url}`]);
  expect([from, isSent(".go-version"), String(printed)]).toEqual([
    file,
    true,
    "https://go.dev/dl/go1.25.7.linux-arm64.tar.gz\n",
  ]);
});
