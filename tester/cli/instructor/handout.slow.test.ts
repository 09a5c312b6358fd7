import { BUILT, builtPath } from "../../base/outputs";
import { spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, posix } from "node:path";
import { gunzipSync } from "node:zlib";
import { parseTar } from "nanotar";
import { kitRoot } from "../../base/kit-root";
import { raftlab, runNode } from "../command.fixture";
import { expectOwnTests } from "../own/own-tests.fixture";
import { longTest } from "../../dev/sample.fixture";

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
  paths = all.map((path) => path.replaceAll("\\", "/")).filter((path) => statSync(join(out, path)).isFile());
});

function textOf(path: string): string {
  return readFileSync(join(out, path), "utf8");
}

/** Checks that `npx jest` finds the labs' tests and the student's own, and doesn't warn. */
async function expectPlainJest(cwd: string): Promise<void> {
  const { stdout, stderr } = await runNode(["node_modules/jest/bin/jest.js", "--listTests"], { cwd });
  expect(stdout).toMatch(/2a\.test\.ts[^]*2b\.test\.ts[^]*scenarios\.test\.ts/);
  expect(stderr).toBe("");
}

test("the command prints the file count and one combined hash", () => {
  expect(stdout).toMatch(/: \d+ files, \d+ KiB\. .*\nhandout {5}[0-9a-f]{64}\n$/);
  expect(stdout).toContain(`: ${paths.length - 1} files,`);
  expect(existsSync(join(out, "starter/raft.ts"))).toBe(true);
});

longTest("existing files aren't overwritten without --force", async () => {
  expect(await raftlab(["handout", out])).toEqual({
    stdout: "",
    stderr: `raftlab: ${out} is not empty. Choose another folder, or use --force to replace what an earlier run wrote there. Other files will be kept.\n`,
    code: 1,
  });
  expect(await raftlab(["handout", out, "--force"])).toEqual({ stdout, stderr: "", code: 0 });
});

longTest("--force keeps a starter that somebody filled in, and says so", async () => {
  const file = join(out, "starter/raft.ts");
  const starter = readFileSync(file);
  writeFileSync(file, "// a week of work\n");
  const forced = await raftlab(["handout", out, "--force"]);
  const after = readFileSync(file, "utf8");
  writeFileSync(file, starter);
  expect(after).toBe("// a week of work\n");
  expect(forced.stdout).toContain("so they were not replaced:\n  starter/raft.ts\nCheck starter/ before you hand");
  expect(forced.code).toBe(0);
});

longTest("the handout doesn't depend on the kit's path, and isn't built if starter/ has a solution", async () => {
  const kit = join(scratch, "kit");
  const isTaken = (path: string) => !/node_modules|\.git$|\.raftlab$|solutions-private/.test(path);
  cpSync(kitRoot(), kit, { recursive: true, filter: isTaken });
  symlinkSync(join(kitRoot(), "node_modules"), join(kit, "node_modules"), "junction");
  mkdirSync(join(kit, BUILT));
  for (const file of ["cli.js", "instructors.js", "settings.js"] as const)
    cpSync(join(kitRoot(), builtPath(file)), join(kit, builtPath(file)));
  const make = (folder: string) =>
    runNode([join(kit, builtPath("cli.js")), "handout", join(scratch, folder), "--no-packed"]);
  expect((await make("again")).stdout.split("\n")[1]).toBe(stdout.split("\n")[1]);

  const raft = join(kit, "starter/raft.ts");
  writeFileSync(raft, readFileSync(raft, "utf8").replaceAll('todo("2b"', 'solved("2b"'));
  expect(await make("third")).toMatchObject({
    stderr: expect.stringMatching(/^raftlab: starter\/raft\.ts has no todo\(\) left for lab 2b\. Restore the starter/),
    code: 1,
  });
});

test("the handout excludes private files, the kit's own tests and instructor material", () => {
  expect(
    paths.filter((path) => /solutions-private|\.slow\.|bad-submissions|\/bench\/|docs\/instructors/.test(path)),
  ).toEqual([]);
  expect(paths.filter((path) => path.startsWith("docs/") && !path.startsWith("docs/students/"))).toEqual([]);
  const tests = paths.filter((path) => path.endsWith(".test.ts"));
  expect(tests.filter((path) => !path.startsWith("labs/"))).toEqual([
    "my-tests/scenarios.test.ts",
    "tester/smoke.test.ts",
  ]);
  // submit-check and doctor need these files.
  expect(paths.filter((path) => /^tester\/grade\/(?!intake\/)/.test(path)).sort()).toEqual([
    "tester/grade/execute/control.ts",
  ]);
  expect(paths.filter((path) => path.startsWith("tester/cli/instructor/"))).toEqual([]);
});

test("scripts refer only to included files, and no kit-only script or make target remains", () => {
  const { scripts } = JSON.parse(textOf("package.json")) as { scripts: Record<string, string> };
  for (const script of Object.values(scripts)) {
    for (const [source] of script.matchAll(/(tester|labs|solutions-private)\/[\w./-]+\.\w+/g))
      expect(paths).toContain(source);
    for (const [, called] of script.matchAll(/npm run (?:--silent )?([\w:-]+)/g))
      expect(Object.keys(scripts)).toContain(called);
  }
  expect(Object.keys(scripts)).not.toContain("mutants");
  expect(textOf("Makefile")).not.toMatch(/solutions-private|kit\.mk|mutants|trust/);
});

test("pages refer only to pages, commands and files that exist", () => {
  const { scripts } = JSON.parse(textOf("package.json")) as { scripts: object };
  const pages = paths.filter((path) => path.endsWith(".md"));
  // make checks all targets in one call, and continues after a missing one.
  const unmade = (names: readonly string[]): string =>
    spawnSync("make", ["--dry-run", "--keep-going", ...names], { cwd: out, encoding: "utf8" }).stderr;
  const targets = new Set<string>();
  expect(pages.length).toBeGreaterThan(8);
  for (const page of pages) {
    const text = textOf(page);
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

test("the handout installs under half of the original 443 packages, and no development tools", () => {
  const { packages } = JSON.parse(textOf("package-lock.json")) as { packages: Record<string, { optional?: boolean }> };
  const names = Object.keys(packages).filter((path) => path !== "" && !packages[path].optional);
  expect(names.length).toBeLessThan(443 / 2);
  expect(
    names.filter((name) => /\/(oxlint|prettier|fast-check|csv-\w+|xmllint-wasm|playwright-core)$/.test(name)),
  ).toEqual([]);
  // The lock file must include the binaries for other platforms.
  for (const machine of ["darwin-arm64", "linux-x64", "win32-x64"])
    expect(packages[`node_modules/@esbuild/${machine}`]).toBeDefined();
  expect(textOf("package-lock.json")).not.toContain('"resolved"');
});

/** Uses the kit's packages instead of fetching them with npm. */
test("the packed tester is one file that runs from node_modules, and writes its output elsewhere", async () => {
  const packed = join(scratch, "packed");
  expect(await raftlab(["handout", packed, "--no-hints"])).toMatchObject({ code: 0 });
  expect(JSON.parse(readFileSync(join(packed, "package.json"), "utf8"))).toMatchObject({ raftlab: { hints: false } });
  expect(textOf("package.json")).not.toContain("hints");
  const files = readdirSync(packed, { recursive: true, encoding: "utf8" });
  expect(files.filter((path) => path.endsWith(".ts") && !/^(starter|labs|my-tests)/.test(path))).toEqual([]);
  for (const path of ["docs/students/debugging.md", ".vscode/launch.json"]) {
    const programs = readFileSync(join(packed, path), "utf8").match(/[\w./]*\.raftlab\/cli\.js/g);
    expect(programs?.filter((each) => !each.includes("node_modules/raftlab/"))).toEqual([]);
  }
  const lock = JSON.parse(readFileSync(join(packed, "package-lock.json"), "utf8")) as {
    packages: Record<string, object>;
  };
  const isAtHand = (path: string) => existsSync(join(kitRoot(), path));
  const names = Object.keys(lock.packages).filter((path) => path !== "" && path !== "node_modules/raftlab");
  expect(names.filter((path) => /\/(ts-node|ts-jest|@babel\/core|oxlint)$/.test(path))).toEqual([]);
  expect(names).toEqual(
    expect.arrayContaining(["node_modules/@esbuild/darwin-arm64", "node_modules/@esbuild/win32-x64"]),
  );
  expect(JSON.stringify(lock)).not.toContain(`"resolved":"http`);

  const [tarball] = files.filter((path) => path.endsWith(".tgz"));
  const installed = join(packed, "node_modules", "raftlab");
  for (const { name, data } of parseTar(gunzipSync(readFileSync(join(packed, tarball))))) {
    const path = join(installed, name.replace(/^package\//, ""));
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, data!);
  }
  for (const path of names.filter((each) => isAtHand(each) && !each.includes("/node_modules/"))) {
    mkdirSync(dirname(join(packed, path)), { recursive: true });
    symlinkSync(join(kitRoot(), path), join(packed, path), "junction");
  }
  const env = { ...process.env, TEST: "election", SEED: "3", HOME: packed, USERPROFILE: packed, IMPL: "~/starter" };
  const command = [join(installed, builtPath("cli.js")), "test", "--part-by-part", "--variables"];
  const { stdout } = spawnSync(process.execPath, command, { cwd: packed, env, encoding: "utf8" });
  expect(stdout).toContain("Not started: you still have to write the constructor of Raft for Lab 2A.");
  expect(stdout).toContain(" not run (not selected)");
  expect(stdout.match(/Not started: you/g)).toHaveLength(1);
  expect(existsSync(join(packed, BUILT, "latest.json"))).toBe(true);
  const compiler = join(kitRoot(), "node_modules", "typescript", "bin", "tsc");
  expect(spawnSync(process.execPath, [compiler, "--noEmit", "-p", "starter"], { cwd: packed })).toMatchObject({
    status: 0,
  });
  const native = join(kitRoot(), "node_modules/typescript-native/bin/tsc");
  expect(await runNode([native, "-p", "labs"], { cwd: packed })).toMatchObject({ stdout: "", code: 0 });
  await expectPlainJest(packed);
  expectOwnTests(packed, command[0]);
});

/** Uses the kit's packages instead of running `npm ci`. They include all of the handout's packages, at the same versions. */
test("in another folder, the handout builds, passes its own check, and tests Lab 2A", async () => {
  symlinkSync(join(kitRoot(), "node_modules"), join(out, "node_modules"), "junction");
  const npm = (...words: string[]) => {
    const command = process.platform === "win32" ? "npm.cmd" : "npm";
    const shell = process.platform === "win32";
    return spawnSync(command, ["run", "--silent", ...words], { cwd: out, encoding: "utf8", shell, env: bare });
  };
  const { FORCE_COLOR: _, ...env } = process.env;
  const bare = { ...env, NO_COLOR: "1" };
  expect(npm("check")).toMatchObject({ status: 0 });
  // Both scripts begin with the same build, so it runs only once.
  const { scripts } = JSON.parse(textOf("package.json")) as { scripts: Record<string, string> };
  expect(scripts["pretest-2a"]).toBe(scripts["precheck"]);
  const lab = npm("--ignore-scripts", "test-2a");
  expect(lab.stdout).toContain("Not started: you still have to write the constructor of Raft for Lab 2A.");
  expect(lab.status).toBe(1);
  await expectPlainJest(out);
  expectOwnTests(out, builtPath("cli.js"));
});
