/** Tests the Makefile of a handout with all lab parts, and the help that it prints. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { WIDTH } from "../../report/terminal/wrap";
import { generateMakefile } from "./contents";
import { testIf } from "../../dev/skip.fixture";

const withMake = testIf(spawnSync("make", ["--version"]).status === 0, "no make");

function make(...words: string[]): string {
  const cwd = mkdtempSync(join(tmpdir(), "make-help-"));
  try {
    writeFileSync(join(cwd, "Makefile"), generateMakefile(kitRoot()));
    symlinkSync(join(kitRoot(), "labs"), join(cwd, "labs"), "junction");
    return execFileSync("make", ["-o", "packages", ...words], {
      cwd,
      env: { PATH: process.env.PATH },
      encoding: "utf8",
    });
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

withMake("make lists what a student needs on one screen, with watch first", () => {
  const rows = make().split("\n");
  expect(rows.length).toBeLessThan(24);
  expect(rows[1]).toMatch(/^ {2}make watch /);
  expect(rows.slice(-3).join("\n")).toMatch(/make help-more[^]*make submit-2a/);
});

withMake("the two listings name each described target once, within a terminal's width", () => {
  const rows = make("help", "help-more").split("\n");
  const targets = generateMakefile(kitRoot()).match(/^[\w-]+(?=:.*## )/gm)!;
  const count = (name: string): number => rows.filter((row) => row.startsWith(`  make ${name} `)).length;
  expect(targets.filter((name) => count(name) !== 1)).toEqual([]);
  expect(rows.filter((row) => row.length > WIDTH)).toEqual([]);
});

withMake("the tester learns that make has started it", () => {
  expect(make("watch", "RAFTLAB=echo $$RAFTLAB_MAKE")).toBe("1 test --watch --part-by-part\n");
});
