import { rmSync } from "node:fs";
import { join } from "node:path";
import { updateFolder } from "../../base/written-folder";
import { defaultReleasedLabs } from "../course-sources/release";
import { folderWith } from "../course-sources/course.fixture";
import { fillInFromEarlierHandout } from "./earlier";

function handoutWith(files: Record<string, string>): string {
  const out = folderWith({});
  const all = Object.entries({ "labs/2a/README.md": "", ...files });
  updateFolder(out, new Map(all.map(([path, text]) => [path, Buffer.from(text)])), {});
  return out;
}

const packed = handoutWith({ "raftlab-0.3.0.tgz": "", "package.json": '{ "raftlab": { "hints": false } }' });

test("without flags, a handout keeps its lab parts, its form and its hints", () => {
  expect(fillInFromEarlierHandout(packed, {})).toEqual({
    before: ["2a"],
    asked: ["2a"],
    packed: true,
    hints: false,
  });
  const plain = handoutWith({ "package.json": "{}", "raftlab-0.6.0.tgz": "", "tester/cli.ts": "" });
  expect(fillInFromEarlierHandout(plain, { force: true })).toMatchObject({ packed: false, hints: true });
});

test("a flag overrides the earlier handout", () => {
  const options = { force: true, labs: "2b", packed: false, hints: true };
  expect(fillInFromEarlierHandout(packed, options)).toEqual({
    before: ["2a"],
    asked: ["2b"],
    packed: false,
    hints: true,
  });
});

test("a new folder gets the defaults", () => {
  const choice = fillInFromEarlierHandout(join(packed, "new"), { force: true });
  expect(choice).toEqual({ before: [], asked: defaultReleasedLabs(), packed: true, hints: true });
});

test("a handout whose parts were all withdrawn doesn't get the whole course", () => {
  const emptied = handoutWith({ "package.json": "{}" });
  rmSync(join(emptied, "labs"), { recursive: true });
  expect(() => fillInFromEarlierHandout(emptied, { force: true })).toThrow("Name some with --labs.");
});

test("a damaged package.json doesn't turn the hints on", () => {
  const damaged = handoutWith({ "package.json": "{" });
  expect(() => fillInFromEarlierHandout(damaged, { force: true })).toThrow("Restore it, or add --hints or --no-hints.");
  expect(fillInFromEarlierHandout(damaged, { force: true, hints: false }).hints).toBe(false);
});
