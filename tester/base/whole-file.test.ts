import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { testIf } from "../dev/skip.fixture";
import { writeWholeFile } from "./whole-file";

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "whole-file-"))));
afterEach(() => rmSync(folder, { recursive: true }));

function contents(): Record<string, string> {
  return Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), "utf8")]));
}

test("a file's neighbors stay as they are", () => {
  writeWholeFile(join(folder, "raft.ts.new"), "hers too");
  writeWholeFile(join(folder, "raft.ts"), "hers");
  expect(contents()).toEqual({ "raft.ts": "hers", "raft.ts.new": "hers too" });
});

/** Runs a program in which no file may exceed one block, and returns its errors. */
function runWithSizeLimit(program: string): string {
  const stdin = { contents: `const { writeWholeFile } = require("./whole-file"); ${program}`, resolveDir: __dirname };
  const input = buildSync({ stdin, bundle: true, platform: "node", write: false }).outputFiles[0].text;
  return String(spawnSync("sh", ["-c", 'ulimit -f 1; exec "$0"', process.execPath], { cwd: folder, input }).stderr);
}

const withUlimit = testIf(process.platform !== "win32", "it needs ulimit");

withUlimit("a write that is cut short fails, and leaves the old file", () => {
  writeFileSync(join(folder, "grades.csv"), "old");
  expect(runWithSizeLimit(`writeWholeFile("grades.csv", "x".repeat(10_000))`)).toContain("code: 'EFBIG'");
  expect(contents()).toEqual({ "grades.csv": "old" });
});

withUlimit("Ctrl-C during a write ends the program", () => {
  const program = `const fs = require("node:fs"), write = fs.writeFileSync;
    fs.writeFileSync = (...args) => { process.kill(process.pid, "SIGINT"); write(...args); };
    writeWholeFile("small", ""); setTimeout(() => console.error("still running"), 50);`;
  expect(runWithSizeLimit(program)).toBe("");
});

withUlimit("a file keeps its permissions", () => {
  writeWholeFile(join(folder, "salt"), "old", 0o600);
  writeWholeFile(join(folder, "salt"), "new");
  expect(statSync(join(folder, "salt")).mode & 0o777).toBe(0o600);
});

withUlimit("a later write over the limit is still an error, and no kill", () => {
  const program = `writeWholeFile("small", ""); require("node:fs").writeFileSync("large", "x".repeat(10_000))`;
  expect(runWithSizeLimit(program)).toContain("code: 'EFBIG'");
});
