import { symlinkSync } from "node:fs";
import { compile } from "./compile";
import { compileFiles, DEMANDING, programOf, raftWith, withFolder } from "../../engine/runtime/lone-server.fixture";
import type { Program } from "../../engine/runtime/program";
import { formatProblem } from "./problem";
import { kitRoot } from "../../base/kit-root";
import { MemoryTree } from "../memory-tree";
import { Sources } from "../sources";
import { findTypeErrors } from "../type-check/type-errors";

/** Returns a submission's problems, formatted as users see them. */
async function problemsOf(files: Record<string, string>, role: "raft" | "kv" = "raft"): Promise<string[]> {
  const compiled = await compileFiles(files, role);
  return compiled.ok ? [] : compiled.problems.map(formatProblem);
}

const RULE = `a submission may import only "raftlab", its own files, and Node's assert, assert/strict, crypto, events, perf_hooks, process, timers, timers/promises and util`;
const UNKNOWN = `${RULE}. Put the code in a file of your own, and import that as "./name"`;
const NO_FILES = "which isn't available to submissions: save state with the persister";
const STATEMENT = "use an import statement at the top of the file";

test("comments don't affect the compiled script, and branches keep their line numbers", async () => {
  const source = (note: string, more: string): string => `/*! ${note} */${more}
export class Raft {
  /** ${note}${more} */
  state = {
    // ${note}
    text: \`
    // stays
    \`,
  };
  // ${note}
  sum(a: number): number {
    const b = a + // ${note}
      1;
    if (b > 1) return a;
    return b;
  }
}`;
  const one = await programOf({ "raft.ts": source("one", "") });
  const other = await programOf({ "raft.ts": source("other", "\n\n") });
  expect(other.script).toBe(one.script);
  expect(one.script).toContain("// stays");
  const lineOfIf = ({ branches }: Program) => branches!.find(({ kind }) => kind === "block")!.line;
  expect([one, other].map(lineOfIf)).toEqual([14, 18]);
});

describe("imports", () => {
  test("raftlab and the submission's own files are allowed, with or without an extension", async () => {
    const program = await programOf({
      "raft.ts": `import { sleep } from "raftlab"; import { a } from "./log/a"; import { b } from "./b.js";\n${raftWith("x = [sleep, a, b]")}`,
      "log/a.ts": `export { b as a } from "../b.ts";`,
      "b.ts": "export const b = 1;",
      "unused.ts": "export const unused = 1;",
    });
    expect(program.files).toEqual(["b.ts", "log/a.ts", "raft.ts"]);
  });

  test.each([
    [`import "fs";`, `raft.ts:1:8: imports "fs", ${NO_FILES}`],
    [`\nimport fs from "node:fs"; fs;`, `raft.ts:2:16: imports "node:fs", ${NO_FILES}`],
    [`export * from "typescript";`, `raft.ts:1:15: imports "typescript"; ${UNKNOWN}`],
    [`import "/etc/hosts";`, `raft.ts:1:8: imports "/etc/hosts"; ${UNKNOWN}`],
    [`import "raftlab/tester/api";`, `raft.ts:1:8: imports "raftlab/tester/api"; ${UNKNOWN}`],
    [`import "./nowhere";`, `raft.ts:1:8: imports "./nowhere", which doesn't exist`],
    [`import "./a\\0b";`, `raft.ts:1:8: imports "./a\0b", which doesn't exist`],
    [`import "./${"a".repeat(5_000)}";`, `raft.ts:1:8: imports "./${"a".repeat(5_000)}", which doesn't exist`],
    [`require("fs");`, `raft.ts:1:9: imports "fs" with require-call: ${STATEMENT}`],
    [`import("./b");`, `raft.ts:1:8: imports "./b" with import(): ${STATEMENT}`],
    [`const b = "./b"; import(b);`, `raft.ts:1:18: uses import(): ${STATEMENT}`],
  ])("%s is rejected", async (code, expected) => {
    expect(await problemsOf({ "raft.ts": code, "b.ts": "" })).toEqual([expected]);
  });

  test("a path to a file outside the folder is rejected", async () => {
    await withFolder({ "sub/raft.ts": `import "../outside";`, "outside.ts": "" }, async (dir) => {
      const compiled = await compile(`${dir}/sub`, "raft", DEMANDING);
      expect(!compiled.ok && compiled.problems.map(formatProblem)).toEqual([
        `raft.ts:1:8: imports "../outside", which is outside the submission; ${RULE}`,
      ]);
    });
  });
});

test.each(["../mine/b", "./log/../../mine/b"])(
  "a path that leaves the folder and reenters it is rejected: %s",
  async (path) => {
    await withFolder({ "mine/raft.ts": `import "${path}";`, "mine/b.ts": "", "mine/log/c.ts": "" }, async (dir) => {
      const compiled = await compile(`${dir}/mine`, "raft", DEMANDING);
      expect(!compiled.ok && compiled.problems.map(formatProblem)).toEqual([
        `raft.ts:1:8: imports "${path}", which is outside the submission; ${RULE}`,
      ]);
    });
  },
);

test("code that is nested too deeply to compile is rejected with an error message", async () => {
  const nested = `export const deep = ${"[".repeat(5_000)}${"]".repeat(5_000)};`;
  expect(await problemsOf({ "raft.ts": raftWith("", nested) })).toEqual([
    "The code is nested too deeply to be compiled.",
  ]);
});

test("a symlink to itself is treated as a missing file", async () => {
  await withFolder({ "raft.ts": `import "./loop";` }, async (dir) => {
    symlinkSync("loop.ts", `${dir}/loop.ts`);
    const compiled = await compile(dir, "raft", DEMANDING);
    expect(!compiled.ok && compiled.problems.map(formatProblem)).toEqual([
      `raft.ts:1:8: imports "./loop", which doesn't exist`,
      "raft.ts imports ./loop, but loop.ts can't be used: a link, and links are not followed.",
    ]);
  });
});

test.each(["there", "nowhere"])(
  "a symlink out of the folder gives the same error whether or not the file exists: %s",
  async (name) => {
    await withFolder({ "mine/raft.ts": `import "./up/${name}";`, "there.ts": "" }, async (dir) => {
      symlinkSync("..", `${dir}/mine/up`);
      const compiled = await compile(`${dir}/mine`, "raft", DEMANDING);
      expect(!compiled.ok && compiled.problems.map(formatProblem)).toEqual([
        `raft.ts:1:8: imports "./up/${name}", which doesn't exist`,
      ]);
    });
  },
);

test("a symlink out of the folder is rejected", async () => {
  await withFolder({ "sub/helper.ts": "", "outside.ts": "" }, async (dir) => {
    symlinkSync(`${dir}/outside.ts`, `${dir}/sub/raft.ts`);
    const compiled = await compile(`${dir}/sub`, "raft", DEMANDING);
    expect(!compiled.ok && compiled.problems.map(({ text }) => text)).toEqual([
      "raft.ts can't be used: a link, and links are not followed.",
    ]);
  });
});

describe("missing or malformed files", () => {
  test("a missing file produces one error message", async () => {
    expect(await problemsOf({})).toEqual(["There is no raft.ts, server.ts or client.ts in the submission."]);
    expect(await problemsOf({ "server.ts": "" })).toEqual(["There is no raft.ts in the submission's folder."]);
    expect(await problemsOf({ "server.ts": "" }, "kv")).toEqual(["There is no client.ts in the submission's folder."]);
  });

  test("a syntax error has its file and line", async () => {
    expect(await problemsOf({ "raft.ts": "export class Raft {\n  start( {}\n}" })).toEqual([
      'raft.ts:3:1: Expected ")" but found "}"',
    ]);
  });

  test("HTML-like comment syntax is rejected with a suggested fix", async () => {
    const code = "let n = 1;\nexport const a = 1 <!--n;\n";
    expect(await problemsOf({ "raft.ts": code })).toContain(
      "raft.ts:2:20: uses <!-- or -->, which old scripts treat as a comment: add a space between the characters",
    );
  });

  test("top-level await is rejected", async () => {
    expect(await problemsOf({ "raft.ts": "await 1; export {};" })).toEqual([
      "raft.ts:1:1: uses await outside of a function: move it into an async function",
    ]);
  });
});

describe("the program", () => {
  test("is plain data without host paths, and doesn't depend on the folder's location", async () => {
    const files = { "raft.ts": raftWith("") };
    const one = await programOf(files);
    const other = await programOf(files);
    expect(one).toEqual(other);
    expect(JSON.parse(JSON.stringify(one))).toEqual(one);
    expect(JSON.stringify(one)).not.toContain("submission-");
    expect(one.script).toMatch(/^"use strict";/);
  });

  test("has a hash of the files' names and contents", async () => {
    const { hash } = await programOf({ "raft.ts": raftWith("") });
    expect(hash).toMatch(/^[0-9a-f]{64}$/);
    expect((await programOf({ "raft.ts": raftWith("x = 1") })).hash).not.toBe(hash);
  });

  test("includes client.ts and server.ts for the kv role", async () => {
    const files = { "server.ts": "export class KVServer {}", "client.ts": "export class Clerk {}" };
    expect((await programOf(files, "kv")).files).toEqual(["client.ts", "server.ts"]);
  });
});

test("the compiler and the type check reject an import of the kit with the same message", async () => {
  const files = { "raft.ts": `import { scenario } from "raftlab/kit";\nscenario;` };
  const sentence = `imports "raftlab/kit", which is for tests: import from "raftlab"`;
  expect(await problemsOf(files)).toEqual([expect.stringContaining(sentence)]);
  const { diagnostics } = findTypeErrors(new Sources(new MemoryTree(files)), "raft", DEMANDING.replica, kitRoot());
  expect(diagnostics).toMatchObject([{ file: "raft.ts", line: 1, text: sentence }]);
});
