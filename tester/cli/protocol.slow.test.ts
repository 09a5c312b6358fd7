import { join } from "node:path";
import { renderFailure } from "../report/failure";
import { createPaint } from "../report/terminal/paint";
import { renderRunPage } from "../report/timeline/run-page";
import type { SuiteResult } from "../run/result";
import { runSuite } from "../run/suite-in-children";
import { chooseRun } from "./choose";
import { chooseScenarios } from "../course/choose-tests";
import { rerunInChild } from "./rerun";
import { raftlab } from "./command.fixture";
import { createShownFailureShrinker } from "./student-suite/shrink-shown";
import { explain, withRunReport } from "../explain/explain";
import { SHRINK_WITHIN_S } from "../run/limits";

const impl = join(__dirname, "..", "run", "alive");

/** Extends the time limit for shrinking, because a busy machine may find nothing within it. */
function allowMoreTime(): void {
  const real = setTimeout;
  jest
    .spyOn(globalThis, "setTimeout")
    .mockImplementation((f, ms, ...args) => real(f, ms === SHRINK_WITHIN_S * 1_000 ? 120_000 : ms, ...args));
}

afterEach(() => jest.restoreAllMocks());

describe("a program with a class and methods of its own, under `plain`", () => {
  let suite: SuiteResult;

  beforeAll(async () => {
    const scenarios = chooseScenarios(["2a/initial-election", "2a/lone-server", "2a/two-servers"]);
    const seeds = { kind: "range", first: 1, last: 1 } as const;
    const options = { impl, protocol: "plain", scenarios, seeds, base: 1, jobs: 1, keepGoing: false };
    // Without audits, since this toy trusts old messages.
    suite = await runSuite({ ...options, edits: "", inspects: "failed" });
  });

  test("passes the gate and gets verdicts", () => {
    expect([suite.problems, suite.fault]).toEqual([[], undefined]);
    expect(suite.scenarios.map(({ verdict }) => verdict)).toEqual(["pass", "pass", "fail"]);
  });

  test("gets a failure report that uses its own message names, and a timeline", () => {
    const failed = suite.scenarios[2];
    const runReport = explain({ shown: failed.shown!, trace: failed.trace });
    expect(runReport.diagnosis).toMatchObject({ broken: [], hidden: [], readAgain: "" });
    const text = renderFailure(runReport, { paint: createPaint(false), impl: "mine" });
    expect(text).toContain("S1 leads term 2");
    expect(text).toContain("replay plain:2a/two-servers/1 --impl mine");
    expect(renderRunPage(withRunReport(failed), impl, { script: "", style: "" })).toContain("plain:2a/two-servers/1");
  });

  test("is shrunk under the same protocol", async () => {
    const scenarios = chooseScenarios(["2a/re-election"]);
    const seeds = { kind: "range", first: 1, last: 1 } as const;
    const options = { impl, protocol: "plain", scenarios, seeds, base: 1, jobs: 1, keepGoing: false };
    const [failed] = (await runSuite(options)).scenarios;
    allowMoreTime();
    const shrunk = await runSuite({ ...options, shrink: createShownFailureShrinker(() => failed) });
    expect(shrunk.scenarios[0].smaller?.token).toMatch(/^plain:/);
  });

  test("is replayed from its token", async () => {
    const { token, traceHash } = suite.scenarios[2].shown!;
    const again = await rerunInChild(chooseRun(token), impl);
    expect(again.scenarios[0].shown).toMatchObject({ token, traceHash });
  });
});

test("the default protocol rejects the same program because a required file is missing", async () => {
  const scenarios = chooseScenarios(["2a/initial-election"]);
  const seeds = { kind: "range", first: 1, last: 1 } as const;
  const { problems } = await runSuite({ impl, scenarios, seeds, base: 1, jobs: 1, keepGoing: false });
  const text =
    "There is no raft.ts in the submission's folder: its replica.ts is for labs that use a different protocol.";
  expect(problems).toEqual([{ file: "raft.ts", text }]);
});

test("an unknown protocol is rejected, and the error names it", () => {
  expect(() => chooseRun("paxos:2a/initial-election/1")).toThrow(
    'There is no protocol "paxos". The protocols are raft, ',
  );
});

test("for a run that reaches a stub, hint says what to write first", async () => {
  const { stdout, code } = await raftlab(["hint", "px-1/duel/1"]);
  expect(stdout).toContain("Not started: you still have to write the constructor of Replica for Lab PX-1.");
  expect(stdout).toContain("labs/px-1/README.md");
  expect(code).toBe(1);
});
