/** A staged copy that has been damaged is a machine fault, and the next command repairs it. */
import { execFileSync } from "node:child_process";
import { appendFileSync, chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { limitsOf, MEMORY_LIMIT_MB } from "../../run/limits";
import type { Sandbox } from "../../run/sandbox/sandbox";
import { findStrictSandbox } from "../../run/sandbox/self-test";
import { toyRaft } from "../../run/toy.fixture";
import { sampleOf } from "../../dev/sample.fixture";
import type { StagedSubmission } from "./staged-submission";
import { LocalExecutor } from "../execute/local";
import { planLabs } from "../plan";
import type { LabGrade } from "../result";
import { stageSubmission, stageSubmissions } from "./stage";
import { ControlRuns } from "../execute/control";
import { onUnix } from "../../base/platform/systems.fixture";

// Each case has its own executor, so skip the control runs, which would take most of the time.
jest.spyOn(ControlRuns.prototype, "recheck").mockResolvedValue();

const found = findStrictSandbox();
const SANDBOXES: Sandbox[] = [{ kind: "none" }, { kind: "process" }, ...("sandbox" in found ? [found.sandbox] : [])];

let folder: string;
let handedIn: string;
let staging: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "staging-"));
  handedIn = join(folder, "class", "ada");
  staging = join(folder, "submissions");
  mkdirSync(handedIn, { recursive: true });
  writeFileSync(join(handedIn, "raft.ts"), `// @ts-nocheck\n${toyRaft("")}`);
  writeFileSync(join(handedIn, "more.ts"), "export const more = 1;\n");
});
afterEach(() => {
  execFileSync("chmod", ["-R", "u+rwx", folder]);
  rmSync(folder, { recursive: true });
});

const [LAB] = planLabs([{ lab: "2a", name: "lone-server", title: "a cluster of one", points: 3 }], { count: 1 });
const stageCandidate = (): StagedSubmission => stageSubmissions([{ name: "ada", path: handedIn }], staging)[0];

async function gradeInSandbox(staged: StagedSubmission, sandbox: Sandbox): Promise<LabGrade> {
  const confinement = { sandbox, limits: limitsOf(MEMORY_LIMIT_MB) };
  const signal = new AbortController().signal;
  const executor = new LocalExecutor({ jobs: 1, timeoutMs: 600_000, confinement, signal });
  const done = await executor.execute(staged, LAB);
  executor.close();
  return done!.result;
}

/** Ways in which a staged folder can be damaged. */
const MISHAPS: [what: string, happen: (impl: string) => void][] = [
  ["the folder is gone", (impl) => rmSync(impl, { recursive: true })],
  ["a file is gone", (impl) => rmSync(join(impl, "raft.ts"))],
  ["a file that nothing imports is gone", (impl) => rmSync(join(impl, "more.ts"))],
  ["a file can't be read", (impl) => chmodSync(join(impl, "raft.ts"), 0)],
  ["the folder can't be read", (impl) => chmodSync(impl, 0)],
  ["a file has other contents", (impl) => appendFileSync(join(impl, "raft.ts"), "process.exit(1);\n")],
  ["a file was cut short, as a full disk does", (impl) => writeFileSync(join(impl, "raft.ts"), "")],
  ["a file was added", (impl) => writeFileSync(join(impl, "server.ts"), "no program")],
  [
    "a folder stands in a file's place",
    (impl) => {
      rmSync(join(impl, "raft.ts"));
      mkdirSync(join(impl, "raft.ts"));
    },
  ],
  [
    "a pipe stands in a file's place",
    (impl) => {
      rmSync(join(impl, "raft.ts"));
      mkfifo(join(impl, "raft.ts"));
    },
  ],
  [
    "a link stands in a file's place",
    (impl) => {
      rmSync(join(impl, "raft.ts"));
      symlinkSync("/dev/zero", join(impl, "raft.ts"));
    },
  ],
];

function mkfifo(path: string): void {
  execFileSync("mkfifo", [path]);
}

/** Root can read any file unless a sandbox drops that privilege, so missing permissions may do no harm. */
const mayBeRead = (what: string, { kind }: Sandbox): boolean =>
  what.includes("can't be read") && process.getuid?.() === 0 && kind !== "strict";

/**
 * A sandbox only changes which files are readable, so CI tries a sample of MISHAPS there. `make test-long` tries all.
 */
const ONE_IN = 4;

describe.each(SANDBOXES)("sandbox $kind", (sandbox) => {
  const harmful = MISHAPS.filter(([what]) => !mayBeRead(what, sandbox));
  onUnix.each(sandbox.kind === "none" ? harmful : sampleOf(harmful, ONE_IN))(
    "%s: reported as a fault",
    async (_, happen) => {
      const staged = stageCandidate();
      happen(staged.impl);
      const result = await gradeInSandbox(staged, sandbox);
      expect(result).toMatchObject({ status: "fault", earned: 0, tests: [] });
      expect(result.because).toMatch(
        /^The grader's own copy of the submission changed during grading \(.*\)\. Run the same/,
      );
      expect(result.because).not.toContain(folder);
    },
  );

  test("the next run stages the submission again and grades it", async () => {
    rmSync(stageCandidate().impl, { recursive: true });
    expect(await gradeInSandbox(stageCandidate(), sandbox)).toMatchObject({
      status: "graded",
      tests: [{ verdict: "fail" }],
    });
  });

  test("the folder vanishes while it is being read", async () => {
    const staged = stageCandidate();
    const grading = gradeInSandbox(staged, sandbox);
    setTimeout(() => rmSync(staged.impl, { recursive: true, force: true }), 150);
    expect((await grading).status).toMatch(/^(fault|graded)$/);
  });
});

test("the executor doesn't cache a fault, and tries again", async () => {
  const confinement = { sandbox: { kind: "none" }, limits: limitsOf(MEMORY_LIMIT_MB) } as const;
  const { signal } = new AbortController();
  const executor = new LocalExecutor({ jobs: 1, timeoutMs: 600_000, confinement, signal });
  const staged = stageCandidate();
  rmSync(staged.impl, { recursive: true });
  expect((await executor.execute(staged, LAB))!.result.status).toBe("fault");
  expect((await executor.execute(stageCandidate(), LAB))!.result.status).toBe("graded");
  executor.close();
});

/** Malicious submissions, which must never count as machine faults. */
const HOSTILE: [what: string, write: (path: string) => void][] = [
  ["nothing", () => undefined],
  ["a folder raft.ts", (path) => mkdirSync(join(path, "raft.ts"))],
  ["a pipe raft.ts", (path) => mkfifo(join(path, "raft.ts"))],
  ["a link raft.ts", (path) => symlinkSync("/etc/passwd", join(path, "raft.ts"))],
  ["a link in a circle", (path) => symlinkSync("raft.ts", join(path, "raft.ts"))],
  [
    "a file that may not be read",
    (path) => {
      writeFileSync(join(path, "raft.ts"), "export {}");
      chmodSync(join(path, "raft.ts"), 0);
    },
  ],
  ["a folder that may not be read", (path) => chmodSync(path, 0)],
  ["a file that is too large", (path) => writeFileSync(join(path, "raft.ts"), Buffer.alloc(400_000, "x"))],
  [
    "a folder whose name is no UTF-8",
    (path) => mkdirSync(Buffer.concat([Buffer.from(`${path}/`), Buffer.from([0x78, 0xff])])),
  ],
  [
    "a file whose name is no UTF-8",
    (path) => writeFileSync(Buffer.concat([Buffer.from(`${path}/`), Buffer.from([0xff]), Buffer.from(".ts")]), ""),
  ],
  ["a zip that is none", (path) => writeFileSync(join(path, "ada.zip"), "PK")],
  ["a file of zeros", (path) => writeFileSync(join(path, "raft.ts"), Buffer.alloc(1_000))],
  ["a file that is nested too deeply", (path) => writeFileSync(join(path, "raft.ts"), "(".repeat(200_000))],
  ["a program that doesn't compile", (path) => writeFileSync(join(path, "raft.ts"), "export class Raft {")],
  [
    "an import of a pipe",
    (path) => {
      writeFileSync(join(path, "raft.ts"), 'import "./more";');
      mkfifo(join(path, "more.ts"));
    },
  ],
];

onUnix.each(HOSTILE)("submitted: %s: a rejection, not a fault", async (_what, write) => {
  const path = join(folder, "class", "mallory");
  mkdirSync(path);
  write(path);
  const staged = stageSubmission("mallory", path, join(staging, "mallory"));
  expect(staged.fault).toBeUndefined();
  expect(await gradeInSandbox(staged, SANDBOXES.at(-1)!)).toMatchObject({ status: "rejected", earned: 0 });
});
