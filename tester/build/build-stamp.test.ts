import { rmSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { folderWith } from "./course-sources/course.fixture";
import { isStale, markBuilt, sourceState } from "./build-stamp.cjs";

const FILES = { "tester/run/run-once.ts": "a", "labs/2a/lab.ts": "b", "raftlab.config.ts": "c", ".raftlab/cli.js": "" };

test("a checkout that was never built is stale", () => expect(isStale(folderWith(FILES))).toBe(true));

test.each<[string, boolean, (kit: string) => unknown]>([
  ["no change", false, () => undefined],
  ["a new suite", false, (kit) => folderWith({ "tester/run/run-once.test.ts": "" }, kit)],
  ["an edit in starter/", false, (kit) => folderWith({ "starter/raft.ts": "" }, kit)],
  ["an edit of the settings", true, (kit) => folderWith({ "raftlab.config.ts": "cc" }, kit)],
  ["a new hidden test", true, (kit) => folderWith({ "labs/2a/hidden/x.ts": "" }, kit)],
  ["a text that a test imports", true, (kit) => folderWith({ "labs/2a/hidden/keys.txt": "" }, kit)],
  ["an edit of Go's assembly", true, (kit) => folderWith({ "tester/inside/goroutine_wasm.s": "" }, kit)],
  ["an edit of a Go module's file", true, (kit) => folderWith({ "tester/inside/go.mod": "" }, kit)],
  ["an edit of a file that a package keeps", true, (kit) => folderWith({ ".gitignore": "" }, kit)],
  ["a removed file", true, (kit) => rmSync(join(kit, "labs/2a/lab.ts"))],
  ["an older file of the same size", true, (kit) => utimesSync(join(kit, "tester/run/run-once.ts"), 1, 1)],
  ["an installation", true, (kit) => folderWith({ "node_modules/.package-lock.json": "{}" }, kit)],
])("after %s, the build is stale: %s", (_, expected, change) => {
  const kit = folderWith(FILES);
  markBuilt(kit, sourceState(kit));
  change(kit);
  expect(isStale(kit)).toBe(expected);
});

test.each(["course/index.ts", "course/points.ts", "course/due.json"])(
  "the build follows the settings into %s",
  (file) => {
    const kit = folderWith({
      ...FILES,
      "raftlab.config.ts": 'export { tests } from "./course";\nimport "./missing";',
      "course/index.ts": 'import due from "./due.json";\nexport * from "./points.js";',
      "course/points.ts": 'import "../raftlab.config";',
      "course/due.json": "{}",
    });
    markBuilt(kit, sourceState(kit));
    expect(isStale(kit)).toBe(false);
    utimesSync(join(kit, file), 1, 1);
    expect(isStale(kit)).toBe(true);
  },
);
