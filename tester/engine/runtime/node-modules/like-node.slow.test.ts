/** Runs the same program in a realm, in QuickJS and in Node itself, to compare the modules that the kit implements. */
import { execFileSync } from "node:child_process";
import * as fc from "fast-check";
import { endOfEvent } from "../../../base/platform/end-of-event";
import { draw } from "../../../dev/draw.fixture";
import { loadInQuickJS } from "../../../run/quickjs";
import { Randomness } from "../../sim/random";
import { ofKind, programOf, raftWith, throwsIn } from "../lone-server.fixture";
import type { EventIn, Mailbox } from "../mailbox";
import { LoadedProgram } from "../realm";

const IMPORTS = `import assert, { ok, AssertionError } from "node:assert"; import * as allAssert from "assert";
import strict, { equal } from "assert/strict"; import * as allStrict from "node:assert/strict";
import Emitter, { EventEmitter, on, once, setMaxListeners } from "node:events"; import * as allEvents from "events";
import timers, { setTimeout as delay, scheduler } from "node:timers/promises"; import * as allTimers from "timers/promises";
import random, { randomInt, randomUUID } from "node:crypto"; import * as allRandom from "crypto";`;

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

/**
 * Each case is the body of an async function that gets a new emitter `e`, a controller `stop` with its `signal`, and
 * `see`.
 */
const CASES = [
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

/** Boots a realm, fires its timers until none is left, and returns what it printed. */
async function printedIn(realm: Mailbox): Promise<string[]> {
  const printed: string[] = [];
  const dueUs = new Map<number, number>();
  const deliver = async (nowUs: number, event: EventIn) => {
    realm.deliver(nowUs, event);
    await endOfEvent();
    const effects = realm.collect();
    expect(throwsIn(effects)).toEqual([]);
    printed.push(...ofKind(effects, "log").map(([, text]) => text));
    for (const [timer, delayUs] of ofKind(effects, "arm")) dueUs.set(timer, nowUs + delayUs);
    for (const [timer] of ofKind(effects, "disarm")) dueUs.delete(timer);
  };
  await deliver(0, [
    "boot",
    JSON.stringify({ role: "raft", servers: 1, me: 0, dice: new Randomness(1).entropy(0, 1) }),
  ]);
  while (dueUs.size > 0) {
    const [[timer, atUs]] = [...dueUs].sort(([, a], [, b]) => a - b);
    expect(atUs).toBeLessThan(1_000_000); // A later timer should have been canceled.
    dueUs.delete(timer);
    await deliver(atUs, ["fire", timer]);
  }
  return printed;
}

test("the modules behave as Node's do, in every form of import", async () => {
  const labeled = (lines: string[]) => CASES.map((body, i) => `${body} → ${lines[i]}`);
  const node = execFileSync(process.execPath, ["--input-type=module"], { input: PROGRAM, encoding: "utf8" })
    .trim()
    .split("\n");
  expect(node).toHaveLength(CASES.length);
  const program = await programOf({ "raft.ts": raftWith("", PROGRAM) });
  expect(labeled(await printedIn(new LoadedProgram(program).realm()))).toEqual(labeled(node));
  expect(labeled(await printedIn((await loadInQuickJS(program)).realm()))).toEqual(labeled(node));
});
