/** Says what to write in place of a global, or a member of one, that Node has and a submission can't have. */

const ADVICE: Advice = [
  [/^Temporal$|^toTemporalInstant$/, "use Date.now() for the time, and new Date().toISOString() to print it"],
  [/^Intl$/, "format with toFixed, padStart or toISOString"],
  [/^(WeakRef|FinalizationRegistry)$/, "keep an ordinary reference, or use a WeakMap"],
  [/^(SharedArrayBuffer|Atomics)$/, "you need no lock, because nothing interrupts your code until it awaits"],
  [/^(resize|resizable|maxByteLength)$/, "make a larger ArrayBuffer with transfer(newByteLength)"],
  [/^(eval|WebAssembly)$/, "write the code in a .ts file"],
  [/^(require|module|exports)$/, "use import and export"],
  [/^(global|self|window)$/, "use globalThis"],
  [/^Buffer$/, "encode with JSON.stringify or TextEncoder"],
  [/^(atob|btoa)$/, "use Uint8Array.fromBase64 and toBase64"],
  [/^(fetch|WebSocket|Request|Response|Headers|FormData|URL\w*)$/, "reach other servers with peer.call"],
  [/^(Message(Channel|Port|Event)|BroadcastChannel)$/, 'use an EventTarget, or EventEmitter from "node:events"'],
  [/^(Readable|Writable|Transform)Stream$/, 'use an async generator, or on from "node:events"'],
  [/^(Blob|File|localStorage|sessionStorage|__dirname|__filename)$/, "save state with the persister"],
  [/^navigator$/, "use constants for settings"],
  [/^process\.nextTick$/, "use queueMicrotask"],
  [/^(process\.(hrtime|uptime)|performance\.\w+|Performance(Observer|Mark|Measure))$/, "use performance.now()"],
  [/^process\.std(out|err)$/, "print with console.log"],
  [/^process\.(exit|abort)$/, "throw an Error"],
  [/^process\.(on|once)$/, "catch an error in the function that awaits it"],
  [/^process\.pid$/, "use me, or crypto.randomUUID() for an ID"],
  [/^process\./, "use constants for settings, and process.env for a debug switch"],
  [/^inspect\.\w+$/, "give the class a toString method, and print its result"],
  [/^assert\.partialDeepStrictEqual$/, "compare the fields with assert.deepStrictEqual"],
  [/^(Math\.)?sumPrecise$/, "write numbers.reduce((a, b) => a + b, 0)"],
];

/** Pairs of a pattern of names and what to do instead. The first match counts. */
export type Advice = readonly (readonly [names: RegExp, instead: string])[];

export function adviceFor(name: string, advice = ADVICE): string | undefined {
  return advice.find(([names]) => names.test(name))?.[1];
}

/** @param name such as `Temporal` or `process.exit` */
export function isLeftOut(name: string): boolean {
  return adviceFor(name) !== undefined;
}

export function describeUnavailable(name: string): string {
  const instead = adviceFor(name) ?? "docs/students/interface.md#globals lists what is";
  return `uses ${name}, which isn't available to submissions: ${instead}`;
}
