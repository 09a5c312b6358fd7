import { readdirSync } from "node:fs";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { uncapturedIn } from "./captured.fixture";
import { kitRoot } from "../../base/kit-root";
import { withFolder } from "./lone-server.fixture";

const INSIDE = "tester/engine/runtime/inside";

/** Bundles the kit's script as the build does, and returns the code that each source file contributes. */
function bundledSources(): Map<string, string> {
  const { outputFiles } = buildSync({
    absWorkingDir: kitRoot(),
    entryPoints: [`${INSIDE}/main.ts`],
    bundle: true,
    write: false,
    format: "iife",
    platform: "browser",
    target: "es2022",
  });
  const [, ...parts] = outputFiles[0]!.text.split(/^ *\/\/ (\S+\.[jt]s)$/m);
  return new Map(parts.flatMap((name, i) => (i % 2 === 0 ? [[name, parts[i + 1]!] as const] : [])));
}

/** Returns the kit's source files that contribute code to the script, and not just constants. */
function ownSources(): string[] {
  const withCode = [...bundledSources()].filter(([, text]) => /=>|\bfunction\b|\bclass\b/.test(text));
  return withCode.map(([name]) => name).filter((name) => !name.includes("node_modules/"));
}

test("finds the source files that run inside the realm", () => {
  const all = readdirSync(join(kitRoot(), INSIDE), { recursive: true, encoding: "utf8" }).filter((name) =>
    name.endsWith(".ts"),
  );
  const inside = all.filter((name) => !name.endsWith(".test.ts")).map((name) => `${INSIDE}/${name}`);
  expect(ownSources().sort()).toEqual(
    [
      ...inside,
      "tester/engine/runtime/near-name.ts",
      "tester/engine/runtime/wire.ts",
      "tester/engine/sim/chacha.ts",
      "tester/engine/sim/unlucky-draw.ts",
    ].sort(),
  );
  const libraries = [...bundledSources().keys()].filter((name) => name.includes("node_modules/"));
  expect(new Set(libraries.map((name) => name.split("/")[1]))).toEqual(new Set(["object-inspect"]));
});

test("code inside the realm uses only captured built-ins once the submission has run", () => {
  const files = ownSources().map((name) => join(kitRoot(), name));
  expect(uncapturedIn(files, kitRoot())).toEqual([]);
});

/** The variables that the fixtures use, declared as parameters of a late function. */
const PARAMETERS = `
  list: unknown[], text: string, map: Map<string, number>, error: Error, bytes: Uint8Array, any: any,
  record: Record<string, string>, object: object, boot: Boot, promise: Promise<number>, key: "push",
  foreign: unknown, count: number`;

const TOP = `
  import type { Kit } from "./kit";
  interface Boot { servers: number; state?: string }
  declare const uncurry: <F>(method: unknown) => F;
  declare const defineProperty: (holder: object, key: string, descriptor: object) => void;
  declare const ProxyBuiltin: ProxyConstructor;
  declare const tag: (parts: unknown) => string;
  declare function installAll(): void;
  export type { Kit };
`;

const lateFixture = (code: string): string => `${TOP}\nexport function late(${PARAMETERS}) {\n${code}\n}`;

/**
 * Returns the findings for each fixture. All fixtures share one TypeScript program, because creating one takes seconds.
 */
async function foundIn(fixtures: readonly string[]): Promise<string[][]> {
  const names = fixtures.map((_, i) => `fixture${i}.ts`);
  const files = Object.fromEntries(names.map((name, i) => [name, fixtures[i]!]));
  return withFolder({ ...files, "kit.ts": "export type Kit = 1;" }, (dir) => {
    const found = uncapturedIn(
      names.map((name) => join(dir, name)),
      dir,
    );
    return names.map((name) => found.filter(({ file }) => file === name).map(({ text }) => text));
  });
}

/** Snippets of late code, each with its single expected finding. */
const LATE_FAULTS: readonly [code: string, found: string | RegExp][] = [
  ["return Object;", "the global Object"],
  ["return globalThis;", "the global globalThis"],
  ["return { Map };", "the global Map"],
  ["return console;", "the global console"],
  ["return text.slice(1);", "the built-in member slice"],
  ["return text?.slice(1);", "the built-in member slice"],
  ["return (list as unknown[] | undefined)?.push?.(1);", "the built-in member push"],
  [`return list["push"](1);`, "the built-in member push"],
  ["return list[key];", "some built-in member"],
  ["return text[key as never];", /built-in member|anything/],
  ["const { push } = list; return push;", "the built-in member push"],
  ["const { push: add } = list; return add;", "the built-in member push"],
  ["const { message = 1 } = error; return message;", "the built-in member message"],
  ["let slice; ({ slice } = text); return slice;", "the built-in member slice"],
  ["let cut; ({ slice: cut } = text); return cut;", "the built-in member slice"],
  ["return map.size;", "the built-in member size"],
  ["return bytes.length;", "the built-in member length"],
  ["return error.stack;", "the built-in member stack"],
  ["return late.call(null);", "the built-in member call"],
  ["return late.name;", "the built-in member name"],
  ["return (object as { valueOf(): unknown }).valueOf();", "the built-in member valueOf"],
  ["return (object as { constructor: unknown }).constructor;", "the built-in member constructor"],
  ["return any.what;", "the member what of anything"],
  ["return any[count];", "some built-in member"],
  ["for (const each of list) any = each;", "for … of iterates"],
  ["for (const each in record) any = each;", "for … in lists what is inherited"],
  ["return [...list];", "a spread iterates"],
  ["return installLater(...(list as never[])); function installLater() {}", /a spread iterates|runs late/],
  ["return new (any as new (...all: unknown[]) => object)(...list);", "a spread iterates"],
  ["const [first] = list; return first;", "an array pattern iterates"],
  ["let first; [first] = list; return first;", "an array pattern iterates"],
  ["let first; ({ list: [first] } = { list }); return first;", "an array pattern iterates"],
  ["return ([first]: unknown[]) => first;", "an array pattern iterates"],
  ["return /a/;", "a pattern is made of RegExp's prototype: make it at the top"],
  ["return foreign instanceof late;", "instanceof asks Symbol.hasInstance: use inherits or a private field"],
  [`return "cause" in object;`, "in asks the prototypes: use hasOwn"],
  ["return async () => 1;", "an async function looks up then"],
  ["return function* () {};", "a generator's prototype can be patched"],
  ["return tag`a`;", "a tagged template hands its tag an array"],
  ["return arguments;", "arguments lacks what isn't given: use a rest parameter"],
  ["return `${object as never as Date}`;", "an object is asked for a text or a number"],
  [`return "" + any;`, "an object is asked for a text or a number"],
  ["return +(object as never as Date);", "an object is asked for a text or a number"],
  ["return (object as Boot) < (object as Boot);", "an object is asked for a text or a number"],
  ["list[count] = 1;", "an assignment to an element: use put"],
  ["list[count] ??= 1;", "an assignment to an element: use put"],
  ["(list as number[])[0]++;", "an assignment to an element: use put"],
  [`record["a"] = "b";`, "an assignment to an element: use put"],
  ["return boot.state;", "state may be missing: use own"],
  ["const { state } = boot; return state;", "state may be missing: use own"],
  [`boot["state"] = "";`, /state may be missing|assignment/],
  ["defineProperty(object, text, { value: 1 });", "an object that is read inherits: __proto__: null"],
  ["defineProperty(object, text, object);", "an object that is read inherits: __proto__: null"],
  ["return new ProxyBuiltin(object, {});", "an object that is read inherits: __proto__: null"],
  ["return class extends Array {};", "the global Array"],
  ["return (value = text.trim()) => value;", "the built-in member trim"],
  ["return { get first() { return list.at(0); } };", "the built-in member at"],
  ["return class { static { list.pop(); } };", "the built-in member pop"],
  ["installAll();", "installAll runs late"],
  [`return require("csv-parse");`, "the global require"],
];

/** Whole modules, each with its expected finding. */
const MODULE_FAULTS: readonly [code: string, found: string][] = [
  [`export class Box { items = [1].concat(2); }`, "the built-in member concat"],
  [`export class Box { get first() { return [1].at(0); } }`, "the built-in member at"],
  [`export const late = { async run() {} };`, "an async function looks up then"],
  [`export class Box extends Map { twice() { return super.get(1); } }`, "the built-in member get"],
  [`export async function follower(value: unknown) { await value; }`, "an async function looks up then"],
  [`import { parse } from "csv-parse"; export const late = parse;`, "a library can't keep the rule"],
  [`export function installThis() { return () => Object; }`, "the global Object"],
  [`${TOP} export const split = uncurry(String.prototype.split);`, "split looks others up, captured or not"],
  [`${TOP} export const cut = uncurry(ArrayBuffer.prototype.slice);`, "slice looks others up, captured or not"],
  [`export const { assign } = Object;`, "assign looks others up, captured or not"],
];

/** Snippets that are allowed in late code. */
const GOOD: readonly string[] = [
  "for (let i = 0; i < list.length; i++) any = list[i];",
  "return text.length + count + text[count];",
  "bytes[count] = bytes[count + 1] & 0xff;",
  "const { servers } = boot; return servers;",
  "const { name, message } = foreign as { name?: unknown; message?: unknown }; return [name, message];",
  "return (foreign as { toJSON?: unknown }).toJSON;",
  `return record["a"] ?? record[text];`,
  "return undefined ?? NaN;",
  "return { ...object, list };",
  "return (...all: unknown[]) => all.length;",
  "return `${text} ${count} ${true}`;",
  "const made = { a: 1, set: 2 }; made.a = 2; made.set++; return made;",
  "defineProperty(object, text, { __proto__: null, value: 1 });",
  "defineProperty(object, text, { __proto__: null, value: 1 } as PropertyDescriptor);",
  "return new ProxyBuiltin(object, { __proto__: null } as ProxyHandler<object>);",
  `return typeof foreign === "string" && foreign.length;`,
  "return late.length;",
  `return require("object-inspect") as unknown;`,
  "return foreign as Map<string, Error[]>;",
];

const GOOD_MODULES: readonly string[] = [
  `${TOP} export const slice = uncurry<(text: string) => string>(String.prototype.slice);
   const PATTERN = /a/; const known = new Set([..."abc"]); for (const each of known) console.log(each, PATTERN);`,
  `export function installNow() { for (const name of ["a"]) Object.defineProperty(globalThis, name, { value: 1 }); } installNow();`,
  `export class Sealed { readonly #text = ""; static is(value: object): boolean { return #text in value; } }`,
  `export async function follow(value: unknown): Promise<void> { await value; }`,
  `const hidden = { __proto__: null, value: 1 };
   const { defineProperty } = Object; export const late = (x: object) => { defineProperty(x, "a", hidden as PropertyDescriptor); };`,
  `export class Box { static names = ["a"].concat("b"); static { Object.freeze(Box); } }`,
  `export interface Named extends Error { of: Map<string, RegExp>; } export type Names = Set<Named>;`,
];

test("the check finds each way to reach a patched built-in, with no false positives", async () => {
  const faults = [...LATE_FAULTS.map(([code, text]) => [lateFixture(code), text] as const), ...MODULE_FAULTS];
  const found = await foundIn([...faults.map(([code]) => code), ...GOOD.map(lateFixture), ...GOOD_MODULES]);
  const names = [...LATE_FAULTS, ...MODULE_FAULTS].map(([code]) => code);
  const expected = faults.map(([, text]) =>
    typeof text === "string" ? text : (expect.stringMatching(text) as string),
  );
  expect(names.map((name, i) => [name, found[i]![0]])).toEqual(names.map((name, i) => [name, expected[i]]));
  const good = [...GOOD, ...GOOD_MODULES];
  expect(good.map((name, i) => [name, ...found[names.length + i]!])).toEqual(good.map((name) => [name]));
});
