import { BUILT } from "../../base/outputs";
import { spawnSync } from "node:child_process";
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, posix } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { INSTALLED } from "../../build/handout/selection";
import { LAUNCHER } from "../../build/launcher";
import type { LockFile } from "../../build/lock-part";
import { kitLock } from "../../build/runtime-lock";
import { toyRaft } from "../../run/toy.fixture";
import { raftlab, runNode } from "../command.fixture";
import { expectOwnTests } from "../own/own-tests.fixture";
import { install } from "./handout.fixture";

const scratch = mkdtempSync(join(tmpdir(), "handout-"));
afterAll(() => rmSync(scratch, { recursive: true }));

const out = join(scratch, "out");
let stdout: string;
let paths: string[];
beforeAll(async () => {
  const printed = await raftlab(["handout", out, "--no-packed"]);
  if (printed.code !== 0) throw new Error(printed.stderr);
  ({ stdout } = printed);
  const all = readdirSync(out, { recursive: true, encoding: "utf8" });
  paths = all
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => !path.startsWith(".git/") && statSync(join(out, path)).isFile());
});

function readHandoutFile(path: string): string {
  return readFileSync(join(out, path), "utf8");
}

/** Checks that `npx jest` finds the student's own tests and then the labs', and doesn't warn. */
async function expectPlainJest(cwd: string): Promise<void> {
  const { stdout, stderr } = await runNode(["node_modules/jest/bin/jest.js", "--listTests"], { cwd });
  expect(stdout).toMatch(/scenarios\.test\.ts[^]*2a\.test\.ts[^]*2b\.test\.ts/);
  expect(stderr).toBe("");
}

test("the command prints the file count and one combined hash", () => {
  expect(stdout).toMatch(
    /: \d+ files, \d+ KiB\. .* make watch\nLab parts: 1a, .*\n.* hash of all their files:\n {2}[0-9a-f]{64}\n$/,
  );
  expect(stdout).toContain(`: ${paths.length - 1} files,`);
  expect(existsSync(join(out, "starter/raft.ts"))).toBe(true);
});

test("the handout excludes private files, the kit's own tests and instructor material", () => {
  expect(
    paths.filter((path) => /solutions-private|\.slow\.|bad-submissions|\/bench\/|docs\/instructors/.test(path)),
  ).toEqual([]);
  expect(paths.filter((path) => path.startsWith("docs/") && !path.startsWith("docs/students/"))).toEqual([]);
  const tests = paths.filter((path) => path.endsWith(".test.ts"));
  expect(tests.filter((path) => !path.startsWith("labs/"))).toEqual(["my-tests/scenarios.test.ts"]);
  // submit-check, doctor and rehearse need these files.
  expect(paths.filter((path) => /^tester\/grade\/(?!candidate\/)/.test(path)).sort()).toEqual([
    "tester/grade/execute/control.ts",
    "tester/grade/plan.ts",
  ]);
  expect(paths.filter((path) => path.startsWith("tester/cli/instructor/"))).toEqual([]);
});

test("scripts refer only to included files, and no kit-only script or make target remains", () => {
  const { scripts } = JSON.parse(readHandoutFile("package.json")) as { scripts: Record<string, string> };
  for (const script of Object.values(scripts)) {
    for (const [source] of script.matchAll(/(tester|labs|solutions-private)\/[\w./-]+\.\w+/g))
      expect(paths).toContain(source);
    for (const [, called] of script.matchAll(/npm run (?:--silent )?([\w:-]+)/g))
      expect(Object.keys(scripts)).toContain(called);
  }
  expect(Object.keys(scripts)).not.toContain("mutants");
  expect(readHandoutFile("Makefile")).not.toMatch(/solutions-private|kit\.mk|mutants|trust/);
});

test("pages refer only to pages, commands and files that exist", () => {
  const { scripts } = JSON.parse(readHandoutFile("package.json")) as { scripts: object };
  const pages = paths.filter((path) => path.endsWith(".md"));
  // make checks all targets in one call, and continues after a missing one.
  const unmade = (names: readonly string[]): string =>
    spawnSync("make", ["--dry-run", "--keep-going", ...names], { cwd: out, encoding: "utf8" }).stderr;
  const targets = new Set<string>();
  expect(pages.length).toBeGreaterThan(8);
  for (const page of pages) {
    const text = readHandoutFile(page);
    const links = [...text.matchAll(/\]\((?!https?:)([^)#\s]+)/g)].map(([, link]) => posix.join(dirname(page), link));
    const named = [...text.matchAll(/\b(?:docs|labs|starter)\/[\w./-]*\w/g)].map(([path]) => path);
    const made = [...text.matchAll(/(?:^|`)make ([a-z][a-z0-9-]*)/gm)].map(([, name]) => name);
    const run = [...text.matchAll(/npm run (?:--silent )?([a-z][a-z0-9-]*)/g)].map(([, name]) => name);
    expect([page, ...[...links, ...named].filter((path) => !existsSync(join(out, path)))]).toEqual([page]);
    for (const name of made) targets.add(name);
    expect([page, ...run.filter((name) => !Object.keys(scripts).includes(name))]).toEqual([page]);
  }
  expect(targets.size).toBeGreaterThan(5);
  expect(unmade([...targets])).toBe("");
  expect(unmade(["nowhere"])).toContain("No rule to make target");
});

test("the handout's lock file is complete, and has no development tools", () => {
  const { packages } = JSON.parse(readHandoutFile("package-lock.json")) as LockFile;
  const names = Object.keys(packages);
  const needed = Object.values(packages).flatMap(({ dependencies }) => Object.keys(dependencies ?? {}));
  expect(needed.filter((name) => !names.some((path) => path.endsWith(`node_modules/${name}`)))).toEqual([]);
  // An entry that omits one of its dependencies would pass the check above, but not `npm ls`.
  const whole = kitLock(kitRoot()).packages;
  for (const path of names.filter((each) => each !== "" && each in whole))
    expect(packages[path].dependencies).toEqual(whole[path].dependencies);
  expect(
    names.filter((name) => /\/(oxlint|prettier|fast-check|csv-\w+|xmllint-wasm|playwright-core)$/.test(name)),
  ).toEqual([]);
  // The lock file must include the binaries for other platforms.
  for (const machine of ["darwin-arm64", "linux-x64", "win32-x64"])
    expect(packages[`node_modules/@esbuild/${machine}`]).toBeDefined();
  expect(readHandoutFile("package-lock.json")).not.toMatch(/"resolved": "(?!tester\/package")/);
});

const NOT_STARTED = "Not started: you still have to write the constructor of Raft for Lab 2A.";

const packed = join(scratch, "packed");

test("the tester is one file that runs from its own folder, and writes its output elsewhere", async () => {
  expect(await raftlab(["handout", packed, "--no-hints"])).toMatchObject({ code: 0 });
  expect(JSON.parse(readFileSync(join(packed, "package.json"), "utf8"))).toMatchObject({ raftlab: { hints: false } });
  expect(readHandoutFile("package.json")).not.toContain("hints");
  const files = readdirSync(packed, { recursive: true, encoding: "utf8" });
  expect(files.filter((path) => path.endsWith(".ts") && !/^(starter|labs|my-tests)/.test(path))).toEqual([]);
  for (const path of ["docs/students/debugging.md", ".vscode/launch.json"]) {
    const programs = readFileSync(join(packed, path), "utf8").match(/[\w./]*\.raftlab\/cli\.js/g);
    expect(programs?.filter((each) => !each.includes("tester/package/"))).toEqual([]);
  }
  // --no-packed only adds files. package.json differs because of --no-hints.
  const sums = readFileSync(join(packed, "SHA256SUMS"), "utf8").split("\n");
  const changed = sums.filter((row) => !readHandoutFile("SHA256SUMS").includes(row));
  expect(changed).toEqual([expect.stringMatching(/ package\.json$/)]);

  install(packed);
  const env = { TEST: "election", SEED: "3", HOME: packed, USERPROFILE: packed, IMPL: "~/starter" };
  const launcher = join(INSTALLED, LAUNCHER);
  const { stdout } = await runNode([launcher, "test", "--part-by-part", "--variables"], { cwd: packed, env });
  expect(stdout).toContain(NOT_STARTED);
  expect(stdout).toContain(" not run (not selected)");
  expect(stdout.match(/Not started: you/g)).toHaveLength(1);
  expect(existsSync(join(packed, BUILT, "latest.json"))).toBe(true);
  const compiler = join(kitRoot(), "node_modules", "typescript", "bin", "tsc");
  expect(await runNode([compiler, "--noEmit", "-p", "starter"], { cwd: packed })).toMatchObject({ code: 0 });
  const native = join(kitRoot(), "node_modules/typescript-native/bin/tsc");
  expect(await runNode([native, "-p", "labs"], { cwd: packed })).toMatchObject({ stdout: "", code: 0 });
  await expectPlainJest(packed);
  expectOwnTests(packed, launcher);
});

test("replay and shrink default to the last failure and its folder, and only screens name make", async () => {
  const cwd = packed;
  rmSync(join(cwd, BUILT), { recursive: true });
  mkdirSync(join(cwd, "idle"));
  writeFileSync(join(cwd, "idle/raft.ts"), toyRaft(""));
  const run = (...words: string[]) =>
    runNode([join(INSTALLED, LAUNCHER), ...words], { cwd, env: { RAFTLAB_MAKE: "1" } });
  expect((await run("replay")).stderr).toContain("There is no recent failure.");
  const command = "make replay TOKEN=2a/lone-server/1 IMPL=idle";
  expect((await run("test", "2a/lone-server", "--impl", "idle")).stdout).toContain(command);
  expect((await run("replay", "", "--html", "run.html")).stdout).toContain(command);
  expect(readFileSync(join(cwd, "run.html"), "utf8")).toContain("raftlab replay 2a/lone-server/1 --impl idle");
  expect((await run("shrink", "--budget", "1")).stdout).toMatch(/make replay TOKEN=2a\/lone-server\/1\S* IMPL=idle/);
});

test("--force warns about an edited package.json, and about sources that the tester doesn't read", async () => {
  for (const path of ["package.json", "labs/2a/scenarios/initial-election.ts", "labs/2a/scenarios/extra.ts"])
    appendFileSync(join(out, path), "\n");
  const forced = await raftlab(["handout", out, "--force", "--no-hints"]);
  expect(forced.stdout).toContain("The handout may not install until");
  expect(forced.stdout).toContain(
    "your course:\n  labs/2a/scenarios/initial-election.ts\n  labs/2a/scenarios/extra.ts\nTo compare",
  );
});
