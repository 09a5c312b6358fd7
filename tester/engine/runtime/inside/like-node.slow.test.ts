/** Evaluates the same expressions in a realm and in Node itself, to compare the globals that the kit implements. */
import { execFileSync } from "node:child_process";
import * as fc from "fast-check";
import { ofKind, serverWith } from "../lone-server.fixture";
import { draw } from "../../../dev/draw.fixture";

/** Describes an expression's value with its types, holes and shared references, or names the error that it throws. */
const OUTCOME = `function shape(value, seen) {
  if (Object(value) !== value) return Object.is(value, -0) ? "-0" : typeof value + " " + String(value);
  if (seen.includes(value)) return seen.indexOf(value);
  seen.push(value);
  const inner = value instanceof ArrayBuffer ? [...new Uint8Array(value)] : value instanceof Date ? +value
    : value[Symbol.iterator] ? [...value] : value.toString === Object.prototype.toString ? "" : String(value);
  const members = [inner, ...Object.entries(value)].flat();
  return [Object.getPrototypeOf(value)?.constructor.name, ...members.map((each) => shape(each, seen))];
}
function outcome(expression) {
  try { return shape(expression(), []); } catch (error) { return "throws " + error.name; }
}`;

/** Returns what each expression prints, followed by its outcome. */
async function inBoth(expressions: string[]): Promise<Record<"realm" | "node", string[][]>> {
  const code = expressions.map((each) => `console.log("%s ¶", JSON.stringify(outcome(() => (${each}))));`).join("\n");
  const server = await serverWith(`requestVote() { ${code} }`, {}, OUTCOME);
  const lines = ofKind(await server.request("Raft.requestVote"), "log").map(([, text]) => `${text}\n`);
  const input = `"use strict"; console = new console.Console(process.stdout); ${OUTCOME} ${code}`;
  const env = { ...process.env, TZ: "UTC", LC_ALL: "en_US.UTF-8", FORCE_COLOR: "0" };
  const printed = execFileSync(process.execPath, ["--no-warnings", "-"], { input, env, encoding: "utf8" });
  const paired = (text: string): string[][] =>
    text.split("¶\n", expressions.length).map((each, i) => [expressions[i]!, each]);
  return { realm: paired(lines.join("")), node: paired(printed) };
}

const CYCLE = "((a) => (a.self = a))({})";
const KINDS = { withBigInt: true, withBoxedValues: true, withDate: true, withMap: true, withSet: true };
const anyValue = fc.anything({
  ...KINDS,
  withSparseArray: true,
  withTypedArray: true,
  maxDepth: 2,
  key: fc.constantFrom("a", "b", "0"),
});

const VALUES = [
  CYCLE,

  "undefined",
  "null",
  "-0",
  "1.5",
  "7n",
  "'12px'",
  "Symbol('s')",
  "Object.assign(() => 1, { toString: () => '2020-03-08 02:30' })",
  "[1, , 3]",
  "/a/gi",
  "new Date(5)",
  "Object.create(null)",
  "new RangeError('r')",
  "new WeakMap()",
  "Promise.resolve()",
  "new ArrayBuffer(2)",
  "new Uint8Array([104, 105, 255]).subarray(1)",
  "[1].values()",
  "{ get a() { return 1; } }",
  "new (class { x = 1; get [Symbol.toStringTag]() { return 'Entry'; } })()",
  "new (class extends Map {})([[1, 2]])",
];

/** A realm has no `Temporal`. */
const DATE_METHODS = Object.getOwnPropertyNames(Date.prototype).filter((name) => !/constructor|Temporal/.test(name));

const ABORT_STEP = fc.constantFrom(
  ...["f", "g"].flatMap((name) => [`s.addEventListener("abort", ${name})`, `s.removeEventListener("abort", ${name})`]),
  's.addEventListener("other", f)',
  "s.onabort = f",
  "c.abort()",
  "c.abort(null)",
  'AbortSignal.any([s]).onabort = () => seen.push("any")',
  "seen.push(AbortSignal.any([s, AbortSignal.abort(7)]).reason === 7)",
  "try { s.throwIfAborted(); } catch (error) { seen.push(error?.name); }",
);

const SAME: Record<string, string[]> = {
  AbortController: draw(fc.array(ABORT_STEP, { minLength: 4 }), { numRuns: 200, seed: 1 }).map(
    (steps) => `(() => {
      const c = new AbortController(), s = c.signal, seen = [];
      function f(event) { seen.push(event.type, event.target === this, s.aborted); }
      function g() { seen.push("g"); s.removeEventListener("abort", f); }
      ${steps.join("; ")};
      return [seen, s.aborted];
    })()`,
  ),
  structuredClone: [...VALUES, ...draw(anyValue, { numRuns: 200, seed: 1 }).map(fc.stringify)].map(
    (value) => `structuredClone(${value})`,
  ),
  Date: [
    ...["0", "NaN", "1582979696789", "-1e14", "2020, 13, 32, 25"].flatMap((args) =>
      DATE_METHODS.map((name) => `new Date(${args}).${name}(${name.startsWith("set") ? 40 : ""})`),
    ),
    ...VALUES.map((value) => `new Date(${value})`),
    "[Date.name, Date.length, typeof Date(), Number.isInteger(Date.now()), performance.now() >= 0]",
  ],
  "text and locale": [
    ...VALUES.map((value) => `new TextEncoder().encode(${value})`),
    ...VALUES.map((value) => `new TextDecoder().decode(${value})`),
    "[(1234.5).toLocaleString(), [1e6, 7n].toLocaleString(), 'a'.localeCompare('B'), 'I'.toLocaleLowerCase()]",
  ],
  crypto: [
    ...["Uint8Array(0)", "BigInt64Array(2)", "Uint8Array(65536)", "Uint8Array(65537)"].map(
      (array) => `((array) => crypto.getRandomValues(array) === array)(new ${array})`,
    ),
    "crypto.randomUUID().replace(/(?<!^.{14})[0-9a-f]/g, 'x')",
  ],
  timers: [
    ...["setTimeout", "setInterval", "setImmediate", "queueMicrotask"].map((set) => `${set}("code")`),
    ...VALUES.flatMap((value) => [`clearTimeout(${value})`, `clearInterval(${value})`]),
    "[clearImmediate(undefined), queueMicrotask(() => {}), Boolean(setTimeout(() => {})), Boolean(setImmediate(() => {}))]",
  ],
  console: [
    ...["", "%s", "%d", "%i", "%f", "%j", "%o", "%O", "%c", "%%", "%x", "%s %s"].flatMap((pattern) =>
      ["undefined", "1.5", "'12px'", "true", "Symbol('s')"].map((value) => `console.log("${pattern}", ${value})`),
    ),
    `console.log("%j", ${CYCLE})`,
    "console.error({ a: [1, 'b'], c: null }, -0, 7n, new Date(5))",
    "[console.group('a'), console.warn('b\\nc'), console.groupEnd(), console.assert(false, 'd'), console.assert(1)]",
    "[console.count(), console.count(), console.countReset(), console.count()]",
  ],
};

test.each(Object.entries(SAME))("%s: a realm agrees with Node", async (_, expressions) => {
  const { realm, node } = await inBoth(expressions);
  expect(node).toHaveLength(expressions.length);
  expect(realm).toEqual(node);
});

test("the differences that interface.md lists are real", async () => {
  const { realm, node } = await inBoth([
    "typeof setTimeout(() => {})",
    "typeof performance.mark",
    "typeof crypto.subtle",
    "crypto.getRandomValues(new Float32Array(1))",
    "new TextDecoder('utf-16le').encoding",
    "structuredClone(new Proxy({}, {}))",
    "console.table([1])",
  ]);
  expect(realm.map(([, outcome], i) => outcome === node[i]![1])).toEqual(Array(7).fill(false));
});
