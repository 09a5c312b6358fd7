import "../load-course";
import { readText } from "../base/read-text";
import { kitRoot } from "../base/kit-root";
import { folderWith } from "../build/course-sources/course.fixture";
import { gate } from "../run/gate/gate";
import { formatProblem } from "./compiler/problem";
import { MemoryTree } from "./memory-tree";
import { TYPESCRIPT_ADVICE } from "./plain-javascript";
import { takeFiles } from "./take";

const STARTER = readText(kitRoot(), "starter/raft.ts");
const RAFT = `class Raft {
  constructor(peers, me, persister, applyCh) { this.me = me; }
  getState() { return { term: 0, isLeader: false }; }
  start(command) { return { index: 0, term: 0, isLeader: false }; }
  snapshot(index, data) {}
  kill() {}
}`;
const COMMON_JS = `const { sleep } = require("raftlab");\n${RAFT}\nmodule.exports = { Raft };`;

async function problemsOf(files: Record<string, string>): Promise<string[]> {
  const gated = await gate(folderWith(files), "raft");
  return "problems" in gated ? gated.problems.map(formatProblem) : [];
}

test.each<[string, Record<string, string>]>([
  ["raft.js", { "raft.js": COMMON_JS }],
  ["raft.ts", { "raft.ts": COMMON_JS }],
  ["raft.ts", { "raft.ts": `export ${RAFT}` }],
  ["impl.js", { "raft.ts": 'export { Raft } from "./impl.js";', "impl.js": COMMON_JS }],
  ["impl.js", { "raft.ts": 'export { Raft } from "./impl";', "impl.js": `export ${RAFT}` }],
  ["impl.js", { "raft.ts": 'export const { Raft } = require("./impl");', "impl.js": COMMON_JS }],
])("plain JavaScript in %s gets one message with all the steps (%#)", async (name, files) => {
  expect(await problemsOf(files)).toEqual([
    `${name} is plain JavaScript, but the labs are in TypeScript. ${TYPESCRIPT_ADVICE}`,
  ]);
});

test("those steps are enough", async () => {
  expect(await problemsOf({ "raft.ts": `// @ts-nocheck\nexport ${RAFT}` })).toEqual([]);
});

test("JavaScript that the program may use isn't blamed for another error", async () => {
  const files = { "raft.ts": `import "./old.js";\n${STARTER}\nexport const n: number = "";`, "old.js": "" };
  expect(await problemsOf(files)).toEqual([expect.stringContaining("not assignable")]);
});

test("TypeScript with a forgotten type isn't called JavaScript", async () => {
  const log = "export interface Entry { term: 1 }\nexport class Log { constructor(entries) {} }";
  const problems = await problemsOf({ "raft.ts": `import "./log";\n${STARTER}`, "log.ts": log });
  expect(problems).toEqual([expect.stringMatching(/^log\.ts:2:.*TS7006/)]);
});

test("a value from a .d.ts file is refused with the reason", async () => {
  const files = { "raft.ts": `export { Kind } from "./kind.js";\n${STARTER}`, "kind.d.ts": "export enum Kind { A }" };
  expect(await problemsOf(files)).toEqual([expect.stringContaining("is a .d.ts file, and so has no values")]);
});

test("raft.js gets a note next to an unfinished raft.ts, and none next to a finished one", () => {
  const notesFor = (text: string) => takeFiles(new MemoryTree({ "raft.ts": text, "raft.js": COMMON_JS })).notes;
  expect(notesFor(STARTER)).toEqual([expect.stringMatching(/^raft\.js is plain JavaScript.* Only raft\.ts is tested/)]);
  expect(notesFor("export {};")).toEqual([]);
  expect(takeFiles(new MemoryTree({ "raft.ts": STARTER, "raft.js": STARTER })).notes).toEqual([]);
});
