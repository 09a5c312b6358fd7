import { setImmediate } from "node:timers/promises";
import type { Program } from "../engine/runtime/program";
import { loadProgram } from "../submission/load";
import { handleRequest } from "../extra-runs/handle-request";
import type { Runner } from "./runner";
import { runSuiteWith } from "./suite/suite";
import type { Problem, ScenarioResult } from "./result";
import type { SuiteOptions } from "./suite/options";
import { runSuite } from "./suite-in-children";
import { ToyFolders, LONE, MOODY, THREE, toyRaft } from "./toy.fixture";

const folders = new ToyFolders();
afterAll(() => folders.remove());

function optionsFor(impl: string, changes: Partial<SuiteOptions> = {}): SuiteOptions {
  const seeds = { kind: "range", first: 1, last: 12 } as const;
  return { impl, scenarios: [THREE, LONE], seeds, base: 1, jobs: 2, keepGoing: false, ...changes };
}

test("results are reported in scenario order and match those in the suite", async () => {
  const reported: ScenarioResult[] = [];
  const suite = await runSuite(optionsFor(folders.add(toyRaft(""))), { scenario: (result) => reported.push(result) });
  expect(suite.fault).toBeUndefined();
  expect(reported.map(({ scenario }) => scenario)).toEqual(["initial-election", "lone-server"]);
  expect(suite.scenarios).toEqual(reported);
  expect(suite.submissionHash).toMatch(/^[0-9a-f]{64}$/);
});

/** Returns the parts of a result that must not depend on the number of child processes. */
function gist({ verdict, shown, runs, seedsPlanned }: ScenarioResult): unknown {
  return { verdict, shown: shown?.token, hash: shown?.traceHash, runs: runs.map(({ seed }) => seed), seedsPlanned };
}

test("the lowest failing seed is reported and later runs are dropped, for any number of workers", async () => {
  const impl = folders.add(toyRaft(MOODY));
  const gists = [];
  for (const jobs of [1, 2, 5]) {
    const suite = await runSuite(optionsFor(impl, { jobs, scenarios: [LONE], seeds: { kind: "count", count: 60 } }));
    gists.push(suite.scenarios.map(gist));
    const [{ runs, shown }] = suite.scenarios;
    // Seeds start at 1, so the only failure must be the last run that counts.
    expect(runs.filter(({ verdict }) => verdict === "fail").map(({ seed }) => seed)).toEqual([runs.length]);
    expect(shown!.seed).toBe(runs.length);
  }
  expect(gists[1]).toEqual(gists[0]);
  expect(gists[2]).toEqual(gists[0]);
});

test("with keepGoing all seeds are run, and the lowest that failed is shown", async () => {
  const impl = folders.add(toyRaft(`throw new Error("always");`));
  const suite = await runSuite(optionsFor(impl, { keepGoing: true, scenarios: [THREE] }));
  const [{ runs, shown, trace, earned }] = suite.scenarios;
  expect(runs.map(({ verdict }) => verdict)).toEqual(Array(12).fill("fail"));
  expect(shown!.seed).toBe(1);
  expect(trace).toContain('"kind":"throw"');
  expect(earned).toBe(0);
});

test("type errors are reported instead of results, with tsc's messages", async () => {
  const impl = folders.add(toyRaft("const x: number = 'a';\n    void x;"));
  const reported: unknown[] = [];
  const suite = await runSuite(optionsFor(impl), {
    problems: (problems) => reported.push(problems),
    scenario: (result) => reported.push(result),
  });
  const text = "error TS2322: Type 'string' is not assignable to type 'number'.";
  expect(suite.problems).toEqual([{ file: "raft.ts", line: 5, column: 11, text }]);
  expect(suite.scenarios).toEqual([]);
  expect(reported).toEqual([suite.problems]);
});

test("a syntax error is reported with tsc's message", async () => {
  const suite = await runSuite(optionsFor(folders.add(toyRaft("f(1;"))));
  expect(suite.problems[0]).toMatchObject({ file: "raft.ts", line: 5, text: "error TS1005: ')' expected." });
});

test("a forbidden import and a missing file are reported", async () => {
  const importing = await runSuite(optionsFor(folders.add(`import "fs";\n${toyRaft("")}`)));
  const text = `imports "fs", which isn't available to submissions: save state with the persister`;
  expect(importing.problems).toContainEqual<Problem>({ file: "raft.ts", line: 1, column: 8, text });
  const missing = await runSuite(optionsFor(folders.add()));
  expect(missing.problems).toEqual([{ text: "There is no raft.ts, server.ts or client.ts in the submission." }]);
});

test("a todo stub gets the verdict not-started", async () => {
  const impl = folders.add(`import { todo } from "raftlab";\n${toyRaft(`todo("2a", "everything");`)}`);
  const suite = await runSuite(optionsFor(impl, { scenarios: [LONE] }));
  expect(suite.scenarios[0]).toMatchObject({ verdict: "not-started", earned: 0 });
  expect(suite.scenarios[0].runs).toHaveLength(1);
});

test("an aborted suite stops and reports partial results", async () => {
  const controller = new AbortController();
  const options = optionsFor(folders.add(toyRaft("")), { keepGoing: true, signal: controller.signal, jobs: 1 });
  const suite = await runSuite(options, { progress: () => controller.abort() });
  expect(suite.isInterrupted).toBe(true);
  expect(suite.fault).toBeUndefined();
  const isComplete = suite.scenarios.map((each) => each.isComplete);
  expect(isComplete).toContain(false);
});

test("a run isn't affected by the host's time zone", async () => {
  process.env.TZ = "Asia/Tokyo";
  const impl = folders.add(toyRaft(`throw new Error(new Date(0).toString());`));
  const suite = await runSuite(optionsFor(impl, { scenarios: [LONE] }));
  delete process.env.TZ;
  expect(suite.scenarios[0].shown!.violation!.what).toContain("1970 00:00:00 GMT+0000");
});

test("one of a lab part's failures is shrunk after the last of its tests", async () => {
  const reported: string[] = [];
  const shrink: SuiteOptions["shrink"] = (failed) => {
    reported.push(`shrinks ${failed.length}`);
    return Promise.resolve({ ...failed[1], smaller: { token: "2a/x/1" } });
  };
  const options = optionsFor(folders.add(toyRaft("")), { shrink });
  const { scenarios } = await runSuite(options, {
    scenario: ({ scenario }) => reported.push(scenario),
    shrunk: ({ scenario, smaller }) => reported.push(`${scenario}: ${smaller?.token}`),
  });
  expect(reported).toEqual(["initial-election", "lone-server", "shrinks 2", "lone-server: 2a/x/1"]);
  expect(scenarios.map(({ smaller }) => smaller?.token)).toEqual([undefined, "2a/x/1"]);
});

test("a suite stops after the first result that matches endsAfter", async () => {
  const options = optionsFor(folders.add(toyRaft("")), { endsAfter: ({ verdict }) => verdict !== "pass" });
  const { scenarios, isInterrupted, fault } = await runSuite(options);
  expect(scenarios.map(({ scenario, verdict }) => [scenario, verdict])).toEqual([["initial-election", "fail"]]);
  expect([isInterrupted, fault]).toEqual([false, undefined]);
});

test("a run that ends after its suite reports no progress", async () => {
  const late = Promise.withResolvers<void>();
  const runs: Promise<unknown>[] = [];
  const newRunner = (program: Program): Runner => {
    const run: Runner["run"] = async (request) => {
      if (request.scenario === LONE.name) await late.promise;
      const reply = handleRequest(loadProgram(program), request);
      runs.push(reply);
      return reply;
    };
    return { run, beside: () => newRunner(program), close: () => undefined };
  };
  const progress = jest.fn<void, []>();
  const options = optionsFor(folders.add(toyRaft("")), { seeds: { kind: "count", count: 1 }, endsAfter: () => true });
  await runSuiteWith({ ...options, newRunner }, { progress });
  late.resolve();
  await setImmediate();
  expect(await Promise.all(runs)).toHaveLength(2);
  await setImmediate();
  expect(progress).toHaveBeenCalledTimes(1);
});
