import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseConfigFileTextToJson } from "typescript";
import { kitRoot } from "../../base/kit-root";
import { COMPILER_OPTIONS } from "./lib";
import { DEMANDING, KEY_VALUE, withFolder } from "../../engine/runtime/lone-server.fixture";
import { formatProblem } from "../compiler/problem";
import { findTypeErrors } from "./type-errors";
import { typecheck } from "./typecheck";

const RAFT = readFileSync(join(__dirname, "..", "..", "..", "starter", "raft.ts"), "utf8");

/** Returns the formatted problems of the starter's raft.ts after replacing `from` with `to`. */
function check(from: string | RegExp, to: string): Promise<{ diagnostics: string[]; contract: string[] }> {
  const text = RAFT.replace(from, to);
  if (text === RAFT && from !== "") throw new Error("the starter has changed");
  return withFolder({ "raft.ts": text }, (dir) => {
    const { diagnostics, contract } = findTypeErrors(dir, "raft", DEMANDING.replica, kitRoot());
    const strip = (shown: string): string => shown.replace(/:\d+:\d+:/, "");
    return { diagnostics: diagnostics.map(formatProblem).map(strip), contract: contract.map(formatProblem).map(strip) };
  });
}

test("correct code has no errors", async () => {
  expect(await check("", "")).toEqual({ diagnostics: [], contract: [] });
});

test.each([
  ["process.exit(1)", "uses process.exit, which isn't available to submissions"],
  ["fetch('x')", "uses fetch, which isn't available to submissions"],
  ["void import('node:fs')", `imports "node:fs", which isn't available to submissions`],
  ["vote(1)", "error TS2304: Cannot find name 'vote'."],
  ["require('fs')", "uses require, which isn't available to submissions"],
  ["new SharedArrayBuffer(1)", "uses SharedArrayBuffer, which isn't available to submissions"],
  ["new WeakRef({})", "uses WeakRef, which isn't available to submissions"],
  ["Atomics", "uses Atomics, which isn't available to submissions"],
  ["new Intl.NumberFormat()", "uses Intl, which isn't available to submissions"],
  ["eval('1')", "uses eval, which isn't available to submissions"],
  ["document", "uses document, which isn't available to submissions"],
  ["new URL('x')", "uses URL, which isn't available to submissions"],
  ["Buffer.from('x')", "uses Buffer, which isn't available to submissions"],
  ["const n: number = 'x'", "error TS2322: Type 'string' is not assignable to type 'number'."],
])("%s is a type error", async (code, expected) => {
  const { diagnostics } = await check(`return todo("2a", "Raft.getState");`, `${code}; return todo("2a", "x");`);
  expect(diagnostics).toHaveLength(1);
  expect(diagnostics[0]).toMatch(new RegExp(`^raft.ts(:78:\\d+)? ${expected.replace(/[.()]/g, "\\$&")}`));
});

test("RPC arguments and replies are typed by method", async () => {
  const call = (code: string) =>
    check(`return todo("2a", "Raft.getState");`, `void (async () => { ${code} }); return todo("2a", "x");`);
  const right = `const reply = await this.peers[0]!.call("Raft.requestVote", { term: 1, candidateId: 0, lastLogIndex: 0, lastLogTerm: 0 });`;
  expect((await call(`${right} return reply?.voteGranted;`)).diagnostics).toEqual([]);
  expect((await call(`${right} return reply?.votedGranted;`)).diagnostics[0]).toMatch(
    /does not exist on type 'RequestVoteReply'\. Did you mean 'voteGranted'\?$/,
  );
  expect((await call(`await this.peers[0]!.call("Raft.requestVotes", {});`)).diagnostics[0]).toMatch(
    /calls "Raft.requestVotes", but class Raft has no public method requestVotes. Did you mean requestVote\?$/,
  );
});

test("a syntax error is reported once, without cascading errors", async () => {
  const { diagnostics, contract } = await check("getState(): RaftState {", "getState(): RaftState {{");
  expect(diagnostics).toHaveLength(1);
  expect(contract).toEqual([]);
});

test.each(["dom", "webworker"])('/// <reference lib="%s" /> is rejected', async (lib) => {
  const line = `/// <reference lib="${lib}" />`;
  const { diagnostics } = await check(/^/, `${line}\ntype Title = string; // ${lib}\n`);
  expect(diagnostics).toEqual([
    `raft.ts uses ${line}; a submission can't load additional type declarations: remove the line`,
  ]);
});

test("a lib reference is rejected in every reachable file, and its globals stay undefined", async () => {
  const files = {
    "raft.ts": `/// <reference path="./names.d.ts" />\nimport "./more";\n${RAFT}`,
    "names.d.ts": `/// <reference lib="dom" />\n`,
    "more.ts": `/* a comment */ /// <reference lib='dom' preserve="true" />\nexport const title = (): string => document.title;\n`,
  };
  const shown = await withFolder(files, (dir) =>
    findTypeErrors(dir, "raft", DEMANDING.replica, kitRoot()).diagnostics.map(formatProblem),
  );
  expect(shown.filter((line) => line.includes("uses /// <reference lib")).map((line) => line.split(" ")[0])).toEqual(
    expect.arrayContaining(["names.d.ts:1:1:"]),
  );
});

test.each([
  ['type Event = { kind: "tick" } | { kind: "vote" };', 'const event: Event = { kind: "tick" };'],
  ["interface Event { term: number }", "const event: Event = { term: 1 };"],
  ["declare const process: { pid: number } | undefined;", "const pid = process?.pid;"],
  ["", 'class Tick extends Event { term = 1 } const event: Event = new Tick("a", { cancelable: true });'],
])("a global of the program's own replaces the tester's: %s %s", async (declaration, use) => {
  const files = { "raft.ts": `${RAFT}\n${use}`, "types.d.ts": declaration };
  const { diagnostics } = await withFolder(files, (dir) => findTypeErrors(dir, "raft", DEMANDING.replica, kitRoot()));
  expect(diagnostics).toEqual([]);
});

test.each([
  ['/// <reference types="node" />', /loads a package's types, .*: remove the line/],
  ['/// <reference path="/etc/passwd" />', /TS6231: Could not resolve the path/],
  ['/// <reference no-default-lib="true" />', /^$/],
])("%s adds no types and disables no checks", async (line, says) => {
  const { diagnostics } = await check(/^/, `${line}\nconst n: number = "x"; void n; // ${line.length}\n`);
  expect(diagnostics.some((each) => each.includes("TS2322: Type 'string' is not assignable"))).toBe(true);
  expect(diagnostics.filter((each) => !each.includes("TS2322")).join()).toMatch(says);
});

test.each([
  "../mine/raft",
  "./x/../../mine/raft",
  join(kitRoot(), "tester", "submission", "type-check", "required-classes"),
])("types come from the submission's own files alone, and not from %s", async (path) => {
  const text = `${RAFT}\nexport type Found = import(${JSON.stringify(path)}).Raft;\n`;
  await withFolder({ "mine/raft.ts": text }, (dir) => {
    const { diagnostics } = findTypeErrors(join(dir, "mine"), "raft", DEMANDING.replica, kitRoot());
    expect(diagnostics.map(formatProblem)).toEqual([expect.stringContaining(`Cannot find module '${path}'`)]);
  });
});

test("all globals that the interface provides type-check", async () => {
  const code = `
    const t: number = setTimeout((a: string, b: number) => a + b, 5, "a", 1); clearTimeout(t); clearInterval(setInterval(() => {}, 1));
    clearImmediate(setImmediate(() => {})); queueMicrotask(() => {}); performance.now(); crypto.randomUUID();
    crypto.getRandomValues(new Uint8Array(1)); structuredClone({ a: 1 }).a; new TextDecoder().decode(new TextEncoder().encode("x"));
    console.log(new Date(), [1].at(-1), [1].findLast((x) => x), [2].toSorted(), 1n, Object.fromEntries([]), new Map());
    AbortSignal.any([new AbortController().signal, AbortSignal.timeout(5)]).addEventListener("abort", () => {}, { once: true });
    for (const timer of [t]) console.error(timer, new Error("x", { cause: 1 })); Promise.allSettled([]);
    this.peers[0]!.call("Raft.requestVote", { term: 1, candidateId: 0, lastLogIndex: 0, lastLogTerm: 0 }).then((reply) => reply?.term);`;
  expect(await check(`return todo("2a", "Raft.getState");`, `${code} return todo("2a", "x");`)).toEqual({
    diagnostics: [],
    contract: [],
  });
});

test.each([
  ["class Raft {", "class Draft {", "raft.ts exports no class Raft"],
  ["  getState(): RaftState", "  getTheState(): RaftState", "raft.ts class Raft has no method getState"],
  ["  getState(): RaftState", "  private getState(): RaftState", "raft.ts Raft.getState must be public"],
  [
    "  getState(): RaftState",
    "  async getState(): Promise<RaftState>",
    "raft.ts Raft.getState must be () => RaftState, but is () => Promise<RaftState>",
  ],
  ["kill(): void", "kill(hard: boolean): void", "raft.ts Raft.kill must be () => void, but is (hard: boolean) => void"],
  [
    "snapshot(index: number, snapshot: string): void",
    "snapshot(index: string): void",
    "raft.ts Raft.snapshot must be (index: number, snapshot: string) => void, but is (index: string) => void",
  ],
  [
    "protected readonly me: number",
    "protected readonly me: string",
    "raft.ts the constructor of class Raft must accept (peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh)",
  ],
])("contract: %s → %s", async (from, to, expected) => {
  const { contract } = await check(from, to);
  expect(contract).toEqual([expected]);
});

test.each([
  ["start(command: Json)", "start(command: string)"],
  [
    "requestVote(args: RequestVoteArgs): RequestVoteReply",
    "async requestVote(args: RequestVoteArgs): Promise<RequestVoteReply>",
  ],
  ["): RaftState {", "): RaftState & { more: number } {"],
  [/  snapshot\([^}]*\}/, ""],
  ["  requestVote(", "  askedForVote("],
  [/  appendEntries\([^}]*\}/, ""],
])("contract: %s may be replaced with %s", async (from, to) => {
  expect((await check(from, to)).contract).toEqual([]);
});

test("the error for another lab's solution names its protocol, unless it also has this lab's handlers", async () => {
  const other = "class Raft {\n  ascend(): void {}\n  descend(): void {}\n";
  expect(await check("class Raft {", other)).toMatchObject({ contract: [] });
  const renamed = RAFT.replace("class Raft {", other)
    .replaceAll("requestVote", "ask")
    .replaceAll("appendEntries", "tell");
  expect(await check(RAFT, renamed)).toMatchObject({
    contract: ["raft.ts class Raft implements Proxima (ascend, descend), but this lab uses a different protocol"],
  });
});

test("checks the lab 3 contract", async () => {
  const files = {
    "raft.ts": RAFT,
    "server.ts": `export class KVServer { raft = { start() {} }; }`,
    "client.ts": `export class Clerk { async get(key: string) { return 5; } async put(k: string, v: string) {} }`,
  };
  const contract = await withFolder(files, (dir) =>
    findTypeErrors(dir, KEY_VALUE, DEMANDING.replica, kitRoot()).contract.map(({ text }) => text),
  );
  expect(contract).toEqual(
    [
      "class Raft has no method getState",
      "class Raft has no method kill",
      "Raft.start must be (command: Json) => StartResult, but is () => void",
      "class KVServer has no method kill",
      "Clerk.get must be (key: string) => Promise<string>, but is (key: string) => Promise<number>",
      "class Clerk has no method append",
    ].sort((a, b) => contract.indexOf(a) - contract.indexOf(b)),
  );
});

test("an unchanged submission is not checked again, a changed one is", async () => {
  await withFolder({ "raft.ts": RAFT, "a.ts": `export const a: number = ${Date.now()};` }, async (dir) => {
    expect(typecheck(dir, "raft", DEMANDING.replica)).toEqual({ diagnostics: [], contract: [], warnings: [] });
    jest.isolateModules(() => {
      jest.doMock("./type-errors", () => {
        throw new Error("the compiler was loaded");
      });
      // oxlint-disable-next-line typescript/no-require-imports
      const again = require("./typecheck") as typeof import("./typecheck");
      expect(again.typecheck(dir, "raft", DEMANDING.replica)).toEqual({ diagnostics: [], contract: [], warnings: [] });
      expect(() => again.typecheck(dir, KEY_VALUE, DEMANDING.replica)).toThrow("the compiler was loaded");
    });
  });
});

test("the starter's tsconfig.json matches the tester's language settings", () => {
  const path = join(kitRoot(), "starter", "tsconfig.json");
  const { config } = parseConfigFileTextToJson(path, readFileSync(path, "utf8"));
  const forEditors = {
    paths: { raftlab: ["../tester/api.ts"], "*": ["../tester/realm/not-available-to-submissions.d.ts"] },
  };
  expect(config.compilerOptions).toEqual({ ...COMPILER_OPTIONS, ...forEditors });
});
