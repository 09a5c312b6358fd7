import { readdirSync, readFileSync, realpathSync } from "node:fs";
import { join, resolve } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { folderWith } from "../../build/course/course.fixture";
import { manifestIn } from "../../build/installed/find-course";
import { specFor } from "../../build/installed/new-course";
import { raftlab } from "../command.fixture";

test("a checkout writes a course that depends on it", async () => {
  const course = join(folderWith({}), "fall", "raft");
  expect(await raftlab(["init", course])).toMatchObject({ code: 0, stderr: "" });
  const spec = manifestIn(course).dependencies!.raftlab;
  expect(resolve(course, spec.replace(/^file:/, ""))).toBe(realpathSync(kitRoot()));
});

test("one file in the way keeps all from being written", async () => {
  const course = folderWith({ "README.md": "mine" });
  const { code, stderr } = await raftlab(["init", course]);
  expect(code).toBe(1);
  expect(stderr).toMatch(/README\.md exists, so nothing was written/);
  expect(readdirSync(course)).toEqual(["README.md"]);
  expect(readFileSync(join(course, "README.md"), "utf8")).toBe("mine");
});

test.each([
  ["raftlab-1.tgz", "file:../raftlab-1.tgz"],
  ["file:kits/raftlab", "file:../kits/raftlab"],
  ["./kits/raftlab", "file:../kits/raftlab"],
  ["git+ssh://git@example.org/raftlab.git#v1", "git+ssh://git@example.org/raftlab.git#v1"],
  ["https://example.org/raftlab-1.tgz", "https://example.org/raftlab-1.tgz"],
  ["^1.2.0", "^1.2.0"],
])("the source %s holds in the course as %s", (spec, written) => {
  expect(specFor(resolve("top", "course"), spec, resolve("top"))).toBe(written);
});
