/** `make docs` runs this test with GOLDEN=write, which writes the limits into the pages. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { bounds } from "../../../raftlab.config";
import { kitRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import type { Bounds } from "../../settings";
import { listFiles } from "../course-sources/list-files";
import { withBounds } from "./quoted-limits";

const MARK = /(?<=<!-- )\w+(?:Ms|ASecond)(?= -->)/g;
const PAGES = ["labs", "docs/students"]
  .flatMap((folder) => listFiles(kitRoot(), folder))
  .filter((path) => path.endsWith(".md") && readText(kitRoot(), path).match(MARK));

test.each(PAGES)("%s states the limits that the tests use, each right before its mark", (file) => {
  const text = withBounds(readText(kitRoot(), file), bounds, { keepsMarks: true });
  if (process.env.GOLDEN === "write") writeFileSync(join(kitRoot(), file), text);
  expect(readText(kitRoot(), file)).toBe(text);
  expect(withBounds(text, bounds).match(MARK)).toBeNull();
});

test("the pages quote every limit", () => {
  const marks = PAGES.flatMap((file) => readText(kitRoot(), file).match(MARK)!);
  expect(new Set(marks)).toEqual(new Set(Object.keys(bounds)));
});

test("changing a limit updates only its numbers, each in its own unit", () => {
  const other: Bounds = { ...bounds, leaderWithinMs: { is: 1_500, because: "A course wants it." } };
  const page = readText(kitRoot(), "labs/2a/README.md");
  expect(withBounds(page, other)).toContain("**There is a leader within 1.5 s**");
  expect(withBounds(page, other).replaceAll("1.5 s", "5 s")).toBe(withBounds(page, bounds));
  expect(withBounds("5,000 ms<!-- leaderWithinMs -->, 5 s, 7<!-- note -->", other)).toBe(
    "1,500 ms, 5 s, 7<!-- note -->",
  );
});
