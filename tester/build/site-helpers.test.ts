import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { folderWith } from "./course-sources/course.fixture";
import { keepReleasedHelpers } from "./site-helpers";

test("an undeclared starter file stays as it was released, and no other is added", () => {
  const folder = folderWith({});
  const starters = { "": { "raft.ts": "new" } };
  const undeclared = ["starter/log.ts", "starter/solution.ts"];
  expect(keepReleasedHelpers({ starters }, folder, undeclared)).toEqual({ starters, helpers: [] });
  const earlier = { starters: { "": { "raft.ts": "old", "log.ts": "released", "withdrawn.ts": "" } } };
  writeFileSync(join(folder, "kit.json.packed"), gzipSync(JSON.stringify(earlier)));
  expect(keepReleasedHelpers({ starters }, folder, undeclared)).toEqual({
    starters: { "": { "raft.ts": "new", "log.ts": "released" } },
    helpers: ["starter/log.ts"],
  });
});
