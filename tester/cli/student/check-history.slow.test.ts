import { builtPath } from "../../base/outputs";
import { spawnSync } from "node:child_process";
import { closeSync, openSync, readFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { BUDGET } from "../../laws/linearizability/budget";
import { kitRoot } from "../../base/kit-root";
import { historySchema } from "../../history/views/json";
import { raftlab } from "../command.fixture";
import { file, judgedWithin, scratch } from "./check-history.fixture";
import { sampled } from "../../dev/sample.fixture";

const SAMPLES = "tester/history/read/samples";
sampled(test, 3).each([
  ["c01-ok", 0],
  ["c01-bad", 1],
  ["c10-ok", 0],
  ["c10-bad", 1],
])("%s: exits with %i, and the text, JSON and HTML outputs agree", async (name, code) => {
  const html = join(scratch, `${name}.html`);
  const json = join(scratch, `${name}.json`);
  const printed = await raftlab(["check-history", `${SAMPLES}/${name}.txt`, "--html", html, "--json", json]);
  expect(printed).toMatchObject({ code, stderr: "" });
  const headline = code === 0 ? "\nLinearizable: the operations have an order" : "\nNot linearizable: no order";
  expect(printed.stdout).toContain(headline);
  expect(printed.stdout).toContain(`\nPicture:  ${html}\n`);
  const results = historySchema.parse(JSON.parse(readFileSync(json, "utf8")));
  expect(results).toMatchObject({ exitCode: code, verdict: code === 0 ? "linearizable" : "not", problems: [] });
  expect((results.violation?.smallest.length ?? 0) > 0).toBe(code === 1);

  const page = readFileSync(html, "utf8");
  expect(page).toContain(headline.slice(1));
  // The page is self-contained: it has no URL, and no element that loads one.
  expect(page).not.toMatch(/https?:|\bsrc\s*=|<link|@import|url\(/);
  expect(page).toContain("default-src 'none'");
});

test("a violation is reported with its name, a few operations, and where the longest valid order ends", async () => {
  const { stdout } = await raftlab(["check-history", `${SAMPLES}/c10-bad.txt`]);
  expect(stdout).toContain(`explains what the clients saw.
  Stale read: client 9 appended "x 9 6 y" to "3" (line 92 to line 119), and `);
  expect(stdout).toContain(`
The smallest set found that has no valid order:
  client  lines    operation → result
  9       24–27    append("3", "x 9 1 y")
  9       92–119   append("3", "x 9 6 y")
  8       152–153  get("3") → "x 9 1 y"

The longest valid order has `);
  expect(stdout).toContain("Picture:  npx raftlab check-history ");
});

test("standard input", () => {
  const input = readFileSync(join(kitRoot(), SAMPLES, "c01-bad.txt"), "utf8");
  const command = [join(kitRoot(), builtPath("cli.js")), "check-history", "-"];
  const { status, stdout } = spawnSync(process.execPath, command, { input, encoding: "utf8" });
  expect(status).toBe(1);
  expect(stdout).toMatch(/^standard input: a key-value history, 38 operations by 1 client on 8 keys\.\n/);
});

test("a register", async () => {
  const lines = ["0\t:invoke\t:write\t1", "0\t:ok\t:write\t1", "1\t:invoke\t:read\tnil", "1\t:ok\t:read\t2"];
  const { stdout, code } = await raftlab(["check-history", file(lines)]);
  expect(code).toBe(1);
  expect(stdout).toContain("Not linearizable: no order of the operations on the register explains");
});

test("an exhausted budget gives the verdict unknown, with advice", async () => {
  const { stdout, code } = await raftlab(["check-history", `${SAMPLES}/c10-ok.txt`, "--budget", "1"]);
  expect(code).toBe(2);
  expect(stdout).toMatch(/\nUnknown: no verdict after 1 step of the search, on key "\d"\.\n {2}Use a larger --budget /);
});

test("a malformed history gives the verdict unknown", async () => {
  const name = file([`{:process 3, :type :ok, :f :get, :key "k", :value ""}`]);
  const json = join(scratch, "nonsense.json");
  const html = join(scratch, "nonsense.html");
  expect(await raftlab(["check-history", name, "--json", json, "--html", html])).toEqual({
    code: 2,
    stdout: "",
    stderr:
      `raftlab: ${name}: line 1 reports ok for client 3, which has no open operation.\n` +
      "Unknown: the history is malformed, so it was not checked.\n",
  });
  expect(() => readFileSync(html)).toThrow("ENOENT");
  expect(historySchema.parse(JSON.parse(readFileSync(json, "utf8")))).toMatchObject({
    verdict: "unknown",
    exitCode: 2,
  });
});

test("an empty history or a missing file neither passes nor fails", async () => {
  const empty = file([""]);
  expect(await raftlab(["check-history", empty])).toMatchObject({
    code: 2,
    stdout: "",
    stderr: expect.stringContaining(`${empty} contains no client operations.\nUnknown: the history is empty, so`),
  });
  const trace = file([`{"n":0,"atUs":0,"kind":"run","servers":3}`]);
  expect((await raftlab(["check-history", trace])).stderr).toContain(`${trace} contains no client operations.\n`);
  const { code, stderr } = await raftlab(["check-history", "nowhere"]);
  expect(code).toBe(2);
  expect(stderr).toMatch(/^raftlab: nowhere can't be read: there is no such file\./);
  expect(stderr).toContain("\nUnknown: the file can't be read, so it was not checked.\n");
});

test("only the first ten malformed lines are reported", async () => {
  const lines = Array.from({ length: 15 }, (_, i) => `{:process ${i}, :type :ok, :f :get, :key "k", :value ""}`);
  const { stderr } = await raftlab(["check-history", file(lines)]);
  expect(stderr.split("\n")).toHaveLength(13);
  expect(stderr).toContain(": 5 more lines can't be parsed.\n");
});

sampled(test, 3).each([
  [["--model", "queue"], 'raftlab: There is no model "queue". The models are auto, key-value, register.\n'],
  [["--budget", "0"], 'raftlab: "0" is not a budget. Use a number of steps, such as 50000000.\n'],
])("%j is rejected with a one-line error", async (args, stderr) => {
  expect(await raftlab(["check-history", "x", ...args])).toEqual({ stdout: "", stderr, code: 1 });
});

test("the help shows the actual default budget", async () => {
  const { stdout } = await raftlab(["check-history", "--help"]);
  expect(stdout.replace(/\s+/g, " ")).toContain(`for one key (default: ${BUDGET.steps})`);
});

test.each([
  ["a key 1 and a key that is a text", ["put", '1, :value "x"', "nil"], ["get", '"1", :value nil', "nil"], 0],
  ["a key 1 twice", ["put", '1, :value "x"', "nil"], ["get", "1, :value nil", "nil"], 1],
  ["a double and a long", ["write", "nil, :value 1.0", "1.0"], ["read", "nil, :value nil", "1"], 1],
  ["a text and a keyword", ["write", 'nil, :value ":a"', '":a"'], ["read", "nil, :value nil", ":a"], 1],
] as const)("%s are treated as different values", async (_, first, second, code) => {
  const lines = [first, second].flatMap(([f, asked, answer]) => [
    `{:process 0, :type :invoke, :f :${f}, :key ${asked}}`,
    `{:process 0, :type :ok, :f :${f}, :key ${asked.replace(/:value .*/, `:value ${answer}`)}}`,
  ]);
  const printed = await raftlab(["check-history", file(lines)]);
  expect(printed).toMatchObject({ code, stderr: "" });
  if (code === 1) expect(printed.stdout).toContain(`→ ${second[2]}\n`);
});

test("extremely long lines are rejected with an error message, using bounded memory", () => {
  const name = join(scratch, "long.edn");
  const descriptor = openSync(name, "w");
  const piece = "a".repeat(1024 * 1024);
  for (let line = 0; line < 2; line++) {
    writeSync(descriptor, '{:process 0, :type :invoke, :f :write, :value "');
    for (let i = 0; i < 60; i++) writeSync(descriptor, piece);
    writeSync(descriptor, '"}\n');
  }
  closeSync(descriptor);
  const { status, stdout, stderr } = judgedWithin(64, name);
  expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
  expect(stderr).toBe(
    `raftlab: ${name}: line 1 exceeds the limit of 16,777,216 characters: write one event per line.\n` +
      "Unknown: the history is malformed, so it was not checked.\n",
  );
});

test("deeply nested values are rejected with an error message", async () => {
  const deep = "[".repeat(5_000) + "]".repeat(5_000);
  const { code, stdout, stderr } = await raftlab(["check-history", file([`{:process 0, :value ${deep}}`])]);
  expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
  expect(stderr).toContain("line 1 nests values deeper than the limit of 256 levels.\n");
});
