/** `make docs` runs this test with GOLDEN=write, which writes the limits into the handouts. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bounds } from "../../../raftlab.config";
import { kitRoot } from "../../base/kit-root";
import type { Bounds } from "../../settings";
import { QUOTED_LIMITS, withBounds } from "./quoted-limits";

const FILES = Object.keys(QUOTED_LIMITS);
const readKitFile = (file: string): string => readFileSync(join(kitRoot(), file), "utf8");

test.each(FILES)("%s states the limits that the tests use", (file) => {
  const text = withBounds(file, readKitFile(file), bounds);
  if (process.env.GOLDEN === "write") writeFileSync(join(kitRoot(), file), text);
  expect(readKitFile(file)).toBe(text);
});

test("changing a limit updates only its numbers in the text", () => {
  const other: Bounds = { ...bounds, leaderWithinMs: { is: 1_500, because: "A course wants it." } };
  const before = readKitFile("labs/2a/README.md");
  const after = withBounds("labs/2a/README.md", before, other);
  expect(after).toContain("**There is a leader within 1.5 s**");
  expect(after).toMatch(/must\s+fit\s+into\s+1\.5 s/);
  expect(after.replaceAll("1.5 s", "5 s")).toBe(before);
});

test("each view change attempt gets the leader election time limit", () => {
  const other: Bounds = { ...bounds, leaderWithinMs: { is: 1_500, because: "A course wants it." } };
  const page = withBounds("labs/vr-1/README.md", readKitFile("labs/vr-1/README.md"), other).replace(/\s+/g, " ");
  expect(page).toContain("you have 1.5 s for each replica that can be down, plus another 1.5 s");
});

test("a page that lacks an expected number is reported", () => {
  expect(() => withBounds("labs/2b/README.md", "There is a limit.", bounds)).toThrow(
    /has no number after \/The limit is\//,
  );
});
