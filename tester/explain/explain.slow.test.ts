import { programOf, raftWith } from "../engine/runtime/lone-server.fixture";
import { LoadedProgram } from "../engine/runtime/realm";
import { renderFailure } from "../report/failure";
import { createPaint } from "../report/terminal/paint";
import { handleRequest } from "../extra-runs/handle-request";
import { renderRunPage } from "../report/timeline/run-page";
import { FAILED } from "../run/result.fixture";
import { withRunReport } from "./explain";
import { explain } from "./explain";

function explanationText(run: Parameters<typeof explain>[0]): string {
  return renderFailure(explain(run), { impl: "starter", paint: createPaint(false), width: Infinity });
}

async function textWithLimit(traceMax: number): Promise<string> {
  const files = { "raft.ts": raftWith("getState() { return { term: 0, isLeader: false }; }") };
  const run = { lab: "2a", scenario: "initial-election", seed: 1, edits: "" };
  const program = new LoadedProgram(await programOf(files));
  const { outcome, ...traced } = await handleRequest(program, { ...run, trace: "unless passed", traceMax });
  expect(outcome.verdict).toBe("fail");
  return explanationText({ shown: outcome, ...traced });
}

test("a failure whose trace was over the limit says why it has no diagnosis", async () => {
  expect(await textWithLimit(100)).toContain("This run is long, so only its replay has a diagnosis.\n");
  expect(await textWithLimit(1_000_000)).not.toContain("too large");
});

test("slow failovers show their timers although the trace is too large", () => {
  const timers = { shortestMs: 3_000, longestMs: 3_300 };
  const failovers = {
    links: "ordinary" as const,
    limitMs: 5_000,
    timesMs: [3_050, 5_000, 3_100],
    splitVotes: 1,
    splitRounds: 1,
    calmMs: 0,
    needlessElections: 0,
    timers,
  };
  const run = { ...FAILED, violation: { ...FAILED.violation!, law: "leader" }, failovers };
  const text = explanationText({ shown: run, traceExceeds: 100 });
  expect(text).toContain("timeouts of 3000 to 3300 ms");
  expect(text).toContain("took 3100 ms, and 1 of 3 had split votes");
});

test("a clerk that retries forever is named although the trace is too large", async () => {
  const files = {
    "raft.ts": raftWith("getState() { return { term: 0, isLeader: false }; }"),
    "server.ts": `import { Raft } from "./raft";
      export class KVServer {
        raft = new Raft([], 0, {}, () => {});
        get() { return 0; }
        putAppend() { return 0; }
        kill() {}
      }`,
    "client.ts": `export class Clerk {
      constructor(private servers: any) {}
      async get() { for (;;) await this.servers[1].call("KVServer.get", {}); }
      put() { return this.get(); }
      append() { return this.get(); }
    }`,
  };
  const program = new LoadedProgram(await programOf(files, "kv"));
  const run = { lab: "3a", scenario: "basic", seed: 1, edits: "", trace: "unless passed", traceMax: 100 } as const;
  const { outcome, ...traced } = await handleRequest(program, run);
  expect(explanationText({ shown: outcome, ...traced })).toMatch(
    /run is long[^]*C0 has waited for its \w+ .* to S1\. S1 last replied/,
  );
});

test("a stuck run whose trace is too large is diagnosed and drawn from its beginning", async () => {
  const members = `begin() { setInterval(() => {}, 10); }
    getState() { return { term: 0, isLeader: false }; }`;
  const program = new LoadedProgram(await programOf({ "raft.ts": raftWith(members) }));
  const run = { lab: "2a", scenario: "initial-election", seed: 1, edits: "", trace: "unless passed" } as const;
  const whole = await handleRequest(program, run);
  const { outcome, ...traced } = await handleRequest(program, { ...run, traceMax: whole.trace!.length - 1 });
  expect([traced.trace, outcome.traceHash]).toEqual([undefined, whole.outcome.traceHash]);
  expect(explanationText({ shown: outcome, ...traced })).toMatch(
    /No server ever asked for a vote.*\n.*these facts are from its first 3\.\d+ s/,
  );
  const page = renderRunPage(withRunReport({ shown: outcome, ...traced }), "starter", { script: "", style: "" });
  expect(page).toMatch(/skips from 3\.\d+ s to the failure[^]*5\.\d+ s/);
});

test("a trace that is missing for another reason isn't called too large", () => {
  expect(explanationText({ shown: { ...FAILED } })).not.toContain("too large");
});
