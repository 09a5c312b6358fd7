/** Tests a lab part with the variables of make and npm, and through jest. */
import { kitRoot } from "../../base/kit-root";
import { codeCacheOptions } from "../../run/sandbox/launch";
import { ToyFolders, toyRaft } from "../../run/toy.fixture";
import { runNode, type Printed } from "../command.fixture";

const folders = new ToyFolders();
afterAll(() => folders.remove());

const JEST = ["node_modules/jest/bin/jest.js", "--config", "labs/jest.config.json", "--watchman=false", "--runInBand"];

// The launcher would rebuild the kit if a source were edited while the suites run, so these tests start what it starts.
const byMake = (lab: string): string[] => [
  ...codeCacheOptions(kitRoot()),
  ".raftlab/cli.js",
  "test",
  lab,
  "--variables",
];

/** Runs a lab part's tests. Masks wall-clock times in the output, since they differ from run to run. */
async function testLab(env: NodeJS.ProcessEnv, lab = "2a"): Promise<Printed> {
  const printed = await runNode(byMake(lab), { env: { SHRINK: "0", ...env } });
  return { ...printed, stdout: printed.stdout.replace(/in \d+\.\d s/g, "in _ s") };
}

/** Every server starts as leader, which passes with one server and fails with three. */
const LEADER = toyRaft("").replace("{ term: 0, isLeader: false };", "{ term: 1, isLeader: true };");

test("prints the usual student report, with no output from jest", async () => {
  const { stdout, stderr, code } = await testLab({ IMPL: folders.add(LEADER), TEST: "cluster of one" });
  expect(stderr).toBe("");
  expect(stdout).toMatch(
    /^Lab 2A +time +RPCs +bytes +commits\nPassed {2}a cluster of one +\d+\.\d s +0 +0 +0\n\nLab 2A: 1 test passed, others not run\n1 run of 1 test in _ s\nOther tests: \d+ not run \(not selected\)\n$/,
  );
  expect(code).toBe(0);
});

test("a failure is reported once", async () => {
  const { stdout, stderr, code } = await testLab({ IMPL: folders.add(LEADER), TEST: "initial", SEED: "4" });
  expect(stderr).toBe("");
  expect(stdout).toMatch(
    /^Lab 2A, step 2 of 4: .*\nFAILED {2}initial election \(Lab 2A, seed 4\)\n[^]* {2}Broken law: A leader is elected by a majority/,
  );
  expect(stdout.match(/FAILED/g)).toHaveLength(1);
  expect(stdout).not.toContain("not passed:");
  expect(code).toBe(1);
});

test("type errors are printed alone, and jest exits with one failing test", async () => {
  const impl = folders.add(toyRaft("const x: number = 'a';\n    void x;"));
  const { stdout, stderr, code } = await testLab({ IMPL: impl });
  expect(stderr).toBe("");
  expect(stdout.replace(/\n {8}(?!5)/g, " ")).toBe(
    `${impl}/raft.ts:5:11 - error TS2322: Type 'string' is not assignable to type 'number'.
        5 | const x: number = 'a';

Fix the error in ${impl} first: no test counts until then.
`,
  );
  expect(code).toBe(1);
  const { stderr: jests } = await runNode([...JEST, "--testPathPatterns", "labs/2a/"], { env: { IMPL: impl } });
  expect(jests).toMatch(/Tests: +1 failed, \d+ skipped, \d+ total/);
});

test("jest's own reporter shows a failure's text too", async () => {
  const env = { IMPL: folders.add(LEADER), TEST: "initial", SHRINK: "0" };
  const { stderr } = await runNode([...JEST, "--testPathPatterns", "labs/2a/"], { env });
  expect(stderr).toContain("not passed: 2a/initial-election: fail");
  expect(stderr).toMatch(/^ +At \d+\.\d+ s, S\d/m);
  expect(stderr).toContain("Replay:    npx raftlab replay 2a/initial-election/1");
});

test("a bare jest skips a lab part that isn't written yet", async () => {
  const { stderr, code } = await runNode([...JEST, "--roots", "labs/2b"]);
  expect(stderr).toMatch(/Tests: +(\d+) skipped, \1 total/);
  expect(code).toBe(0);
});

test("jest accepts the configuration of every project", async () => {
  const { stderr } = await runNode(["node_modules/jest/bin/jest.js", "--showConfig"]);
  expect(stderr).toBe("");
});

test("an untouched starter earns nothing", async () => {
  for (const lab of ["2a", "2d"]) {
    const { stdout, stderr, code } = await testLab({}, lab);
    expect(stderr).toBe("");
    expect(stdout).toMatch(
      /^Lab 2[AD], step 1 of \d: .*\nNot started: you still have to write the constructor of Raft for Lab 2A\.\nIt goes here: +starter\/raft\.ts:\d+:\d+\nWhat to build: +labs\/2a\/README\.md\n\nSee all .*\nLab 2[AD]: 0 of 100 points \(\d+ not started: -100\)\n$/,
    );
    expect(code).toBe(1);
  }
});

test.each([
  [{ TEST: "lection-of-none" }, /^raftlab: No test has "lection-of-none" in its name\. Did you mean "election"\?\n$/],
  [{ IMPL: "nowhere" }, /^raftlab: The folder nowhere doesn't exist\. Check the path in --impl or IMPL=\.\n$/],
  [{ SEEDS: "some" }, /^raftlab: "some" is not a valid choice of seeds\. /],
])("%j is rejected with a one-line error", async (env, sentence) => {
  const { stdout, stderr, code } = await testLab(env);
  expect(stdout).toBe("");
  expect(stderr).toMatch(sentence);
  expect(code).toBe(1);
});

test("bad input is rejected with a one-line error inside jest too", async () => {
  const { stderr, code } = await runNode([...JEST, "--testPathPatterns", "labs/2a/"], { env: { SEEDS: "some" } });
  expect(stderr).toContain('"some" is not a valid choice of seeds. ');
  expect(code).toBe(1);
});

test("when interrupted, it prints the results so far and exits", async () => {
  const env = { NO_COLOR: "1", IMPL: folders.add(LEADER), SEEDS: "1..1000000", TEST: "l", ALL: "1", SHRINK: "0" };
  const { stdout, code } = await runNode(byMake("2a"), { env, when: "FAILED" });
  expect(stdout).toMatch(/stopped early\n/);
  expect(code).toBe(1);
});
