import { engineLint } from "./engine-lint";

test.each([
  ["a.localeCompare(b)", "localeCompare depends on locale data"],
  ["term.toLocaleString()", "toLocaleString depends on locale data"],
  ["Math.log(Math.random())", "Math.log isn't exact"],
  ["1.5 ** tries", "** isn't exact"],
  ["peers.sort(() => Math.random() - 0.5)", "is inconsistent"],
  ["all.sort((a, b) => (a.term > b.term ? 1 : -1))", "is inconsistent"],
])("%s is flagged as engine-dependent", (code, words) => {
  expect(engineLint("raft.ts", `\n${code}`)).toEqual([
    { file: "raft.ts", line: 2, column: 1, text: expect.stringContaining(words) },
  ]);
});

test.each([
  "Math.floor(Math.sqrt(2 ** tries + Math.pow(2, tries)))",
  "console.log(all.sort(), all.sort((a, b) => a - b))",
  "all.sort((a, b) => (a < b ? -1 : a > b ? 1 : 0))",
])("%s is not flagged", (code) => expect(engineLint("raft.ts", code)).toEqual([]));
