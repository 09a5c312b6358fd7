import { mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createHash } from "node:crypto";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { labNames } from "../course/registry";
import { resultsSchema } from "../report/results-schema";
import { checksFolder } from "../submission/type-check/checks-folder";
import { ToyFolders, toyRaft } from "../run/toy.fixture";
import { raftlab, runNode } from "./command.fixture";
import { sampled } from "../dev/sample.fixture";

const folders = new ToyFolders();
const impl = folders.add(toyRaft(`console.log("I am", me);`));
const scratch = mkdtempSync(join(tmpdir(), "cli-"));
afterAll(() => {
  folders.remove();
  rmSync(scratch, { recursive: true });
});

sampled(test, 3).each([
  [["test", "9z"], `raftlab: There is no lab "9z". The labs are ${labNames().join(", ")}.\n`],
  [
    ["test", "2a/initial-elektion"],
    'raftlab: Lab 2a has no test "initial-elektion". Did you mean 2a/initial-election?\n',
  ],
  [
    ["test", "2a/x/7"],
    'raftlab: "2a/x/7" is neither a lab (2a) nor a test (2a/initial-election). To run a token, use raftlab replay.\n',
  ],
  [
    ["test", "--seeds", "9..1"],
    `raftlab: "9..1" is not a valid choice of seeds. Use "quick", "grade", a number of seeds (50), or a range (1..1000).\n`,
  ],
  [["test", "--seed", "x"], 'raftlab: "x" is not a seed. A seed is an integer from 0 to 9007199254740991.\n'],
  [["test", "--seed", "1", "--seeds", "5"], "raftlab: Use either --seed or --seeds (SEED or SEEDS), not both.\n"],
  [["test", "--jobs", "0"], 'raftlab: "0" is not a number of jobs. Use an integer from 1 to 64.\n'],
  [["test", "--impl", "nowhere"], "raftlab: The folder nowhere doesn't exist. Check the path in --impl or IMPL=.\n"],
  [
    ["test", "--impl", "LICENSE"],
    "raftlab: LICENSE is not a submission. The file isn't a zip. Submit a zip of the source files.\n",
  ],
  [["live", "kil", "S1"], 'raftlab: There is no command "live kil". See raftlab live --help.\n'],
  [["test", "2a", "--in-process"], "raftlab: --in-process runs only one test. Name it, such as 2a/initial-election.\n"],
  [
    ["replay", "7"],
    'raftlab: "7" is not a replay token. A token has the form <lab>/<scenario>/<seed>, as in 2a/initial-election/7.\n',
  ],
  [["export", "", "--to", "log"], "raftlab: Which run? Add the token of a failure, such as 2a/initial-election/7.\n"],
  [
    ["replay", "2a/lone-server/7", "--expect", "gold"],
    'raftlab: --expect takes kit:HASH, submission:HASH, trace:HASH (a prefix of the hash is enough), node:MAJOR, or a file that --json wrote, not "gold".\n',
  ],
  [["test", "--sees", "5"], "error: unknown option '--sees'\n(Did you mean one of --seed, --seeds?)\n"],
])("%j is rejected with a one-line error", async (args, sentence) => {
  expect(await raftlab(args)).toEqual({ stdout: "", stderr: sentence, code: 1 });
});

test("--in-process still runs with --sandbox, and warns that there is none", async () => {
  const args = ["test", "2a/lone-server", "--impl", impl, "--in-process", "--sandbox", "process"];
  const { stdout, stderr } = await raftlab(args);
  expect(stderr).toContain("Warning: --in-process ignores --sandbox, so this run has no sandbox.\n");
  expect(stdout).toContain("a cluster of one");
});

test("the type checker that the launcher starts doesn't keep a failed command alive", async () => {
  mkdirSync(checksFolder(), { recursive: true });
  expect(await runNode(["tester/build/raftlab.cjs", "test", "2a", "--in-process"])).toMatchObject({ code: 1 });
});

test("--version and --help", async () => {
  expect(await raftlab(["--version"])).toMatchObject({
    stdout: expect.stringMatching(/^\d+\.\d+\.\d+(-dev)?\n$/),
    code: 0,
  });
  const { stdout, code } = await raftlab(["test", "--help"]);
  expect(code).toBe(0);
  expect(stdout).toContain("Exit codes: 0 passed");
});

test("list shows every scenario with its points, 100 per lab, within 80 columns", async () => {
  const { stdout } = await raftlab(["list", "2a"]);
  const lines = stdout.split("\n");
  const points = lines.filter((line) => line.startsWith("2a/")).map((line) => Number(line.split(/\s+/)[1]));
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80);
  expect(points.reduce((sum, each) => sum + each, 0)).toBe(100);
  expect(stdout).toContain("1+ means one seed");
});

test("replay gives the same trace for a token in a child process, in-process, and in the trace file", async () => {
  const json = join(scratch, "r.json");
  const trace = join(scratch, "t.jsonl");
  const first = await raftlab([
    "replay",
    "2a/initial-election/7",
    "--impl",
    impl,
    "--json",
    json,
    "--trace",
    trace,
    "--verbose",
  ]);
  expect(first.code).toBe(1);
  const results = resultsSchema.parse(JSON.parse(readFileSync(json, "utf8")));
  const { traceHash } = results.scenarios[0].runs[0];
  expect(createHash("sha256").update(readFileSync(trace)).digest("hex")).toBe(traceHash);
  expect(first.stdout).toContain(`\ntrace       ${traceHash}\n`);
  const again = await raftlab(["replay", "2a/initial-election/7", "--impl", impl, "--in-process", "--expect", json]);
  expect(again.stdout).toContain(`\ntrace       ${traceHash}\n`);
  expect(again.stdout).not.toContain("differs");
});

test("replay --expect reports each mismatch", async () => {
  const args = ["replay", "2a/lone-server/7", "--impl", impl, "--expect", "trace:00", "--expect", "node:6"];
  const { stdout } = await raftlab(args);
  expect(stdout).toMatch(
    /\nThe trace differs: it was 00, and now it is [0-9a-f]{64}\.\nThe Node major version differs: it was 6, and now it is \d+\.\n$/,
  );
});

test("replay --log shows the run with one column per server", async () => {
  const { stdout } = await raftlab(["replay", "2a/initial-election/7", "--impl", impl, "--log"]);
  expect(stdout).toMatch(/\n {12}S0 +S1 +S2\n/);
  expect(stdout).toContain("| I am 1");
});

test("when interrupted, it prints the results so far and exits", async () => {
  // Every server starts as leader. That passes with one server, but fails the test with three, which is reported first.
  const leader = toyRaft("").replace("{ term: 0, isLeader: false };", "{ term: 1, isLeader: true };");
  const args = [
    "test",
    "2a/initial-election",
    "2a/lone-server",
    "--seeds",
    "1..1000000",
    "--impl",
    folders.add(leader),
    "--all",
  ];
  const { code, stdout } = await raftlab(args, { when: "FAILED" });
  expect(stdout).toMatch(/\n(Stopped early|Not run)\n +2a\/lone-server/);
  expect(stdout).toMatch(/\nLab 2A: 0 tests passed, 1 failed, .*\n\d+ runs? of 2 tests in \d+\.\d s, stopped early\n/);
  expect(code).toBe(1);
});
