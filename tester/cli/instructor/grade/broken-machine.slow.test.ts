/**
 * If any stage of grading is broken, the control run detects it, no one gets a grade, and the command exits with code
 * 3.
 */
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { builtPath, outputsOf, type OutputName } from "../../../base/outputs";
import { onLinux } from "../../../base/platform/systems.fixture";
import { kitRoot } from "../../../base/kit-root";
import { compileCommand, typecheckCommand } from "../../../run/sandbox/child-command";
import { toyRaft } from "../../../run/toy.fixture";
import { runNode, type Printed } from "../../command.fixture";

const root = realpathSync(mkdtempSync(join(tmpdir(), "broken-")));
const kit = join(root, "kit");
const at = (name: OutputName): string => join(kit, builtPath(name));
const handedIn = join(root, "class", "ada");

beforeAll(() => {
  const read = [compileCommand, typecheckCommand].flatMap((command) => command(kit, [], "").reads);
  for (const path of new Set([...outputsOf("kit").map(builtPath), ...read]))
    if (existsSync(join(kitRoot(), path))) cpSync(join(kitRoot(), path), join(kit, path), { recursive: true });
  mkdirSync(handedIn, { recursive: true });
  writeFileSync(join(handedIn, "raft.ts"), `// @ts-nocheck\n${toyRaft("")}`);
});
afterAll(() => rmSync(root, { recursive: true }));

/** Changes a file of the kit until the test ends. */
const changed = new Map<string, string>();
function change(file: string, edit: (text: string) => string): void {
  const text = readFileSync(file, "latin1");
  changed.set(file, text);
  expect(edit(text)).not.toBe(text);
  writeFileSync(file, edit(text), "latin1");
}
afterEach(() => {
  for (const [file, text] of changed) writeFileSync(file, text, "latin1");
  changed.clear();
  rmSync(join(root, "grades"), { recursive: true, force: true });
});

/** Prepends code to a built file. */
const before = (name: OutputName, code: string) => change(at(name), (text) => `${code}\n${text.replace(/^#!.*/, "")}`);

/** Runs raftlab from the copy of the kit, with the real kit's node_modules. */
const command = (...args: string[]) =>
  runNode([at("cli.js"), ...args], { env: { NODE_PATH: join(kitRoot(), "node_modules") } });
const LITTLE = ["--labs", "2a/lone-server", "--seeds", "1"];
const grade = (sandbox: string) =>
  command("grade", join(root, "class"), "--out", join(root, "grades"), ...LITTLE, "--sandbox", sandbox);

function expectNoGrade({ code, stderr }: Printed, cause: RegExp): void {
  expect(stderr.replace(/\s+/g, " ")).toMatch(/raftlab: No grades were given, because a correct control program /);
  expect(stderr.replace(/\s+/g, " ")).toMatch(cause);
  expect(code).toBe(3);
  for (const name of ["grades.csv", "grades.json", "journal.jsonl"])
    expect(existsSync(join(root, "grades", name))).toBe(false);
}

test("no grades are given if the compiler passes its self-test but crashes on every program", async () => {
  before("compile-child.js", `if (!process.argv.includes("self-test")) process.abort();`);
  expectNoGrade(await grade("process"), /doesn't compile here \(The compiler crashed/);
});

test("no grades are given if a library file of the type checker is empty", async () => {
  change(join(kit, "node_modules", "typescript", "lib", "lib.es2015.promise.d.ts"), () => "");
  expectNoGrade(await grade("none"), /doesn't compile here/);
});

test("no grades are given if the sandbox denies access that a run needs", async () => {
  before("child.js", `require("fs").readdirSync(${JSON.stringify(root)});`);
  expectNoGrade(await grade("process"), /crashed .*Access to this API has been restricted/);
});

test("if the control run's trace differs, grade-one tells its platform that there is no grade", async () => {
  change(at("inside.js"), (text) => `${text}\nMath.random = () => 0.5;`);
  const results = join(root, "results.json");
  const score = join(root, "score.json");
  expectNoGrade(
    await command(
      "grade-one",
      handedIn,
      ...LITTLE,
      "--sandbox",
      "none",
      "--write",
      `prairielearn=${results}`,
      "--write",
      `gradescope=${score}`,
    ),
    /produces a different trace/,
  );
  expect(JSON.parse(readFileSync(results, "utf8"))).toMatchObject({ gradable: false });
  expect(existsSync(score)).toBe(false);
});

onLinux("no grades are given if the CPU clock runs far too fast", async () => {
  before(
    "cli.js",
    `{ const fs = require("fs"), read = fs.readFileSync; let ticks = 0;
       fs.readFileSync = (path, ...rest) => /^.proc.\\d+.stat$/.test(path) ? "1 (node) R" + (" " + (ticks += 9000)).repeat(12) + " 1".repeat(30) : read(path, ...rest); }`,
  );
  expectNoGrade(await grade("none"), /compiles too slowly here/);
});

test("no grades are given if the machine runs out of memory after the first control run", async () => {
  const mark = JSON.stringify(join(root, "ran-once"));
  before(
    "child.js",
    `{ const fs = require("fs");
       if (fs.existsSync(${mark})) { fs.writeSync(2, "out of memory"); process.exit(1); }
       fs.writeFileSync(${mark}, ""); }`,
  );
  expectNoGrade(await grade("none"), /fails its run here \(The run exceeded the memory limit/);
});

test("without Node's internal bindings, tests run, and the grader warns that results could be forged", async () => {
  for (const name of ["cli.js", "instructors.js", "child.js"] as const)
    change(at(name), (text) => text.replaceAll("internal/test/binding", "internal/gone"));
  const { code, stderr } = await grade("process");
  expect(stderr.replace(/\s+/g, " ")).toContain(
    "can't guarantee that a hostile submission can't forge its own results.",
  );
  expect(stderr).toContain("ada 2a: 0 of 3 points");
  expect(code).toBe(0);
});

test("the doctor names the sandbox that is broken", async () => {
  before("child.js", `if (process.permission) process.exit(1);`);
  const { code, stdout } = await command("doctor");
  expect(stdout).toMatch(/^Node +\d+\.\d+/m);
  expect(stdout).toMatch(/^none +passed.*\nprocess +FAILED: the control program crashed/m);
  expect(code).toBe(3);
});
