/** Checks each lab text's "Order of work" against the tests of its lab part. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { labNames, scenariosOf } from "../../course/registry";

/** Returns the tests in the last column of each step, with their lab part: `2a/re-election`. */
function stepsIn(lab: string, text: string): string[][] {
  const [section = ""] = /^## Order of work\n[\s\S]*?^## /m.exec(text) ?? [];
  return [...section.matchAll(/^\| \d+ .*\|(.*)\|$/gm)].map(([, cell]) =>
    [...cell.matchAll(/`(.+?)`/g)].map(([, name]) => (name.includes("/") ? name : `${lab}/${name}`)),
  );
}

const TESTS = labNames().flatMap((lab) => scenariosOf(lab).map(({ name }) => `${lab}/${name}`));

test.each(labNames())("each step of lab %s aims at tests that exist", (lab) => {
  const steps = stepsIn(lab, readFileSync(join(kitRoot(), "labs", lab, "README.md"), "utf8"));
  expect(steps.length).toBeGreaterThan(1);
  expect(steps.filter((tests) => tests.length === 0)).toEqual([]);
  expect(steps.flat().filter((name) => !TESTS.includes(name))).toEqual([]);
});

test("a step's tests come only from the last column of that section", () => {
  const text = "## Order of work\n\n| 1 | Write `kill`. | `a`, `2c/b` |\n\n## Hints\n\n| 2 | x | `c` |\n";
  expect(stepsIn("2d", text)).toEqual([["2d/a", "2c/b"]]);
});
