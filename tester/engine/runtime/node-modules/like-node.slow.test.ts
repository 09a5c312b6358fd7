/** Runs the same program in a realm, in QuickJS and in Node itself, to compare the modules that the kit implements. */
import { execFileSync } from "node:child_process";
import * as fc from "fast-check";
import { draw } from "../../../dev/draw.fixture";
import { loadInQuickJS } from "../../../run/quickjs";
import { printedIn, programOf, raftWith } from "../lone-server.fixture";
import { LoadedProgram } from "../realm";

const IMPORTS = `import assert, { ok, AssertionError } from "node:assert"; import * as allAssert from "assert";
import strict, { equal } from "assert/strict"; import * as allStrict from "node:assert/strict";
import Emitter, { EventEmitter, on, once, setMaxListeners } from "node:events"; import * as allEvents from "events";
import timers, { setTimeout as delay, scheduler } from "node:timers/promises"; import * as allTimers from "timers/promises";
import random, { randomInt, randomUUID } from "node:crypto"; import * as allRandom from "crypto";
import util, { promisify } from "node:util"; import callbacks from "node:timers"; import hooks from "node:perf_hooks";
import { env } from "node:process";`;

const VALUES = `[undefined, null, 0, -0, 1, "1", "", NaN, true, 1n, [], [1], ["1"], [1, 2], [2, 1], [, 1], [undefined, 1], {},
  { 0: 1 }, { a: undefined }, { b: undefined }, { a: 1, b: [2] }, { b: [2], a: 1 }, { a: 1, b: ["2"] }, Object.create(null),
  new Entry(), { [Symbol.iterator]: 1 }, new Date(1), new Date(2), /a/, /a/g, new Error("a"), new Error("b"), new TypeError("a"),
  new Set([1, 2]), new Set([2, 1]), new Set(["1", 2]), new Set([{}, {}]), new Set([{}, { a: 1 }]), new Map([[1, [2]]]),
  new Map([[1, [3]]]), new Map([[{}, 1]]), new Map(), new Uint8Array([1]), new Int8Array([1]), new Uint8Array([1]).buffer,
  new ArrayBuffer(1), Object(1), Object(2), ((a) => (a.self = a))({})]`;

const EMITTER_STEP = fc.constantFrom(
  ...["on", "once", "off", "prependListener", "prependOnceListener"].map((method) => `e.${method}("a", see)`),
  'see(e.emit("a", 1, 2))',
  'e.emit("a", 3)',
  'try { e.emit("error", new RangeError()) } catch (error) { see(error.name) }',
  'see(e.listenerCount("a"), e.listenerCount("error"))',
  'once(e, "a", { signal }).then(see, (error) => see(error.name))',
  "stop.abort()",
  "await timers.setImmediate()",
);

/** All delays are equal, so real time can't change Node's order. */
const HANDLE_STEP = fc.constantFrom(
  "all.push((t = setTimeout(tick, 1, all.length)))",
  "all.push((t = setInterval(tick, 1, all.length)))",
  "all.push((t = setTimeout(function () { see('again'); if (left-- > 0) this.refresh() }, 1)))",
  "all.push((t = setInterval(function () { see('own'); if (left-- > 0) this.refresh(); else clearInterval(this) }, 1)))",
  "t = all[0]",
  "see(t.refresh() === t)",
  "see(t.unref() === t, t.hasRef())",
  "see(t.ref().hasRef())",
  "clearTimeout(t)",
  "clearTimeout(Object.assign(t, { term: 1 }))",
  "t[Symbol.dispose]()",
  "{ using held = t; await delay(1) }",
  "{ using stack = new DisposableStack(); stack.use(t) }",
  "await delay(1)",
  "await delay(1)",
);

const LISTENER_STEP = fc.oneof(
  fc
    .tuple(
      fc.constantFrom("f", "g", "object"),
      fc.constantFrom(
        "undefined",
        "true",
        "{ once: true }",
        "{ signal }",
        "stop",
        "{ once: true, signal }",
        "{ capture: true }",
      ),
    )
    .map(([listener, options]) => `t.addEventListener("a", ${listener}, ${options})`),
  fc.constantFrom(
    't.removeEventListener("a", f)',
    't.removeEventListener("a", g, { capture: true })',
    "stop.abort()",
    'see(t.dispatchEvent(new Event("a")))',
    'see(t.dispatchEvent(new CustomEvent("a", { detail: 1, cancelable: true })))',
    'see(t.dispatchEvent(new CustomEvent("a", { detail: 2 })))',
  ),
);

const DISPOSAL_STEP = fc.constantFrom(
  "using N = sync('N')",
  "using N = null",
  "await using N = null",
  "await using N = sync('N')",
  "await using N = later('N')",
  "using N = { [Symbol.dispose]() { throw new RangeError('N') } }",
  "using N = new DisposableStack(); N.defer(() => see('N')); N.use(sync('in N'))",
  "await using N = new AsyncDisposableStack(); N.adopt('N', see); N.use(later('in N'))",
  "for (using N of [sync(1), sync(2)]) see('loop')",
  "stop.abort()",
  "await 0",
  "if (!signal.aborted) throw new TypeError()",
);

function drawSteps(step: fc.Arbitrary<string>): string[] {
  const lists = draw(fc.array(step, { minLength: 5 }), { numRuns: 60, seed: 1 });
  return lists.map((steps) => steps.map((each, i) => each.replaceAll(/\bN\b/g, `r${i}`)).join("; "));
}

const HANDLES_LISTENERS_AND_DISPOSAL = [
  ...drawSteps(HANDLE_STEP).map(
    (steps) => `function tick(n) { see(n, all.indexOf(this)) } let left = 2, t = setTimeout(tick, 1); const all = [t];
      ${steps}; await delay(1); await delay(1); all.forEach((each) => clearTimeout(each))`,
  ),
  "const t = setTimeout(see, 1); t.refresh(); clearTimeout(+t); see(typeof +t); await delay(1)",
  "{ using soon = setImmediate(see); see(soon.hasRef()) } await timers.setImmediate()",
  ...drawSteps(LISTENER_STEP).map(
    (steps) => `const t = new EventTarget(), object = { handleEvent() { see(this === object) } };
      function f(event) { see("f", event.type, event.detail, event.target === this); event.preventDefault() }
      function g(event) { see("g"); if (event.detail === 2) event.stopImmediatePropagation() }
      ${steps}; t.dispatchEvent(new Event("a"))`,
  ),
  ...["stop.abort()", ""].flatMap((before) =>
    ["stop.abort(); await 0", ""].map(
      (within) =>
        `${before}; { using held = Emitter.addAbortListener(signal, (x) => see(x.type)); ${within} } stop.abort(); await 0`,
    ),
  ),
  "new EventTarget().dispatchEvent({ type: 'a' })",
  `class Bus extends EventTarget { _listeners = [] } class Change extends Event { _state = "b"; _type = 1; _target = 2 }
    const t = new Bus(); t.addEventListener("a", (x) => see(x._state, x._target)); t.dispatchEvent(new Change("a"))`,
  "class Log extends EventTarget { entries = [1] } see(JSON.stringify(new Log()), JSON.stringify(signal))",
  "const all = AbortSignal.any([AbortSignal.any([signal])]); signal.onabort = () => see(all.aborted); stop.abort()",
  "stop.abort(); see(signal instanceof EventTarget, signal.reason instanceof DOMException); throw signal.reason",
  "const late = AbortSignal.timeout(1); await delay(1); see(late.reason.message); late.throwIfAborted()",
  ...["300.5", "-1", "'1'"].map((delay) => `AbortSignal.timeout(${delay})`),
  ...["", "'a'", "'a', 'DataCloneError'", "'a', { name: 'Own', cause: 1 }"].map(
    (args) => `const x = new DOMException(${args}); see(x.message, x instanceof Error, Error.isError(x)); throw x`,
  ),
  ...drawSteps(DISPOSAL_STEP).map(
    (steps) => `const sync = (name) => ({ [Symbol.dispose]: () => see(name) });
      const later = (name) => ({ async [Symbol.asyncDispose]() { await 0; see(name) } });
      try { ${steps} } catch (x) { see(x.name, x.error?.name, x.suppressed?.name) }`,
  ),
];

const UTILITIES = [
  "see(util.format('%s: %d', 'a', 1, { b: [2] }), util.inspect('a'), util.styleText(['red', 'bold'], 'b'))",
  ...["", ", { depth: 0 }", ", { depth: null, breakLength: Infinity, compact: true }"].map(
    (options) => `see(util.inspect({ a: { b: { c: { d: 1 } } } }${options}))`,
  ),
  "see(util.isDeepStrictEqual([1], [1]), util.isDeepStrictEqual([1], ['1']), util.debuglog('raft').enabled)",
  "see(await promisify(setTimeout)(1, 'a'), await promisify((n, done) => done(null, n + 1))(1))",
  "setTimeout(() => stop.abort()); await util.aborted(signal, e); see(signal.aborted, await util.aborted(signal, e))",
  "await promisify((done) => done(new RangeError()))()",
  "see(callbacks.setTimeout === setTimeout, callbacks.promises.setTimeout === delay, hooks.performance === performance)",
  "see(env === process.env, env.NO_SUCH_NAME, globalThis.AbortController === AbortController)",
  "const all = on(e, 'a', { close: ['b'] }); e.emit('a', 1); e.emit('b'); see(await Array.fromAsync(all), e.eventNames())",
  "'xaby'.replace(/(a)(b)/, ''); /z/.test(''); see(RegExp.$1, RegExp.$3, RegExp.lastParen, RegExp.leftContext, RegExp['$&'])",
];

/**
 * Each case is the body of an async function that gets a new emitter `e`, a controller `stop` with its `signal`, and
 * `see`.
 */
const CASES = [
  ...HANDLES_LISTENERS_AND_DISPOSAL,
  ...UTILITIES,
  "see(ok === assert.ok, allAssert.default === assert, allAssert.strict === strict, equal === allStrict.strictEqual)",
  "see(Emitter === EventEmitter, allEvents.once === once, allTimers.setTimeout === delay, allRandom.default === random)",
  ...["Equal", "StrictEqual", "DeepEqual", "DeepStrictEqual"].map(
    (name) => `for (const a of values()) see(values().map((b) => +passes(() => assert.not${name}(a, b))).join(""))`,
  ),
  ...["assert", "strict"].flatMap((module) =>
    [
      "(0)",
      "(1)",
      ".ok('', new RangeError())",
      ".fail()",
      ".ifError(null)",
      ".ifError(0)",
      ...["equal", "notEqual", "strictEqual"].flatMap((name) => [`.${name}(1, "1")`, `.${name}(1, 2)`]),
      ...["deepEqual", "notDeepEqual", "deepStrictEqual"].flatMap((name) => [
        `.${name}([1], ["1"])`,
        `.${name}([1], [1])`,
      ]),
      ...["match", "doesNotMatch"].flatMap((name) =>
        ["'a', /a/", "'b', /a/", "1, /1/", "'a', 'a'"].map((args) => `.${name}(${args})`),
      ),
    ].map((call) => module + call),
  ),
  "try { ok(0, 'why') } catch (x) { see(x.message, x.actual, x.expected, x.generatedMessage, x instanceof AssertionError) }",
  ...["", "'why'", "Error", "RangeError", "TypeError", "/a$/", "/z/", "() => true", "() => 1"].flatMap((expected) =>
    ["{}", "{ throw new RangeError('a') }"].flatMap((body) => [
      ...["throws", "doesNotThrow"].map((name) => `assert.${name}(() => ${body}, ${expected})`),
      ...["rejects", "doesNotReject"].map((name) => `await assert.${name}(async () => ${body}, ${expected})`),
    ]),
  ),
  ...["{ message: /a/ }", "{ name: 'x' }", "new Error('a')", "new Error('b')"].map(
    (expected) => `await assert.rejects(Promise.reject(new Error("a")), ${expected})`,
  ),
  ...draw(fc.array(EMITTER_STEP, { minLength: 5 }), { numRuns: 40, seed: 1 }).map(
    (steps) => `${steps.join("; ")}; await timers.setImmediate()`,
  ),
  "const all = on(e, 'a'); e.emit('a', 1); e.emit('a', 2); for await (const x of all) { see(x); break } see(e.eventNames())",
  "const all = on(e, 'a'); e.emit('a', 1); e.emit('error', new RangeError()); for await (const x of all) see(x)",
  "setTimeout(() => (e.emit('a', 1), stop.abort(7))); for await (const x of on(e, 'a', { signal })) see(x)",
  "const all = on(e, 'a', { signal, once: true, ref: true }); e.emit('a', 1); see((await all.next()).value)",
  "const all = on(e, 'a'), next = all.next(); all.return(); see((await next).done)",
  "setTimeout(() => stop.abort()); see((await once(signal, 'abort'))[0].type)",
  "setMaxListeners(3, e, signal); see(e.getMaxListeners(), new (class extends Emitter {})().getMaxListeners())",
  "see(await delay(1, 'a'), await timers.setImmediate('b'), await scheduler.wait(1), await scheduler.yield())",
  "see(await Promise.race([delay(60000, 'slow', { signal }), delay(1, 'fast')])); stop.abort()",
  ...[
    "delay(60000, 1, { signal })",
    "timers.setImmediate(1, { signal })",
    "timers.setInterval(60000, 1, { signal }).next()",
  ].flatMap((call) => [`stop.abort(7); await ${call}`, `const waiting = ${call}; stop.abort(7); await waiting`]),
  "let n = 0; for await (const x of timers.setInterval(1, 'a')) { see(x); if (++n === 3) break }",
  "for await (const x of timers.setInterval(1, 'a', { signal })) { see(x); stop.abort(7) }",
  "see(randomUUID().replace(/(?<!^.{14})[0-9a-f]/g, 'x'), random.getRandomValues(new Uint8Array(2)).length)",
  "see([...new Set(Array.from({ length: 200 }, () => randomInt(-1, 2)))].sort(), random.webcrypto.randomUUID().length)",
  ...["1", "0", "5, 6", "5, 5", "1.5", "0.5, 2", "2 ** 48", ""].map((args) => `see(randomInt(${args}))`),
];

const PROGRAM = `${IMPORTS}
class Entry {}
const values = () => ${VALUES};
function passes(check) { try { check(); return true } catch { return false } }
(async () => {
  for (const run of [${CASES.map((body) => `async (e, stop, signal, see) => { ${body} }`).join(",\n")}]) {
    const stop = new AbortController(), seen = [], see = (...args) => void seen.push(args);
    await run(new Emitter(), stop, stop.signal, see).catch((x) => see(x.name, x.code, x.operator, x.cause));
    console.log(JSON.stringify(seen));
  }
})();`;

test("the modules and globals behave as Node's do, in every form of import", async () => {
  const labeled = (lines: string[]) => CASES.map((body, i) => `${body} → ${lines[i]}`);
  const node = execFileSync(process.execPath, ["--input-type=module"], { input: PROGRAM, encoding: "utf8" })
    .trim()
    .split("\n");
  expect(node).toHaveLength(CASES.length);
  const program = await programOf({ "raft.ts": raftWith("", PROGRAM) });
  expect(labeled(await printedIn(new LoadedProgram(program).realm()))).toEqual(labeled(node));
  expect(labeled(await printedIn((await loadInQuickJS(program)).realm()))).toEqual(labeled(node));
});
