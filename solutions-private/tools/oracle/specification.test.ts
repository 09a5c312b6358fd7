/** Tests the specification on scripted runs: one safe run, and one that violates each property. */
import { TraceBuilder } from "../../../tester/explain/raft/trace-builder.fixture";
import { compare } from "./comparison";
import { breachesIn } from "./specification";

/** S0 is elected by S1, and S1 stores "x". */
function elected(): TraceBuilder {
  const run = new TraceBuilder();
  run.fire(0);
  const vote = run.requestVote(0, 1, 1);
  run.state(0, 1);
  run.answer(vote, { term: 1, voteGranted: true });
  run.return(vote);
  run.state(0, 1, "leader");
  return run;
}

/** S0 accepts "x" and sends it to S1. */
function stored(): { run: TraceBuilder; call: number } {
  const run = elected();
  run.record({ kind: "start", server: 0, command: '"x"' });
  const call = run.appendEntries(0, 1, 1, [0, 0], [{ term: 1, command: "x" }]);
  run.answer(call, { term: 1, success: true });
  return { run, call };
}

const broken = ({ events }: TraceBuilder): string[] => breachesIn(events).map(({ property }) => property);

test("a correct run is safe", () => {
  const { run, call } = stored();
  run.return(call);
  run.apply(0, 1, "x");
  run.restart(0);
  run.state(0, 0);
  run.apply(0, 1, "x");
  expect(broken(run)).toEqual([]);
});

test("detects an entry that is applied before its acknowledgment arrives", () => {
  const { run } = stored();
  run.apply(0, 1, "x");
  expect(broken(run)).toEqual(["committed-by-many"]);
});

test("detects a server that becomes leader without hearing from any peer", () => {
  const run = new TraceBuilder();
  run.fire(0);
  run.state(0, 1, "leader");
  expect(broken(run)).toEqual(["elected-by-many"]);
});

test("detects two leaders in one term", () => {
  const run = elected();
  run.fire(2);
  const vote = run.requestVote(2, 1, 1);
  run.state(2, 1);
  run.answer(vote, { term: 1, voteGranted: true });
  run.return(vote);
  run.state(2, 1, "leader");
  expect(broken(run)).toEqual(["election-safety"]);
});

test("detects conflicting commands at an index, a skipped index, and a decreasing term", () => {
  const other = stored();
  other.run.return(other.call);
  other.run.apply(0, 1, "x");
  other.run.record({ kind: "start", server: 0, command: '"y"' });
  const call = other.run.call(0, 1, "Raft.any", {});
  other.run.answer(call, {});
  other.run.return(call);
  other.run.apply(1, 1, "y");
  expect(broken(other.run)).toContain("state-machine-safety");
  const gap = stored();
  gap.run.return(gap.call);
  gap.run.apply(0, 2, "x");
  expect(broken(gap.run)).toEqual(["applied-one-by-one"]);
  const back = elected();
  back.state(0, 0);
  expect(broken(back)).toEqual(["terms-grow"]);
});

describe("with a snapshot of the first entry", () => {
  const passUp = (run: TraceBuilder, server: number, index: number): void =>
    void run.record({ kind: "applySnapshot", server, index, term: 1, snapshot: "x" });

  test.each<[string, boolean, (run: TraceBuilder) => unknown]>([
    ["a laggard passes it up", true, (run) => passUp(run, 2, 1)],
    ["its maker passes it up at boot", true, (run) => [run.restart(0), passUp(run, 0, 1)]],
    ["its maker goes back to it", false, (run) => passUp(run, 0, 1)],
    ["it stands for an entry that nobody applied", false, (run) => passUp(run, 2, 2)],
    ["the entry is applied again after a boot", false, (run) => [run.restart(0), run.apply(0, 1, "x")]],
  ])("%s: safe is %s", (_, isSafe, goOn) => {
    const { run, call } = stored();
    run.return(call);
    run.apply(0, 1, "x");
    run.record({ kind: "snapshot", server: 0, index: 1, snapshot: "x" });
    run.record({ kind: "save", server: 0, state: "", sizeBytes: 0, snapshot: "x" });
    goOn(run);
    expect(broken(run)).toEqual(isSafe ? [] : ["applied-one-by-one"]);
  });
});

test("a mismatch is reported when the laws miss a violation or find a different one", () => {
  const { run } = stored();
  run.apply(0, 1, "x");
  const n = run.events.length - 1;
  const violation = { ...run.violation("committed-by-a-majority"), n };
  expect(compare({ violation }, run.events)).toEqual({ law: "committed-by-a-majority" });
  expect(compare({ violation: undefined }, run.events).difference).toContain("and the laws find nothing");
  expect(compare({ violation: { ...violation, law: "applied-in-order" } }, run.events).difference).toBeDefined();
});
