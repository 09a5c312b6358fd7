import { effectsInChild } from "../child-realm.fixture";
import { throwsIn, serverWith, worthOf } from "../lone-server.fixture";

/** The globals listed in docs/students/interface.md#globals. */
const PRESENT = [
  "setTimeout",
  "setInterval",
  "setImmediate",
  "clearTimeout",
  "clearInterval",
  "clearImmediate",
  "queueMicrotask",
  "Date",
  "performance",
  "crypto",
  "console",
  "structuredClone",
  "TextEncoder",
  "TextDecoder",
  "AbortController",
  "AbortSignal",
  "EventTarget",
  "DOMException",
  "process.env",
  "Map",
  "Set",
  "Promise",
  "Proxy",
  "BigInt",
  "Uint8Array",
  "JSON",
  "Math",
  "Reflect",
  "Symbol",
];

const ABSENT = [
  "globalThis.process",
  "process.exit",
  "globalThis.require",
  "module",
  "exports",
  "global",
  "Buffer",
  "fetch",
  "WebAssembly",
  "SharedArrayBuffer",
  "Atomics",
  "WeakRef",
  "FinalizationRegistry",
  "Intl",
  "eval",
  "URL",
  "self",
  "window",
  "__dirname",
  "import.meta.url",
  "Temporal",
];

test.each(PRESENT)("%s is available", async (name) => {
  expect(await worthOf(`typeof ${name}`)).not.toBe("undefined");
});

test.each(ABSENT)("%s is not available", async (name) => {
  expect(await worthOf(`typeof ${name}`)).toBe("undefined");
});

test("the global object has only the language's built-ins and the listed globals", async () => {
  const bare = [
    "Object",
    "Function",
    "Array",
    "Number",
    "parseFloat",
    "parseInt",
    "Infinity",
    "NaN",
    "undefined",
    "Boolean",
    "String",
    "Symbol",
    "Date",
    "Promise",
    "RegExp",
    "Error",
    "AggregateError",
    "EvalError",
    "RangeError",
    "ReferenceError",
    "SyntaxError",
    "TypeError",
    "URIError",
    "globalThis",
    "JSON",
    "Math",
    "ArrayBuffer",
    "Uint8Array",
    "Int8Array",
    "Uint16Array",
    "Int16Array",
    "Uint32Array",
    "Int32Array",
    "Float32Array",
    "Float64Array",
    "Uint8ClampedArray",
    "BigUint64Array",
    "BigInt64Array",
    "DataView",
    "Map",
    "BigInt",
    "Set",
    "WeakMap",
    "WeakSet",
    "Proxy",
    "Reflect",
    "decodeURI",
    "decodeURIComponent",
    "encodeURI",
    "encodeURIComponent",
    "escape",
    "unescape",
    "isFinite",
    "isNaN",
    "Iterator",
    "Float16Array",
    "SuppressedError",
    "DisposableStack",
    "AsyncDisposableStack",
  ];
  const names = (await worthOf("Reflect.ownKeys(globalThis).map(String)")) as string[];
  expect(names.filter((name) => !bare.includes(name) && !PRESENT.includes(name))).toEqual([]);
});

test.each(["new Function('return 1')()", "Reflect.construct((async () => {}).constructor, ['1'])", "setTimeout('1')"])(
  "code can't be generated from strings: %s",
  async (code) => {
    const server = await serverWith(`requestVote() { return ${code}; }`);
    expect(throwsIn(await server.request("Raft.requestVote"))[0]?.text).toMatch(/^(EvalError|TypeError): /);
  },
);

test("no host object is reachable from the globals", async () => {
  // A host function's constructor would be the host's Function, which can compile code from strings.
  const code = `(() => {
    const seen = new Set(), foreign = [];
    const look = (value, path) => {
      if ((typeof value !== "object" && typeof value !== "function") || value === null || seen.has(value)) return;
      seen.add(value);
      const chain = [];
      for (let at = value; at !== null; at = Object.getPrototypeOf(at)) chain.push(at);
      if (chain.at(-1) !== Object.prototype && chain.length > 1) foreign.push(path);
      for (const key of Reflect.ownKeys(value)) {
        const { value: inner, get, set } = Object.getOwnPropertyDescriptor(value, key);
        for (const each of [inner, get, set]) look(each, path + "." + String(key));
      }
      look(Object.getPrototypeOf(value), path + ".__proto__");
    };
    look(globalThis, "globalThis"); look(this, "this"); look(this.peers[0].call("Raft.requestVote", 1), "call");
    try { null.x } catch (error) { look(error, "error"); }
    try { this.persister.save(1) } catch (error) { look(error, "misuse"); }
    return [seen.size > 500, foreign];
  })()`;
  const [, [, ...effects]] = (await effectsInChild(`requestVote() { return ${code}; }`, [
    ["request", 1, "Raft.requestVote", "null"],
  ])) as [unknown, string[][]];
  expect(effects.find(([kind]) => kind === "answer")).toEqual(["answer", 1, "[true,[]]"]);
});

test.each(["ArrayBuffer", "(new Uint8Array(1).buffer.constructor)", "(class extends ArrayBuffer {})"])(
  "a buffer of %s can't grow",
  async (constructor) => {
    await expect(worthOf(`new ${constructor}(1, { maxByteLength: 8 })`)).rejects.toThrow("lacks the option");
    expect(await worthOf(`new ${constructor}(3).slice(1) instanceof ArrayBuffer`)).toBe(true);
  },
);

test("a power comes from V8's own code, and not from the C library, whose result here ends in 4", async () => {
  const [, effects] = await effectsInChild("requestVote(base) { return [1.1 ** 4, Math.pow(base, 4)]; }", [
    ["request", 1, "Raft.requestVote", "1.1"],
  ]);
  expect(effects).toContainEqual(["answer", 1, "[1.4641000000000006,1.4641000000000006]"]);
});
