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

test("supported ES2024 features type-check, even under @ts-expect-error", () => {
  const code = `// @ts-expect-error
    const { resolve } = Promise.withResolvers<number>();
    export const all = [resolve, Object.groupBy([1], String), Map.groupBy([1], String), "a".isWellFormed()];`;
  expect(errorsIn(code)).toEqual([]);
});

test.each([
  [
    "new Set().union(new Set());",
    /^uses union, which is newer than ES2023, .*: write new Set\(\[\.\.\.a, \.\.\.b\]\)$/,
  ],
  ["void Array.fromAsync([]);", /^uses fromAsync, .*: write a loop with for await$/],
  ["new Map().values().filter(Boolean);", /^uses filter on an iterator, .*: write \[\.\.\.iterator\] /],
  ["new ArrayBuffer(1).transfer();", /^uses transfer, .*: see docs\/students\/interface\.md#the-language$/],
  ["setTimeout(() => 0).unref();", /^calls unref, but a timer is a number here: remove the call$/],
  ['/// <reference types="node" />', /^loads a package's types, .*: remove the line$/],
  ["void process.env;", /^uses process, which isn't available to submissions/],
  ["export let bytes: Buffer;", /^uses Buffer, which isn't available to submissions/],
  ["void /a/v;", /^error TS1501: This isn't supported: a submission must be plain ES2023 /],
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
