import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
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

testIf(process.platform !== "win32", "it needs ulimit")(
  "a write that is cut short fails, and leaves the old file",
  () => {
    writeFileSync(join(folder, "grades.csv"), "old");
    const program = `require("./whole-file").writeWholeFile("grades.csv", "x".repeat(10_000))`;
    const stdin = { contents: program, resolveDir: __dirname };
    const input = buildSync({ stdin, bundle: true, platform: "node", write: false }).outputFiles[0].text;
    const { stderr } = spawnSync("sh", ["-c", 'ulimit -f 1; exec "$0"', process.execPath], { cwd: folder, input });
    expect(String(stderr)).toContain("code: 'EFBIG'");
    expect(contents()).toEqual({ "grades.csv": "old" });
  },
);
