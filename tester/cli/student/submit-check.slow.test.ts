import { zipSync } from "fflate";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { git } from "../../base/platform/git";
import { ToyFolders, toyRaft } from "../../run/toy.fixture";
import { raftlab } from "../command.fixture";
import { findGaps } from "../../submission/gaps";

// Prevents line wrapping.
process.env.COLUMNS = "1000";

const folders = new ToyFolders();
const scratch = mkdtempSync(join(tmpdir(), "submit-check-"));
afterAll(() => {
  folders.remove();
  rmSync(scratch, { recursive: true });
});

test("only calls to todo count as stubs, not mentions in comments or strings", () => {
  const text = `// todo("2a", "a")\nconst s = 'todo("2b", "b")';\nreturn todo("2C", "Raft.persist");\ntodo(lab, "x"); other("2a", "y");`;
  expect(findGaps([{ name: "raft.ts", text }])).toEqual([
    { lab: "2c", what: "Raft.persist", file: "raft.ts", line: 3 },
  ]);
});

test("the starter can be graded in every lab part, and its stubs are listed with their lines", async () => {
  const { stdout, code } = await raftlab(["submit-check"]);
  expect(code).toBe(0);
  expect(stdout).toContain("Lab 2B  can be graded, but you still have to write:\n          Raft.start (raft.ts:");
  expect(stdout.match(/ can be graded/g)).toHaveLength(6);
  expect(stdout).toContain(
    "Ignored files:\n  px/ (a folder that nothing imports from)\n  tsconfig.json (not a .ts file)\n",
  );
});

test("names a file that git ignores, as it does in a copy of the instructor's handout folder", async () => {
  const folder = folders.add(`import "./log";\n${toyRaft("")}`);
  writeFileSync(join(folder, "log.ts"), "export {};");
  git(folder, "init");
  git(folder, "add", "raft.ts");
  const check = async () => (await raftlab(["submit-check", "2a", "--impl", folder])).stdout;
  expect(await check()).not.toContain("git ignores");
  writeFileSync(join(folder, ".git/info/exclude"), "/**");
  expect(await check()).toContain("git ignores these files. To submit them, use git add --force:\n  log.ts\n");
});

test("a second version of a file gets a warning, because the grader would hold the grade", async () => {
  const folder = folders.add(toyRaft(""));
  writeFileSync(join(folder, "raft (1).ts"), toyRaft("console.log(1);"));
  const { stdout, code } = await raftlab(["submit-check", "2a", "--impl", folder]);
  expect([code, stdout]).toEqual([0, expect.stringMatching(/Submit only the files.*raft \(1\)\.ts may be/)]);
});

test("in a copy of the handout, only starter/ is checked, and only for the submitted labs", async () => {
  const clone = join(scratch, "clone");
  mkdirSync(join(clone, "starter"), { recursive: true });
  mkdirSync(join(clone, "tester"));
  writeFileSync(join(clone, "starter/raft.ts"), toyRaft(""));
  const json = join(scratch, "answer.json");
  const { stdout, code } = await raftlab(["submit-check", "2a", "--impl", clone, "--json", json]);
  expect(stdout).toContain("The grader uses only the files in starter/, and runs its own tester");
  expect(stdout).toMatch(/\nLab 2A {2}can be graded\n\nThis check runs no tests[^]* rehearse 2a --impl \S+\n$/);
  expect(code).toBe(0);
  expect(JSON.parse(readFileSync(json, "utf8"))).toMatchObject({
    format: "raftlab/submit-check/1",
    files: [{ name: "raft.ts" }],
    parts: [{ lab: "2a", isGradable: true, problems: [], gaps: [] }],
  });

  const all = await raftlab(["submit-check", "--impl", clone]);
  expect(all.code).toBe(1);
  expect(all.stdout).toContain("Lab 2D  can be graded\n");
  expect(all.stdout).toContain("Lab 3B  can't be graded: There is no server.ts in the submission's folder.");
});

test.each([
  [`import "./log";`, 'imports "./log", which doesn\'t exist'],
  [`import "fs";`, `imports "fs", which isn't available to submissions: save state with the persister`],
  [`const x: string = 1;`, "/raft.ts:1:7 - error TS2322: Type 'number' is not assignable to type 'string'."],
  [`fetch("x");`, "uses fetch, which isn't available to submissions"],
])("%s: is rejected with the reason", async (line, why) => {
  const folder = folders.add(`${line}\n${toyRaft("")}`);
  mkdirSync(join(folder, "lib"));
  writeFileSync(join(folder, "lib/log.ts"), "export {};");
  const { stdout, code } = await raftlab(["submit-check", "2a", "--impl", folder]);
  expect(stdout).toContain("Ignored files:\n  lib/ (a folder that nothing imports from)\n");
  expect(stdout).toMatch(/Lab 2A {2}can't be graded: /);
  expect(stdout).toContain(why);
  expect(code).toBe(1);
});

test("a zip is checked like a folder, and any other file gives an error message", async () => {
  const zip = join(scratch, "mine.zip");
  writeFileSync(zip, zipSync({ "raftlab-main": { starter: { "raft.ts": Buffer.from(toyRaft("")) } } }));
  const { stdout, code } = await raftlab(["submit-check", "2a", "--impl", zip]);
  expect(stdout).toContain("The submitted files are in the folder raftlab-main.");
  expect(stdout).toMatch(/\nLab 2A {2}can be graded\n/);
  expect(code).toBe(0);

  writeFileSync(zip, "Rar!");
  const broken = await raftlab(["submit-check", "2a", "--impl", zip]);
  expect(broken.stdout).toContain("can't be graded: The zip file can't be read: its table of contents is missing.");
  expect(broken.code).toBe(1);

  expect(await raftlab(["submit-check", "--impl", join(kitRoot(), "package.json")])).toMatchObject({
    stderr: expect.stringContaining(
      "is neither a folder nor a zip. Name the folder that contains your code, or a zip of it.",
    ),
    code: 1,
  });
});

test("missing source files and an invalid choice of labs give error messages", async () => {
  const folder = join(scratch, "other");
  mkdirSync(folder);
  cpSync(join(kitRoot(), "starter/raft.ts"), join(folder, "my-raft.ts"));
  const { stdout, code } = await raftlab(["submit-check", "2a", "--impl", folder]);
  expect(stdout).toContain(
    "There is no raft.ts, server.ts or client.ts in the submission. Ignored: my-raft.ts (nothing imports it).",
  );
  expect(code).toBe(1);
  expect(await raftlab(["submit-check", "vr-1", "px-2"])).toMatchObject({
    stderr: expect.stringContaining("These lab parts use different protocols: px, vr."),
    code: 1,
  });
  expect(await raftlab(["submit-check", "9z"])).toMatchObject({
    stderr: expect.stringContaining("There is no lab"),
    code: 1,
  });
});
