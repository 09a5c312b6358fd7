import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { compile } from "../gate/compile";
import { withInlineSourceMap } from "./in-process";
import { ToyFolders, toyRaft } from "../toy.fixture";

const folders = new ToyFolders();
afterAll(() => folders.remove());

test("the source map points a debugger to the student's file", async () => {
  const impl = folders.add(toyRaft(""));
  const compiled = await compile(impl, "raft");
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  const { script } = withInlineSourceMap(compiled.program, impl);
  const [, inline] = /\n\/\/# sourceMappingURL=data:application\/json;charset=utf-8;base64,(.*)$/.exec(script)!;
  const { sources } = JSON.parse(Buffer.from(inline, "base64").toString()) as { sources: string[] };
  expect(sources).toContain(pathToFileURL(resolve(impl, "raft.ts")).href);
});
