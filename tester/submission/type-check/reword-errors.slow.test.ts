import * as ts from "typescript";
import { MemoryTree } from "../memory-tree";
import { Sources } from "../sources";
import { kitRoot } from "../../base/kit-root";
import { DEMANDING } from "../../engine/runtime/lone-server.fixture";
import { findTypeErrors } from "./type-errors";
import { rewordForStudents } from "./reword-errors";

function errorsIn(text: string): string[] {
  const sources = new Sources(new MemoryTree({ "raft.ts": text, "shape.ts": "export type Shape = 1;" }));
  return findTypeErrors(sources, "raft", DEMANDING.replica, kitRoot()).diagnostics.map((problem) => problem.text);
}

test("the language of Node 26 type-checks, even under @ts-expect-error", () => {
  const code = `/// <reference lib="esnext" />
    import { promisify, styleText } from "node:util"; import { env } from "node:process";
    // @ts-expect-error
    new Set().union(new Set());
    export async function all(signal: AbortSignal): Promise<unknown[]> {
      using timer = setInterval(() => timer.refresh(), 1).unref();
      await using stack = new AsyncDisposableStack();
      await promisify(setTimeout)(1);
      const sum: number = await promisify((a: number, done: (error: Error | null, n: number) => void) => done(null, a))(1);
      new EventTarget().addEventListener("a", (event) => (event as CustomEvent<number>).detail, { signal });
      signal.addEventListener("abort", (event) => event.target.reason, { once: true, signal });
      return [/a/v, new Map().values().filter(Boolean), Iterator.concat([1]), styleText("bgRed", env.A ?? ""), sum];
    }`;
  expect(errorsIn(code)).toEqual([]);
});

test("a timer's handle is a number to the types", () => {
  const code = `let a: number = setTimeout(() => 0), b: NodeJS.Timeout = 0, c = setInterval(() => 0);
    c = -1; clearTimeout(a + b);`;
  expect(errorsIn(code)).toEqual([]);
});

test.each([
  ["void Temporal.Now.instant();", /^uses Temporal, .*: use Date\.now\(\)/],
  ['/// <reference lib="esnext" />\nexport let at: Temporal.Instant;', /^uses Temporal, .*: use Date\.now\(\)/],
  ['import { setTimeout } from "timers/promises"; void setTimeout(() => 0, 1);', /hides the global setTimeout/],
  ["setTimeout(() => 0).close();", /^calls close on a timer: use clearTimeout$/],
  ['import { inspect } from "node:util"; inspect.custom;', /^uses inspect\.custom, .*: give the class a toString/],
  ["new WeakRef({});", /^uses WeakRef, .*: keep an ordinary reference/],
  ["new ArrayBuffer(1).resize(2);", /^uses resize, .*: make a larger ArrayBuffer/],
  ["Math.sumPrecise([]);", /^uses Math\.sumPrecise, .*: write numbers\.reduce/],
  ["performance.mark('a');", /^uses performance\.mark, .*: use performance\.now\(\)$/],
  ['import { nextTick } from "node:process";', /^uses process\.nextTick, .*: use queueMicrotask$/],
  ['import { types } from "node:util";', /^uses util\.types, .*: use instanceof$/],
  ['/// <reference types="node" />', /^loads a package's types, .*: remove the line$/],
  ["process.nextTick(Object);", /^uses process\.nextTick, .*: use queueMicrotask$/],
  ["export let bytes: Buffer;", /^uses Buffer, which isn't available to submissions/],
  ['export { Shape } from "./shape";', /^error TS1205: Re-exporting a type requires using 'export type'\.$/],
])("the error for %s suggests a fix", (code, sentence) =>
  expect(errorsIn(code)).toEqual([expect.stringMatching(sentence)]),
);

test("no TypeScript error about code suggests changing a setting or installing a package", () => {
  const { Diagnostics } = ts as unknown as { Diagnostics: Record<string, ts.DiagnosticMessage> };
  // The other error codes concern configuration files, and 1295 and 2209 require a package.json.
  const isAboutCode = (code: number): boolean => (code < 5_000 || code > 7_000) && ![1295, 2209].includes(code);
  const errors = Object.values(Diagnostics).filter(
    ({ code, category }) => category === ts.DiagnosticCategory.Error && isAboutCode(code),
  );
  expect(errors.length).toBeGreaterThan(1_000);
  const said = errors.map(({ code, message }) => rewordForStudents(code, message.replace(/\{\d\}/g, "x")));
  const advice = /--[a-z]|compiler option|'(lib|target|module\w*)' (option|is|to)|tsconfig|npm i|turning on|is enabled/;
  expect(said.filter((text) => advice.test(text))).toEqual([]);
});

describe("a type error about a promise", () => {
  const errorsAround = (code: string): string[] =>
    errorsIn(`export interface Reply { term: number }
      declare function call(): Promise<Reply | undefined>;
      declare function count(): Promise<number>;
      declare function take(reply: Reply): void;
      ${code}`);

  test.each([
    "const reply = call(); void reply.term;",
    "const { term } = call();",
    "take(call());",
    "const reply: Reply | undefined = call();",
    "let n = 0; n = count();",
    "void (count() > 1);",
  ])("asks for an await in %s", (code) =>
    expect(errorsAround(code)).toEqual([expect.stringContaining("put await before the call")]),
  );

  test.each([
    "call().thne();",
    "take(count());",
    "void (await call())?.index;",
    "async function f(): Promise<Reply> { return call(); }",
  ])("stays as it is in %s, where an await wouldn't help", (code) =>
    expect(errorsAround(code)).toEqual([expect.stringMatching(/^error TS/)]),
  );
});
