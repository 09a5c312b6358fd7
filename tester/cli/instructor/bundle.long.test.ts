import { execFile } from "node:child_process";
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
import { dirname, join } from "node:path";
import { unzipSync } from "fflate";
import { serveNode } from "../../build/gradescope/node.fixture";
import { raftlab } from "../command.fixture";
import { toyRaft } from "../../run/toy.fixture";
import { newSalt } from "../../grade/salt";
import { validatorOf } from "../../grade/formats/validator.fixture";
import schema from "../../grade/formats/gradescope.schema.json";

const ROOT = mkdtempSync(join(tmpdir(), "autograder-"));
const ZIP = join(ROOT, "bundle.zip");
const RESULTS = join(ROOT, "results", "results.json");
const SALT = newSalt();
afterAll(() => rmSync(ROOT, { recursive: true, force: true }));

/** Runs a script as the platform does, with an almost empty environment. */
function bash(script: string): Promise<{ code: number; said: string }> {
  // npm may need this machine's certificates to reach its registry.
  const env = {
    PATH: `${join(ROOT, "bin")}:${process.env.PATH}`,
    NODE_EXTRA_CA_CERTS: process.env.SSL_CERT_FILE,
    HOME: ROOT,
    AUTOGRADER_ROOT: ROOT,
  };
  return new Promise((resolve) => {
    const child = execFile("bash", [script], { cwd: ROOT, env }, (_, stdout, stderr) =>
      resolve({ code: child.exitCode ?? -1, said: stdout + stderr }),
    );
  });
}

function results(): {
  tests: { name: string; status: string; visibility: string; score: number; max_score: number }[];
} {
  return JSON.parse(readFileSync(RESULTS, "utf8"));
}

/** Writes a submission and grades it. */
async function gradeText(text: string): Promise<{ code: number; said: string }> {
  rmSync(join(ROOT, "submission"), { recursive: true, force: true });
  mkdirSync(join(ROOT, "submission"));
  writeFileSync(join(ROOT, "submission", "raft.ts"), text);
  writeFileSync(join(ROOT, "source", "salt"), SALT);
  return bash(join(ROOT, "run_autograder"));
}

test("the bundle is reproducible and small, and has no secrets except the salt", async () => {
  const args = ["bundle", "gradescope", ZIP, "--labs", "2a", "--seeds", "9", "--salt", SALT];
  expect(await raftlab(args)).toMatchObject({ code: 0, stderr: "" });
  const first = readFileSync(ZIP);
  expect(await raftlab(args, { env: { TZ: "Asia/Tokyo" } })).toMatchObject({ code: 0 });
  expect(readFileSync(ZIP).equals(first)).toBe(true);
  expect(first.length).toBeLessThan(5 * 1_048_576);
  const files = Object.entries(unzipSync(first));
  expect(files.filter(([, bytes]) => Buffer.from(bytes).includes(SALT)).map(([name]) => name)).toEqual(["salt"]);
  expect(files.filter(([name]) => /solutions-private|docs\//.test(name))).toEqual([]);
});

test("the bundle installs and grades when unpacked elsewhere", async () => {
  for (const [name, bytes] of Object.entries(unzipSync(readFileSync(ZIP)))) {
    mkdirSync(dirname(join(ROOT, "source", name)), { recursive: true });
    writeFileSync(join(ROOT, "source", name), bytes);
  }
  cpSync(join(ROOT, "source", "run_autograder"), join(ROOT, "run_autograder"));
  mkdirSync(join(ROOT, "node", "bin"), { recursive: true });
  // A copy might not find its shared libraries.
  symlinkSync(process.execPath, join(ROOT, "node", "bin", "node"));
  serveNode(ROOT, process.versions.node);
  expect(await bash(join(ROOT, "source", "setup.sh"))).toEqual({
    code: 0,
    said: expect.stringContaining("This machine can test and grade."),
  });
  expect(statSync(join(ROOT, "source", "salt")).mode & 0o777).toBe(0o600);

  expect(await gradeText(toyRaft(""))).toMatchObject({ code: 0 });
  const text = readFileSync(RESULTS, "utf8");
  expect(validatorOf(schema)(text)).toEqual([]);
  expect(text).not.toContain(SALT);
  const scored = results().tests.filter((each) => each.score !== 0 || each.max_score !== 0);
  expect(scored.length).toBeGreaterThan(3);
  expect(scored.every(({ visibility }) => visibility === "after_due_date")).toBe(true);
  // This submission never elects a leader.
  expect(scored.find(({ name }) => name.includes("initial election"))).toMatchObject({ score: 0, status: "failed" });
  expect(existsSync(join(ROOT, "source", "salt"))).toBe(false);
}, 300_000);

test("compile errors are reported, and no partial file is left behind", async () => {
  expect(await gradeText(`export const x: number = "text";`)).toMatchObject({ code: 0 });
  expect(readFileSync(RESULTS, "utf8")).toContain("error TS2322");
  expect(readdirSync(join(ROOT, "results"))).toEqual(["results.json"]);
}, 120_000);
