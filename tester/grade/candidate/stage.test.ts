import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { stageSubmission } from "./stage";
import { onLinux } from "../../base/platform/systems.fixture";

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "candidates-"))));
afterEach(() => rmSync(folder, { recursive: true }));

/** Ways in which copying a submission can fail, with the expected message. */
const OBSTACLES: [what: string, obstruct: (impl: string) => void, fault: RegExp][] = [
  ["nothing", () => undefined, /^undefined$/],
  [
    "a folder in a file's place",
    (impl) => mkdirSync(join(impl, "raft.ts"), { recursive: true }),
    /raft\.ts is a folder/,
  ],
  ["a file in the folder's place", (impl) => writeFileSync(impl, ""), /ada is a file, but must be a folder/],
];

test.each(OBSTACLES)("%s blocking the copy causes a fault for this submission only", (_what, obstruct, fault) => {
  writeFileSync(join(folder, "raft.ts"), "export {};\n");
  const impl = join(folder, "ada");
  obstruct(impl);
  const staged = stageSubmission("ada", folder, impl);
  expect(String(staged.fault)).toMatch(fault);
  expect(staged.problem).toBeUndefined();
});

onLinux("if a folder vanishes while being written, the next run grades the submission again", () => {
  writeFileSync(join(folder, "raft.ts"), "export {};\n");
  // Creating a folder under /proc fails as if it had been removed immediately.
  expect(stageSubmission("ada", folder, "/proc/ada").fault).toMatch(/^The grader's own copy .* copy and regrade it/);
});

test("a grade in Go says which changes to the course's files have no effect", () => {
  const notes = (): string => stageSubmission("ada", folder, join(folder, ".ada")).notes.join(" ");
  writeFileSync(join(folder, "raft.go"), "package raft\n");
  expect(notes()).toMatch(/own labrpc and labgob, so changes to those have no effect/);
  writeFileSync(join(folder, "persister.go"), "package raft\n");
  expect(notes()).toMatch(/own labrpc and labgob, and the original methods of persister.go, so/);
});

test.each([
  ["raft.ts", undefined],
  ["zipped/starter/raft.ts", undefined],
  ["a;b/raft.ts", undefined],
  ["zipped/Makefile zipped/lab/raft.ts", "lab"],
  ["src/raft/raft.go", "src"],
  ["raft/raft.go", "."],
  ["ada-lab2/raft.ts", undefined],
  [".gitignore raft.ts", undefined],
  [".gitignore zipped/Starter/raft.ts", "Starter"],
  ["ada-lab2/src/raft/raft.go", "src"],
  ["ada-lab2/raft/raft.go", "."],
  ["Makefile lab/raft.go", "."],
])("the student's own folder in %s is %s", (files, own) => {
  for (const file of files.split(" ")) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), "package raft\n");
  }
  expect(stageSubmission("ada", folder, join(folder, ".ada")).folder).toBe(own);
});

test("a thousand logs beside src/ have no effect on a Go submission", () => {
  mkdirSync(join(folder, "src/raft"), { recursive: true });
  writeFileSync(join(folder, "src/raft/raft.go"), "package raft\n");
  for (let i = 0; i <= 1_000; i++) writeFileSync(join(folder, `${i}.log`), "");
  expect(stageSubmission("ada", folder, join(folder, ".ada")).language).toBe("go");
});
