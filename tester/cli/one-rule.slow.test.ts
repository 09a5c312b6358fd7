/** The tests, the grader and the playground accept and reject the same files, with the same messages. */
import { zipSync } from "fflate";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { stageSubmission, readStagedFiles } from "../grade/candidate/stage";
import { readChosenFiles } from "../playground/chosen-files";
import { kitRoot } from "../base/kit-root";
import { formatProblem } from "../submission/compiler/problem";
import { findTypeErrors } from "../submission/type-check/type-errors";
import { compile, interfaceOf } from "../run/gate/compile";
import { MemoryTree } from "../submission/memory-tree";
import { takeFiles } from "../submission/take";
import { resolveSubmission } from "./submission";

const scratch = mkdtempSync(join(tmpdir(), "one-rule-"));
afterAll(() => rmSync(scratch, { recursive: true }));

type SubmissionFiles = Record<string, string | Buffer>;

const STARTER = readFileSync(join(kitRoot(), "starter", "raft.ts"), "utf8");
const BEAT = "export const BEAT = 4711;\n";

/** Returns the starter with an import of `BEAT` from `path`. */
function importing(path: string): string {
  return `import { BEAT } from ${JSON.stringify(path)};\nexport const beat: number = BEAT;\n${STARTER}`;
}

const WHOLE = `${BEAT}${STARTER}`;

/**
 * Submits these files to the tests (`tested`), the grader (`staged`) and the playground (`opened`), and returns each
 * result. `impl` is the folder that the tests use.
 */
async function outcomesOf(files: SubmissionFiles) {
  const folder = mkdtempSync(join(scratch, "ada-"));
  for (const [name, contents] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), contents);
  }
  const impl = resolveSubmission(folder);
  const staged = stageSubmission("ada", folder, `${folder}-staged`);
  const zip = zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])));
  const opened = readChosenFiles([{ name: "ada.zip", bytes: zip }]);
  return { impl, staged, opened, tested: await compile(impl, "raft") };
}

const TAKEN: Record<string, SubmissionFiles> = {
  "Windows-1252": { "raft.ts": Buffer.from(`// f\xfcr sp\xe4ter\n${WHOLE.replace(/[^\n -~]/g, "\x85")}`, "latin1") },
  "UTF-16": { "raft.ts": Buffer.from(`\ufeff${WHOLE}`, "utf16le") },
  "a byte order mark and CRLF": { "raft.ts": `\ufeff${WHOLE.replaceAll("\n", "\r\n")}` },
  "a helper in a subfolder": { "raft.ts": importing("./util/config"), "util/config.ts": BEAT },
  "index.ts": { "raft.ts": importing("./util"), "util/index.ts": BEAT, "util/package.json": '{"main":"x"}' },
  "an import that ends in .ts": { "raft.ts": importing("./config.ts"), "config.ts": BEAT },
  "an old .js beside its source": { "raft.ts": importing("./config.js"), "config.ts": BEAT, "config.js": "stale(" },
  "JavaScript with its types": { "raft.ts": importing("./c.js"), "c.js": BEAT, "c.d.ts": BEAT },
  JSON: { "raft.ts": importing("./config.json"), "config.json": '\ufeff{ "BEAT": 4711 }' },
  "blanks and dots": { "raft.ts": importing("./my lib/v1.2"), "my lib/v1.2.ts": BEAT },
  backslashes: { "raft.ts": importing(".\\util\\config"), "util/config.ts": BEAT },
  "another letter case": { "Raft.ts": importing("./Util/Config"), "util/config.ts": BEAT },
  "global types": { "raft.ts": `${WHOLE}export let n: Count;`, "types.d.ts": "type Count = number;" },
  "global types in a subfolder, which import others": {
    "raft.ts": `${WHOLE}export let n: Count;`,
    "types/all.d.ts": 'import type { N } from "../lib/n";\ndeclare global { type Count = N }',
    "lib/n.ts": "export type N = number;",
  },
  "a .ts file with only global types": { "raft.ts": `${WHOLE}export let n: Count;`, "lib/types.ts": "type Count = 1;" },
  "a module that declares global types": {
    "raft.ts": `${WHOLE}export let n: Count;`,
    "types.ts": "export {};\ndeclare global { type Count = number }",
  },
  "Node's type of a timer": { "raft.ts": `${WHOLE}export const set = (): NodeJS.Timeout => setTimeout(set);` },
  "more .d.ts files than the limit allows": {
    "raft.ts": WHOLE,
    ...Object.fromEntries(Array.from({ length: 60 }, (_, n) => [`types/t${n}.d.ts`, `type T${n} = 1;`])),
  },
  "settings, tests and packages beside the code": {
    "lab/raft.ts": WHOLE,
    "lab/raft.test.ts": 'import { test } from "node:test";',
    "lab/tsconfig.json": "no JSON",
    "lab/package.json": '{ "name": "raftlab", "type": "commonjs", "exports": "./raft.test.ts" }',
    "lab/node_modules/raftlab/index.ts": "export {};",
  },
};

test.each(Object.keys(TAKEN))(
  "%s: the tester, grader and playground load the same program, with no type errors",
  async (name) => {
    const { impl, staged, opened, tested } = await outcomesOf(TAKEN[name]);
    expect(tested).toMatchObject({ ok: true, program: { script: expect.stringContaining("4711") } });
    expect(await compile(staged.impl, "raft")).toEqual(tested);
    expect(await compile(new MemoryTree(opened.files), "raft")).toEqual(tested);
    expect(readStagedFiles(staged)).toEqual(takeFiles(new MemoryTree(opened.files)).files);
    const { diagnostics, contract, warnings } = findTypeErrors(impl, "raft", interfaceOf().replica, kitRoot());
    expect([...diagnostics, ...contract].map(formatProblem)).toEqual([]);
    expect(warnings).toHaveLength(name === "another letter case" ? 2 : 0);
    expect(staged.notes).toEqual(expect.arrayContaining(warnings.map(({ text }) => text)));
  },
);

test.each<[SubmissionFiles, string]>([
  [{ "raft.js": "" }, "raft.js is plain JavaScript, but the labs are in TypeScript. Put all your code in .ts files"],
  [{ "lab/raft.ts": "x".repeat(300_000) }, "raft.ts can't be used: larger than 256 KiB."],
  [{ "raft.ts": "\0" }, "raft.ts can't be used: not a text file."],
])("rejection %#: the tester, grader and playground give the same error message", async (files, words) => {
  const { staged, opened, tested } = await outcomesOf(files);
  expect(staged.problem).toContain(words);
  expect(tested).toEqual({ ok: false, problems: [{ text: staged.problem }] });
  expect(opened).toEqual({ files: {}, notes: [expect.stringContaining(`. ${staged.problem}`)] });
});

test("the playground accepts single files in any encoding, and explains why it rejects a file", () => {
  const bytes = Buffer.from(`\ufeff${BEAT}`, "utf16le");
  expect(readChosenFiles(["log.ts", "notes.md", "broken.zip"].map((name) => ({ name, bytes })))).toEqual({
    files: { "log.ts": BEAT },
    notes: [
      expect.stringMatching(/^broken\.zip is not a submission\. The zip file can't be read/),
      "Can't open notes.md: not a .ts file.",
    ],
  });
});
