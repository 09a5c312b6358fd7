/** Every test that the student docs mention must exist, since students will run it. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { findScenario } from "../course/registry";

/** Matches a test of the course, but not a student's own, which is in my-tests/ or starts with `my-`. */
const NAMED = /(?<!my-tests\/)\b([23][a-d]|(?:vr|px)-\d)\/(?!my-|scenarios\/)([a-z][a-z0-9-]*[a-z0-9])/g;

test("student pages mention only tests that exist", () => {
  const pages = ["labs", "docs/students"].flatMap((folder) =>
    readdirSync(join(kitRoot(), folder), { recursive: true, encoding: "utf8" })
      .filter((name) => name.endsWith(".md"))
      .map((name) => join(kitRoot(), folder, name)),
  );
  const named = pages.flatMap((page) => [...readFileSync(page, "utf8").matchAll(NAMED)]);
  expect(named.length).toBeGreaterThan(0);
  expect(named.filter(([, lab, name]) => findScenario(lab, name) === undefined).map(([text]) => text)).toEqual([]);
});
