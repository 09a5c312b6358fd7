import { MachineError } from "../../base/fault";
import { folderWith } from "../../build/course-sources/course.fixture";
import { go } from "../../go/index";
import { withCompilerVersions } from "./grader-kit";

const CLASS = [{ "raft.ts": "export class Raft {}" }, go.control].map((files) => ({
  name: "ada",
  hash: "h",
  impl: folderWith(files),
  notes: [],
}));
const [inTypeScript, inGo] = CLASS;

test("only a Go submission gets this machine's Go version", async () => {
  jest.spyOn(go, "version").mockResolvedValue("go1.26.3");
  expect(await withCompilerVersions(CLASS, { go: "go1.25.1" })).toEqual([inTypeScript, { ...inGo, go: "go1.26.3" }]);
});

test("a machine without Go keeps earlier grades, and makes no new ones", async () => {
  jest.spyOn(go, "version").mockRejectedValue(new MachineError("Install Go."));
  expect(await withCompilerVersions(CLASS, { go: "go1.25.1" })).toEqual([inTypeScript, { ...inGo, go: "go1.25.1" }]);
  expect(await withCompilerVersions(CLASS)).toEqual([inTypeScript, { ...inGo, fault: "Install Go." }]);
});
