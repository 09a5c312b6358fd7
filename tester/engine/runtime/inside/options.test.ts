import { serverWith, throwsIn } from "../lone-server.fixture";

const IMPORTS = `import { inspect, styleText } from "node:util"; import { on, EventEmitter } from "node:events";`;

test.each([
  ["new TextDecoder().decode(new Uint8Array(1), { stream: true })", "TextDecoder lacks the option stream"],
  ["structuredClone(1, { transfer: [] })", "structuredClone lacks the option transfer"],
  ["new ArrayBuffer(1, { maxByteLength: 2 })", "ArrayBuffer lacks the option maxByteLength"],
  ["console.dir({}, { depth: 1, showHidden: true })", "console.dir lacks the option showHidden"],
  ["inspect({}, { sorted: true })", "inspect lacks the option sorted"],
  ["styleText('red', 'a', { validateStream: false })", "styleText lacks the option validateStream"],
  ["on(new EventEmitter(), 'a', { highWaterMark: 1 })", "events.on lacks the option highWaterMark"],
])("%s throws, and names the option", async (code, text) => {
  const server = await serverWith(`run() { ${code}; }`, {}, IMPORTS);
  expect(throwsIn(await server.request("Raft.run"))).toMatchObject([{ text: expect.stringContaining(text) }]);
});
