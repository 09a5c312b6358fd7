/**
 * Tests which files reach the Docker images. Docker doesn't run here, so the test applies the documented .dockerignore rules
 * itself.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { OUTPUTS, outputsOf } from "../base/outputs";
import { closureOf } from "../build/sources";

const textOf = (path: string): string => readFileSync(join(kitRoot(), path), "utf8");

// Without BuildKit, Docker reads only this file.
const rules = textOf(".dockerignore")
  .split(/\r?\n/)
  .filter((rule) => rule !== "" && !rule.startsWith("#"));

/** The last rule that matches the path or one of its parent folders wins. */
function isSent(path: string): boolean {
  const last = rules.filter((rule) => ["*", path.split("/")[0]].includes(rule.replace(/^!/, ""))).at(-1);
  return last === undefined || last.startsWith("!");
}

test("the rules are of the kinds that this test knows, and no other file replaces them", () => {
  expect(rules.filter((rule) => !/^(\*|!?[\w.-]+)$/.test(rule))).toEqual([]);
  expect(existsSync(join(kitRoot(), "docs/instructors/recipes/Dockerfile.dockerignore"))).toBe(false);
});

test("no solution, submission, grade or salt is sent", () => {
  const secrets = ["solutions-private/reference/raft.ts", "class/ada/raft.ts", "grades-2/grades.csv"];
  expect([...secrets, "salt.txt", "autograder.zip", ".git/HEAD", ".raftlab/bank.js"].filter(isSent)).toEqual([]);
});

test("all that builds the kit is sent", () => {
  const entries = ["tester/build/build.ts", ...outputsOf("kit").map((name) => OUTPUTS[name].entry)];
  const needed = [...closureOf(kitRoot(), entries), "package.json", "package-lock.json", "tsconfig.json", "LICENSE"];
  expect(needed.filter((path) => !isSent(path))).toEqual([]);
});

test("the image for Classroom 50 has what its job calls", () => {
  const installed = /apt-get install (.*)/.exec(textOf("tester/build/classroom50/Dockerfile"))![1].split(" ");
  expect(installed).toEqual(expect.arrayContaining(["ca-certificates", "curl", "gh", "git", "python3"]));
});
