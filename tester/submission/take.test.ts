import { MemoryTree } from "./memory-tree";
import { findSourceFolder } from "./source-folder";
import { FILE_BYTES_MAX } from "./source-text";
import { FILES_MAX, takeFiles, type FileSelection } from "./take";

function takeFrom(files: Record<string, string | Uint8Array>): FileSelection {
  return takeFiles(new MemoryTree(files));
}

function namesOf({ files }: FileSelection): string[] {
  return files.map(({ name }) => name);
}

const TEXT = "// “für später” …\r\nexport {};\r\n";
const IN_1252 = Buffer.from("// \x93f\xfcr sp\xe4ter\x94 \x85\r\nexport {};\r\n", "latin1");

test.each([
  ["Windows-1252", IN_1252],
  ["UTF-16", Buffer.from(`\ufeff${TEXT}`, "utf16le")],
  ["UTF-16 with its bytes the other way", Buffer.from(`\ufeff${TEXT}`, "utf16le").swap16()],
])("a file in %s is the same as in UTF-8", (_, bytes) => {
  expect(takeFrom({ "raft.ts": bytes })).toEqual({ files: [{ name: "raft.ts", text: TEXT }], ignored: [], notes: [] });
});

test("UTF-16 without a mark is refused, and not misread", () => {
  expect(takeFrom({ "raft.ts": Buffer.from(TEXT, "utf16le") }).problem).toBe("raft.ts can't be used: not a text file.");
});

test("an import that finds no file is in doubt if another name may be misread", () => {
  const raft = { "raft.ts": `import "./журнал";` };
  expect(takeFrom({ ...raft, "ªπα¡á½.ts": "" }).doubt).toMatch(/^raft.ts imports .*журнал.* is missing.* UTF-8\.$/);
  for (const name of ["журнал.ts", "log.ts", "отчёт.pdf"])
    expect(takeFrom({ ...raft, [name]: "" }).doubt).toBeUndefined();
});

test("a file that exceeds the size limit after conversion to UTF-8 is rejected immediately", () => {
  const bytes = Buffer.alloc(FILE_BYTES_MAX, 0xe4);
  expect(takeFrom({ "raft.ts": bytes }).problem).toBe("raft.ts can't be used: larger than 256 KiB.");
});

test("files in subfolders are collected only if lab files import them, directly or indirectly", () => {
  const submission = takeFrom({
    "raft.ts": `import "./util";`,
    "util/index.ts": `export * from './deep/timer.js'; import "../raft";`,
    "util/deep/timer.ts": `import data from "../../data/times.json";`,
    "util/deep/timer.js": "what tsc made of it",
    "util/timer.test.ts": "",
    "data/times.json": `["./not-an-import"]`,
    "data/not-an-import.ts": "",
    "px/replica.ts": "",
    "package.json": "{}",
  });
  expect(namesOf(submission)).toEqual(["data/times.json", "raft.ts", "util/deep/timer.ts", "util/index.ts"]);
  expect(submission.ignored).toEqual([
    "data/not-an-import.ts (nothing imports it)",
    "package.json (not a .ts file)",
    "px/ (a folder that nothing imports from)",
    "util/deep/timer.js (JavaScript: submit the .ts file)",
    "util/timer.test.ts (a test: only jest runs it)",
  ]);
});

test("collecting an already collected submission gives the same files", () => {
  const { files } = takeFrom({ "RAFT.TS": `import "./Lib/größe";`, "lib/gro\u0308ße.ts": IN_1252 });
  expect(files.map(({ name }) => name)).toEqual(["RAFT.ts", "lib/größe.ts"]);
  expect(takeFrom(Object.fromEntries(files.map(({ name, text }) => [name, text]))).files).toEqual(files);
});

test("a file name in the wrong case is accepted with a note", () => {
  expect(takeFrom({ "Raft.ts": `import "./util/Log";`, "Util/log.ts": "" }).notes).toEqual([
    "Raft.ts is treated as raft.ts.",
    "Raft.ts imports ./util/Log, which is treated as Util/log.ts: the names differ only in case.",
  ]);
});

test("if two file names differ only in case, an import must match one exactly", () => {
  const two = { "lib/log.ts": "", "lib/Log.ts": "" };
  expect(namesOf(takeFrom({ ...two, "raft.ts": `import "./lib/Log";` }))).toEqual(["lib/Log.ts", "raft.ts"]);
  expect(takeFrom({ ...two, "raft.ts": `import "./lib/LOG";` }).problem).toMatch(
    /^lib\/Log\.ts and lib\/log\.ts differ/,
  );
});

test("folders whose names differ only in case are rejected", () => {
  const files = { "raft.ts": `import "./lib/a"; import "./Lib/b";`, "lib/a.ts": "", "Lib/b.ts": "" };
  expect(takeFrom(files).problem).toBe("Lib and lib differ only in case: rename one of them.");
});

test("a note explains why an imported file is skipped, and packages are never collected", () => {
  const submission = takeFrom({
    "raft.ts": `import "./aux"; import "./big.json"; import "./node_modules/x";`,
    "aux.ts": "",
    "big.json": " ".repeat(FILE_BYTES_MAX + 1),
    "node_modules/x/index.ts": "",
  });
  expect(namesOf(submission)).toEqual(["raft.ts"]);
  expect(submission.notes).toEqual([
    "raft.ts imports ./aux, but aux.ts can't be used: a name that some operating systems don't allow: use letters, digits, - and _.",
    "raft.ts imports ./big.json, but big.json can't be used: larger than 256 KiB.",
  ]);
});

test.each([
  [FILES_MAX, "index.ts", /^The submission exceeds the limit of 50 \.ts files/],
  [101, "notes.md", /^The submission imports from too many folders\. The limit is 100/],
])("importing from %d folders that contain %s exceeds a limit", (count, file, problem) => {
  const folders = Array.from({ length: count }, (_, i) => `f${i}`);
  const files = Object.fromEntries(folders.map((folder) => [`${folder}/${file}`, ""]));
  const imports = folders.map((folder) => `import "./${folder}";`).join("\n");
  expect(takeFrom({ ...files, "raft.ts": imports }).problem).toMatch(problem);
});

test("a test next to raft.ts is ignored, and my-tests/ isn't mistaken for the submission", () => {
  const found = takeFrom({ "raft.ts": "", "raft.test.ts": `import "@jest/globals";` });
  expect([namesOf(found), found.ignored]).toEqual([["raft.ts"], ["raft.test.ts (a test: only jest runs it)"]]);
  expect(findSourceFolder(new MemoryTree({ "lab/raft.ts": "", "my-tests/3a/server.ts": "" }), "raft").folder).toEqual([
    "lab",
  ]);
});
