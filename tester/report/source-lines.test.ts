import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { ToyFolders } from "../run/toy.fixture";
import { pathIn, quoteLine, readSourceLine } from "./source-lines";

const folders = new ToyFolders();
afterAll(() => folders.remove());

test("a Go file outside its package folder is reported and quoted from its actual path", () => {
  const impl = folders.add();
  writeFileSync(join(impl, "raft.go"), "package raft\n");
  expect(pathIn(impl, "raft/raft.go")).toBe(`${impl}/raft.go`);
  expect(readSourceLine(impl, "raft/raft.go", 1)).toEqual(["1 | package raft"]);
});

test("a long line is quoted in full", () => {
  const impl = folders.add("const last = this.log[this.log.length].term;");
  expect(quoteLine(impl, "raft.ts", 1, 48)).toEqual([
    "        1 | const last =\n            this.log[this.log.length].term;",
  ]);
});
