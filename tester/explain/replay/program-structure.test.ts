import { programOf, raftWith } from "../../engine/runtime/lone-server.fixture";
import { ProgramStructure } from "./program-structure";

test("loops and jumps are known from the compiler, and not from the words in a line", async () => {
  const source = raftWith(`begin() {
  this.note = "return"; // break
  this.n = 0; for (const i of [1, 2]) {
    if (i > this.n) continue;
  }
  do {
    this.n++;
  } while (this.n < 2);
}`);
  const structure = new ProgramStructure(await programOf({ "raft.ts": source }));
  const controlsAt = (text: string) => {
    const line = source.split("\n").findIndex((each) => each.includes(text)) + 1;
    const kinds = ["loop", "return", "continue", "break"] as const;
    return kinds.filter((kind) => structure.hasControl({ file: "raft.ts", line }, kind));
  };
  expect(["this.note", "for (const i", "i > this.n", "while (this.n"].map(controlsAt)).toEqual([
    [],
    ["loop"],
    ["continue"],
    ["loop"],
  ]);
});
