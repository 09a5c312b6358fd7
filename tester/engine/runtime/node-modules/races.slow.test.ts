/**
 * Runs generated programs that race signals, `timers/promises`, `events` and `EventTarget`, in both engines and in Node
 * itself. Each program records what happens between which two microtasks, so all three must settle in the same order.
 */
import { execFileSync } from "node:child_process";
import * as fc from "fast-check";
import { draw } from "../../../dev/draw.fixture";
import { loadInQuickJS } from "../../../run/quickjs";
import { printedIn, programOf, raftWith } from "../lone-server.fixture";
import { LoadedProgram } from "../realm";

/**
 * In a step, `signal`, `stop`, `source` and `listener` are each one of a program's few. `watch` records how a promise
 * settles, and `newest` is such a promise. A listener, and a promise that settles, each take a step of their own.
 */
const STEPS = [
  "stop.abort()",
  "stop.abort()",
  "signals.push(AbortSignal.any([signal, signals.at(-1)]))",
  "signal.onabort = listener",
  "signal.addEventListener('abort', listener)",
  "signal.addEventListener('abort', (event) => event.stopImmediatePropagation())",
  "signal.removeEventListener('abort', listener)",
  "held.push(events.addAbortListener(signal, listener))",
  "held.pop()?.[Symbol.dispose]()",
  "watch(util.aborted(signal, held))",
  "watch(timers.setTimeout(NEVER_MS, 0, { signal }))",
  "watch(timers.scheduler.wait(NEVER_MS, { signal }))",
  "iterators.push(timers.setInterval(NEVER_MS, 0, { signal }))",
  "watch(soon(counted))",
  "watch(soon(counted, { signal }))",
  "watch(events.once(source, 'a'))",
  "watch(events.once(source, 'a', { signal }))",
  "watch(events.once(signal, 'abort'))",
  "watch(events.once(emitter, 'error', { signal }))",
  "iterators.push(events.on(source, 'a', { signal }))",
  "iterators.push(events.on(source, 'a', { close: ['b'] }))",
  "watch(iterators.at(-1)?.next())",
  "watch(iterators.at(-1)?.next())",
  "watch(iterators.at(-1)?.return())",
  "watch((async () => { for await (const _ of iterators.pop() ?? []) break })())",
  "watch(Array.fromAsync(events.on(source, 'a', { signal, close: ['b'] }), () => 0))",
  "watch(Array.fromAsync([newest(), 1]))",
  "emitter.on('a', listener)",
  "emitter.prependOnceListener('a', listener)",
  "emitter.off('a', listener)",
  "emitter.emit('a', 1)",
  "emitter.emit('b')",
  "emitter.emit('error', new RangeError())",
  "see(emitter.listenerCount('a'), emitter.listenerCount('error'))",
  "target.addEventListener('a', listener)",
  "target.addEventListener('a', listener, { once: true })",
  "target.addEventListener('a', listener, { signal })",
  "target.addEventListener('a', (event) => event.stopImmediatePropagation(), { once: true })",
  "target.removeEventListener('a', listener)",
  "target.dispatchEvent(new Event('a'))",
  "target.dispatchEvent(new Event('a'))",
  "target.dispatchEvent(new Event('b'))",
  "watch(Promise.race([newest(), watched[0]]))",
  "watch(Promise.any([newest(), watched[0]]))",
  "watch(Promise.race([Promise.resolve().finally(() => stop.abort()), timers.setTimeout(NEVER_MS, 0, { signal })]))",
  "watch(util.promisify((done) => emitter.once('a', () => done(null, 1)))())",
  // Real time decides whether a timeout or an immediate comes first, so a program lets only one kind run.
  "if (usesTimeouts) signals.push(AbortSignal.timeout(1))",
  "if (usesTimeouts) iterators.push(timers.setInterval(1, 0, { signal }))",
];

/** `pick` chooses among the program's signals, sources and listeners. */
const anyStep = fc.record({ step: fc.noBias(fc.nat(STEPS.length - 1)), pick: fc.noBias(fc.nat(11)) });
const anyProgram = fc.record({
  usesTimeouts: fc.boolean(),
  reactions: fc.array(anyStep, { minLength: 4, maxLength: 4 }),
  script: fc.array(fc.oneof({ weight: 4, arbitrary: anyStep }, fc.constantFrom("microtask", "task")), {
    minLength: 8,
    maxLength: 40,
    size: "max",
  }),
});

const PROGRAMS = draw(anyProgram, { numRuns: 2_000, seed: 1 });
/** A submission's file may have 256 KiB, which is room for this many programs. */
const BATCH = 250;

const PLAYER = `import events from "node:events"; import timers from "node:timers/promises"; import util from "node:util";
const NEVER_MS = 60000;
async function play({ usesTimeouts, reactions, script }) {
  const seen = [], see = (...args) => void seen.push(args.join(" "));
  const stops = [new AbortController(), new AbortController()], signals = stops.map((each) => each.signal);
  const emitter = new events(), target = new EventTarget(), held = [], iterators = [], watched = [];
  events.setMaxListeners(0, emitter, target);
  const soon = (...args) => (usesTimeouts ? timers.setTimeout(1, ...args) : timers.setImmediate(...args));
  let reactionsLeft = 20, microtasks = 0, microtasksLeft = 0;
  const react = (n) => { if (reactionsLeft-- > 0) take(reactions[n]) };
  const listeners = [0, 1, 2].map((n) => () => { see("listener", n, "at", microtasks); react(n) });
  const tick = () => { microtasks++; if (--microtasksLeft > 0) queueMicrotask(tick) };
  const countMicrotasks = () => { if (microtasksLeft === 0) queueMicrotask(tick); microtasksLeft = 12 };
  // A promise reads "then" from its value, so the count starts in the callback of the timer.
  const counted = { get then() { countMicrotasks() } };
  const newest = () => watched.at(-1);
  function watch(promise) {
    const n = watched.push(promise);
    const note = (outcome) => { see("promise", n, outcome, "at", microtasks); react(3) };
    promise?.then((value) => note(value?.done ?? typeof value), (error) => note(error.name));
  }
  function take({ step, pick }) {
    const stop = stops[pick % 2], signal = signals[pick % signals.length], listener = listeners[pick % 3];
    const source = pick < 6 ? emitter : target;
    countMicrotasks();
    try {
      switch (step) { ${STEPS.map((code, i) => `case ${i}: ${code}; break;`).join("\n")} }
    } catch (error) { see("throws", error.name) }
  }
  for (const each of script) {
    if (each === "microtask") await 0;
    else if (each === "task") await soon();
    else take(each);
  }
  await soon();
  reactionsLeft = 0;
  countMicrotasks();
  for (const stop of stops) stop.abort();
  await soon();
  return seen.join(", ");
}`;

/** Returns a module that prints one history for each program. */
function sourceOf(programs: typeof PROGRAMS): string {
  return `${PLAYER}
    (async () => { for (const each of JSON.parse('${JSON.stringify(programs)}')) console.log(await play(each)) })();`;
}

/** Returns the programs whose history differs from Node's, shortest first. */
function findDifferences(histories: string[], inNode: string[]) {
  const codeOf = (each: string | { step: number; pick: number }) =>
    typeof each === "string" ? `await a ${each}` : `${STEPS[each.step]} // pick ${each.pick}`;
  return PROGRAMS.map(({ script, reactions }, i) => ({
    script: script.map(codeOf),
    reactions: reactions.map(codeOf),
    seen: histories[i],
    inNode: inNode[i],
  }))
    .filter((each) => each.seen !== each.inNode)
    .toSorted((a, b) => a.inNode.length - b.inNode.length);
}

let inNode: string[];

beforeAll(() => {
  const options = { input: sourceOf(PROGRAMS), encoding: "utf8", maxBuffer: Infinity } as const;
  inNode = execFileSync(process.execPath, ["--input-type=module"], options).split("\n").slice(0, -1);
});

test("the programs have many different histories, with aborted waits among them", () => {
  expect(inNode).toHaveLength(PROGRAMS.length);
  expect(new Set(inNode).size).toBeGreaterThan(1_500);
  expect(inNode.filter((history) => history.includes("AbortError")).length).toBeGreaterThan(1_000);
});

test.each(["V8", "QuickJS"])("in %s, 2,000 programs settle in Node's order", async (engine) => {
  const histories: string[] = [];
  for (let from = 0; from < PROGRAMS.length; from += BATCH) {
    const program = await programOf({ "raft.ts": raftWith("", sourceOf(PROGRAMS.slice(from, from + BATCH))) });
    const loaded = engine === "V8" ? new LoadedProgram(program) : await loadInQuickJS(program);
    histories.push(...(await printedIn(loaded.realm())));
  }
  const differences = findDifferences(histories, inNode);
  expect({ count: differences.length, shortest: differences[0] }).toEqual({ count: 0, shortest: undefined });
});
