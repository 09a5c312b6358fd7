import { printedIn, programOf, raftWith } from "./lone-server.fixture";
import type { RunWarning } from "./mailbox";
import { LoadedProgram } from "./realm";

async function warningsOf(code: string): Promise<RunWarning[]> {
  const top = `import { EventEmitter, setMaxListeners } from "node:events"; const e = new EventEmitter(), t = new EventTarget();
    for (let i = 0; i < 12; i++) { ${code}; }`;
  const realm = new LoadedProgram(await programOf({ "raft.ts": raftWith("", top) })).realm();
  const warnings: RunWarning[] = [];
  realm.onWarning = (warning) => warnings.push(warning);
  await printedIn(realm);
  return warnings;
}

test.each([
  ["e.on('a', () => {})", "listeners pile up"],
  ["t.addEventListener('a', () => {})", "listeners pile up"],
  ["raftlab.sleep(NaN)", "is NaN"],
  ["setTimeout(Object, -1)", "is negative"],
  ["setTimeout(Object, Infinity)", "is above"],
])("%s gets one warning, at its line", async (code, text) => {
  expect(await warningsOf(code)).toEqual([{ file: "raft.ts", line: 3, text: expect.stringContaining(text) }]);
});

test.each([
  "setTimeout(Object); setTimeout(Object, 0)",
  "setMaxListeners(20, e, t); e.on('a', () => {}); t.addEventListener('a', () => {})",
  "(e.stop ??= new AbortController()).signal.addEventListener('abort', () => {})",
])("as in Node, %s gets none", async (code) => {
  expect(await warningsOf(code)).toEqual([]);
});
