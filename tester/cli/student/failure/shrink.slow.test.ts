import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SHRINK_WITHIN_S } from "../../../run/limits";
import { traceOf } from "../../../run/rerun.fixture";
import { ToyFolders, toyRaft } from "../../../run/toy.fixture";
import { raftlab } from "../../command.fixture";

const folders = new ToyFolders();
afterAll(() => folders.remove());

/** Every server claims to be leader from the start, so one term always has two leaders. */
const everyoneLeads = folders.add(
  toyRaft("").replace("isLeader: false };\n  }\n  requestVote", "isLeader: true };\n  }\n  requestVote"),
);
/** No server becomes leader, so the test's first check fails. */
const nobodyLeads = folders.add(
  toyRaft("setInterval(() => peers.forEach((peer, i) => i !== me && void peer.call('Raft.requestVote', 1)), 40);"),
);

const TOKEN = "2c/random-faults/1";

/** Runs `raftlab shrink` and returns its output. */
async function runShrink(
  token: string,
  impl: string,
): Promise<{ stdout: string; code: number | null; json: ShrinkJson }> {
  const folder = mkdtempSync(join(tmpdir(), "shrunk-"));
  const file = join(folder, "shrunk.json");
  try {
    const { stdout, code } = await raftlab(["shrink", token, "--impl", impl, "--json", file]);
    return { stdout, code, json: JSON.parse(readFileSync(file, "utf8")) as ShrinkJson };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Returns an environment in which a command first runs this script. */
function preloading(script: string): NodeJS.ProcessEnv {
  const preload = join(folders.add(), "preload.cjs");
  writeFileSync(preload, script);
  return { NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ""} --require=${JSON.stringify(preload)}` };
}

interface ShrinkJson {
  smaller: { token: string; law: string; delivered: number; faults: number; commands: number };
}

test("deterministically finds a smaller run that breaks the same law and replays byte for byte", async () => {
  const { stdout, code, json } = await runShrink(TOKEN, everyoneLeads);
  expect(code).toBe(1);
  expect(json.smaller.law).toBe("elected-by-a-majority");
  expect(json.smaller.token).toMatch(/^2c\/random-faults\/\d+\+/);
  expect(stdout).toContain("boots and now says that it leads term");
  expect(stdout).toContain(`raftlab replay ${json.smaller.token}`);
  expect(json.smaller.faults + json.smaller.commands).toBeLessThanOrEqual(1);
  expect((await runShrink(TOKEN, everyoneLeads)).json.smaller).toEqual(json.smaller);
  const one = await traceOf(everyoneLeads, json.smaller.token);
  const other = await traceOf(everyoneLeads, json.smaller.token);
  expect(one).toBe(other);
});

test("a program that never elects a leader still fails the leader demand after shrinking", async () => {
  const { json, stdout } = await runShrink("2a/re-election/1", nobodyLeads);
  expect(stdout).toMatch(/1\. The faults end\..*2\. A majority is up and connected, but it has no leader\./s);
  expect(json.smaller.law).toBe("leader");
});

/** Presses Ctrl-C at the very moment when the command offers that. */
const CTRL_C = `const write = process.stdout.write.bind(process.stdout);
  process.stdout.write = (text, ...more) => {
    if (text.includes("Press Ctrl-C")) process.kill(process.pid, "SIGINT");
    return write(text, ...more);
  };`;

test("Ctrl-C stops shrinking with the best result so far", async () => {
  const args = ["shrink", TOKEN, "--impl", nobodyLeads, "--budget", "900"];
  const { stdout, code } = await raftlab(args, { env: preloading(CTRL_C) });
  expect(stdout).toMatch(/interrupted/);
  expect(code).toBe(1);
});

test("input that can't be shrunk gets an error message", async () => {
  const quiet = folders.add(toyRaft(""));
  const passing = await raftlab(["shrink", "2a/lone-server/1", "--impl", "starter"]);
  expect(passing.stdout).toContain("isn't written yet, so there is nothing to shrink");
  const nowhere = await raftlab(["shrink", TOKEN, "--impl", "no/such/folder"]);
  expect(nowhere.stderr).toContain("The folder no/such/folder doesn't exist");
  const badToken = await raftlab(["shrink", "2a", "--impl", quiet]);
  expect(badToken.stderr).toContain('"2a" is not a replay token');
  const badBudget = await raftlab(["shrink", TOKEN, "--impl", quiet, "--budget", "soon"]);
  expect(badBudget.stderr).toContain('"soon" is not a budget');
  expect([nowhere.code, badToken.code, badBudget.code]).toEqual([1, 1, 1]);
});

test("shrinking a passing run prints a short message, and isn't an error", async () => {
  const { stdout, code } = await raftlab(["shrink", "2a/lone-server/1", "--impl", everyoneLeads]);
  expect(stdout).toContain("2a/lone-server/1 passes with this submission, so there is nothing to shrink.");
  expect(code).toBe(0);
});

/** Extends the time limit for shrinking, because a busy machine may find nothing within it. */
const MORE_TIME = `const real = setTimeout;
  globalThis.setTimeout = (f, ms, ...args) => real(f, ms === ${SHRINK_WITHIN_S * 1_000} ? 120_000 : ms, ...args);`;

test("with --all, only a lab's first failure is shrunk, and --no-shrink disables that", async () => {
  const asked = ["test", "2c/random-faults", "2c/figure-8", "--seed", "1", "--all", "--impl", everyoneLeads];
  const { stdout } = await raftlab(asked, { env: preloading(MORE_TIME) });
  const [, printedTest] = /Replay: +npx raftlab replay (2c\/[\w-]+)\/1 /.exec(stdout)!;
  expect(stdout.match(/Smaller: .*/g)).toEqual([expect.stringContaining(` ${printedTest}/`)]);
  expect((await raftlab([...asked, "--no-shrink"])).stdout).not.toContain("Smaller:");
});
