import { findScenario } from "../../tester/course/registry";
import type { GoProgram } from "../../tester/go/wasm/program";
import { Trace } from "../../tester/engine/trace/trace";
import { QUICK_FOLLOW_UPS } from "../../tester/run/child/child-messages";
import { runFollowUps } from "../../tester/extra-runs/phases";
import { runOnce, type Run } from "../../tester/run/run-once";
import { asSubstitute } from "../../tester/submission/substitute-file";
import { built, loaded } from "./built.fixture";
import { changedReference, HAS_GO } from "./forms.fixture";
import { writeRepository } from "./versioned/forms.fixture";
import { sampleOf } from "../../tester/dev/sample.fixture";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");

/** Schedules depend on Go's version, so the tests search instead of naming tokens. */
async function firstFailure(tries: number, run: (attempt: number) => Promise<Run>): Promise<Run | undefined> {
  for (let attempt = 1; attempt <= tries; attempt++) {
    const found = await run(attempt);
    if (found.outcome.verdict !== "pass") return found;
  }
  return undefined;
}

const GET_STATE = "\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\treturn rf.currentTerm, rf.role == leader";

withGo("a bug between two critical sections is found, replayed and explained, and may cost nothing", async () => {
  const torn =
    "rf.mu.Lock()\nis := rf.role == leader\nrf.mu.Unlock()\nrf.mu.Lock()\ndefer rf.mu.Unlock()\nreturn rf.currentTerm, is";
  const program = await loaded(changedReference([["raft/raft.go", GET_STATE, torn]]), "2a");
  const scenario = findScenario("2a", "initial-election")!;
  const audited = async (seed: number, test = scenario): Promise<Run> =>
    runFollowUps(program, test, await runOnce(program, test, seed, ""), QUICK_FOLLOW_UPS);
  const { outcome, trace } = (await firstFailure(20, audited))!;
  expect(outcome.violation!.law).toBe("one-leader-a-term");
  expect(outcome.stalls!.join(" ")).toMatch(
    /released rf.mu at raft\/raft.go:89 .* locked rf.mu at raft\/raft.go:90 .* Without (this delay|these delays), the run passes\.$/,
  );
  const again = await runOnce(program, scenario, outcome.seed, outcome.edits, { states: [] });
  expect(again.outcome.traceHash).toBe(Trace.parse(trace.jsonl()).hash());
  const free = await audited(outcome.seed, { ...scenario, abilities: { ...scenario.abilities!, stallsCount: false } });
  expect(free.outcome.verdict).toBe("pass");
  expect(free.outcome.warnings).toMatchObject([{ token: outcome.token }]);
});

withGo("a correct program passes although the tester's calls wait for a stalled goroutine", async () => {
  const relay = "func relay() { done := make(chan bool); go func() { done <- true }(); <-done }\n";
  const files = changedReference([
    ["raft/raft.go", GET_STATE, `defer relay()\n${GET_STATE}`],
    ["raft/raft.go", "(int, int, bool) {", "(int, int, bool) {\ndefer relay()"],
    ["raft/relay.go", "", `package raft\n${relay}`],
  ]);
  const program = await loaded(files, "2b");
  const scenario = findScenario("2b", "basic-agreement")!;
  const places = new Set<string>();
  const failed = await firstFailure(4, async (draw) => {
    const run = await runOnce(program, scenario, 1, `q20.${draw}.stalls`);
    for (const event of run.trace.events) if (event.kind === "stall") places.add(event.place);
    return run;
  });
  expect(failed?.outcome.violation).toBeUndefined();
  expect(places).toContain("raft/relay.go:2");
});

withGo("a service's lost wake-up is found without a stall in the substitute Raft", async () => {
  const files = changedReference([
    ["kvraft/server.go", "\town := waiter", "kv.mu.Unlock()\nkv.mu.Lock()\nown := waiter"],
    ["kvraft/server.go", "500 * time.Millisecond", "time.Hour"],
  ]).map(({ name, text }) => ({ name, text: name.startsWith("raft/") ? asSubstitute(text) : text }));
  const program = await loaded(files, "3a");
  const scenario = findScenario("3a", "speed")!;
  expect((program.program as GoProgram).go.points!.filter(({ isInRaft }) => isInRaft)).toEqual([]);
  // The exhaustive audit reaches this segment in every audit.
  for (const draw of sampleOf([1, 2, 3], 3)) {
    const { outcome } = await runOnce(program, scenario, 1, `q20.${draw}.stall-sweep`);
    expect(outcome.violation?.got).toContain("its handler hasn't returned");
  }
});

withGo("a service may get entries again after a snapshot that rolls it back", async () => {
  const compact = "rf.compact(index, rf.entry(index).Term, snapshot)";
  const files = changedReference([
    ["raft/snapshot.go", compact, `${compact}\nrf.lastApplied = 0\nrf.committed.Signal()`],
    [
      "kvraft/server.go",
      "kv.rf.Snapshot(",
      "go func(i int, s []byte) { time.Sleep(patience / 25); kv.rf.Snapshot(i, s) }(",
    ],
  ]);
  const program = await loaded(files, "3b");
  const scenario = findScenario("3b", "snapshot-rpc")!;
  const { outcome } = await runOnce(program, scenario, 1, "");
  expect([outcome.verdict, outcome.violation]).toEqual(["pass", undefined]);
});

withGo(
  "an exhaustive audit finds a race behind ten other locks and ten other steps, and reduces it to one stall",
  async () => {
    const helpers = "rf.mu.Lock()\nrf.mu.Unlock()\n_ = rf.role\n".repeat(10);
    const files = changedReference([
      ["raft/election.go", "\t\tcount()", "rf.mu.Unlock()\nrf.mu.Lock()\ncount()"],
      ["raft/election.go", "&reply) {\n\t\treturn\n\t}\n", `&reply) {\nreturn\n}\n${helpers}`],
    ]);
    const program = await loaded(files, "2a");
    const scenario = findScenario("2a", "initial-election")!;
    for (const seed of sampleOf([1, 2, 3], 3)) {
      const { outcome } = await runFollowUps(
        program,
        scenario,
        await runOnce(program, scenario, seed, ""),
        QUICK_FOLLOW_UPS,
      );
      expect(outcome.violation?.law).toBe("one-leader-a-term");
      expect(outcome.edits).toMatch(/\.stall-sweep\.\d+$/);
      expect(outcome.locks?.tried.length).toBeGreaterThan(10);
    }
  },
);

withGo("a lone server's Put must check the version and write in one critical section", async () => {
  const version = "kv.keys.Rows[args.Key].Version";
  const torn = `fits := args.Version == ${version}\nkv.mu.Unlock()\nkv.mu.Lock()\nif fits { args.Version = ${version} }`;
  const put = "*reply = kv.keys.Put";
  const program = await built((to) => writeRepository(2025, to, [["kvsrv1/server.go", put, `${torn}\n${put}`]]), "1a");
  const scenario = findScenario("1a", "race")!;
  const { outcome } = await runFollowUps(program, scenario, await runOnce(program, scenario, 1, ""), QUICK_FOLLOW_UPS);
  expect(outcome.stalls?.join(" ")).toMatch(/released kv.mu .* \(in Put\).* Without this delay, the run passes\.$/);
});

withGo.each([
  ["a statement", "rf.applyCh <- message"],
  ["a select", "select {\ncase rf.applyCh <- message:\ncase <-time.After(time.Hour):\n}"],
])(
  "a send on applyCh in %s doesn't return while a stalled service still handles the previous message",
  async (_, send) => {
    const check = 'if Sent++; Sent > Handled+1 { panic("the channel has a buffer") }';
    const files = changedReference([
      ["raft/raft.go", "rf.applyCh <- message", `${send}\n${check}`],
      ["raft/counts.go", "", "package raft\nvar Sent, Handled int"],
      ["kvraft/server.go", "kv.receive(message)", "kv.receive(message)\nraft.Handled++"],
    ]);
    const { outcome } = await runOnce(await loaded(files, "3a"), findScenario("3a", "speed")!, 1, "q20.1.stall-sweep");
    expect([outcome.verdict, outcome.violation]).toEqual(["pass", undefined]);
  },
);
