import { folderWith } from "../course-sources/course.fixture";
import { describeStrays } from "./stray-files";

const TEST = 'import { scenario } from "raftlab/kit";\nexport default scenario("x", {}, async () => {});\n';

test("a test outside labs/ is reported, unless it belongs to another project", () => {
  const strays = ["hidden/x.ts", "lab/2a/hidden/x.ts", "labs/2a/.hidden/x.ts", "starter/x.ts", "x.mjs"];
  const others = ["labs/2a/hidden/x.ts", ".raftlab/x.ts", "node_modules/x.ts", "class/ada/labs/x.ts"];
  const course = folderWith({
    ...Object.fromEntries([...strays, ...others].map((path) => [path, TEST])),
    "package.json": "{}",
    "class/ada/package.json": "{}",
    "class/ben/raft.ts": "\0",
    "tools/try.mjs": 'import { run } from "raftlab/kit";\nawait run("ada", "2a/x/1");',
    "tools/inline.mjs":
      'import { run, scenario } from "raftlab/kit";\nawait run("ada", scenario("x", {}, async () => {}));',
  });
  expect(
    describeStrays(course)
      .map((note) => note.split(" ")[0])
      .sort(),
  ).toEqual(strays);
});
