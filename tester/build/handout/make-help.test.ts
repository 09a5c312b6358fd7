/** Tests the help that `make` prints for students. The help is static, so it can be read from the Makefiles. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { WIDTH } from "../../report/terminal/width";

/** The width of the column before a target's description. */
const INDENT = 22;

test("the help listing of a handout fits in a terminal", () => {
  const files = ["Makefile", "tester/build/handout/handout.mk"];
  const text = files.map((path) => readFileSync(join(kitRoot(), path), "utf8")).join("");
  const targets = [...text.matchAll(/^[\w-]+:.*## (.*)$/gm)].map(([, what]) => " ".repeat(INDENT) + what);
  const variables = [...text.matchAll(/^# ( {2}[A-Z]+=.*)$/gm)].map(([, line]) => line);
  expect(targets.length * variables.length).toBeGreaterThan(0);
  expect([...targets, ...variables].filter((line) => line.length > WIDTH)).toEqual([]);
});
