/** Checks how lists of steps are told, replayed and exported. */
import { join } from "node:path";
import { compileFunction } from "node:vm";
import { raftlab } from "../../../tester/cli/command.fixture";
import { myCounterexample } from "../../../tester/course/own-scenario";
import type { ScenarioDefinition } from "../../../tester/course/scenario";
import { parseStepList } from "../../../tester/engine/trace/step-text";
import type { Step } from "../../../tester/engine/trace/steps";
import { Trace } from "../../../tester/engine/trace/trace";
import { traceOf } from "../../../tester/run/rerun.fixture";
import { ToyFolders, toyRaft } from "../../../tester/run/toy.fixture";
import { tellWhole } from "../../../tester/report/narrative/whole-run.fixture";

const REFERENCE = "solutions-private/reference";

const folders = new ToyFolders();
afterAll(() => folders.remove());

/** Returns the text of a list for three servers. Each part has one or more steps. */
function listText(...parts: string[]): string {
  const steps = parts.join("_");
  return `3.0.${steps.split("_").length}_${steps}`;
}

function election(method: string): string {
  return `t2.0.5000.send.${method}._q0.2.${method}.1.0_r2.0.${method}.2.0`;
}

async function eventsOf(impl: string, test: string, list: string): Promise<Trace["events"]> {
  return Trace.parse(await traceOf(impl, `${test}/1+y${list}`)).events;
}

test("a story folds an election and commands, and names duplicated and late messages", async () => {
  const list = listText(
    election("requestVote"),
    "c2.3.0_t2.1.1000.send.appendEntries._q0.2.appendEntries.5.0_r2.0.appendEntries.6.0_d0.2.appendEntries.5.0",
    "t1.0.5000.send.requestVote._t1.0.5000.send.requestVote._q1.2.requestVote.1.0_r2.1.requestVote.11.0_x2_b2",
  );
  const events = await eventsOf(REFERENCE, "2c/random-faults", list);
  expect(tellWhole(events)).toMatchInlineSnapshot(`
   [
     "S2 starts an election for term 1. A request from S2 to S1 is delayed.",
     "S2 wins term 1 with the vote of S0.",
     "S2 gets 3 commands (index 1 to 3).",
     "S0 gets S2's heartbeat after index 3 and refuses. S2 gets the reply.",
     "S0 gets a duplicate of S2's heartbeat after index 3 from step 4 and refuses.",
     "S1 starts an election for term 1.",
     "S1 starts an election for term 2.",
     "S1 gets S2's late vote request for term 1 from step 1 and refuses with term 2.",
     "S2 gets S1's late refusal from step 8 and steps down in term 2.",
     "S2 crashes.",
     "S2 restarts and is in term 2.",
   ]
  `);
});

test("a story uses the words of Paxos", async () => {
  const events = await eventsOf(
    "solutions-private/px",
    "px-1/basic-agreement",
    listText(election("prepare"), "c2.1.0"),
  );
  expect(tellWhole(events)).toMatchInlineSnapshot(`
   [
     "S2 wins ballot 2 with the promise of S0.",
     "S2 gets the command "cmd 1" (slot 1).",
   ]
  `);
});

test("export replaces no file, and takes no list with too many servers", async () => {
  const options = ["--impl", REFERENCE, "--to", "test", "--out", join(folders.add(toyRaft("")), "raft.ts")];
  expect((await raftlab(["export", "2a/re-election/1+y3.0.0", ...options])).stderr).toContain("already exists");
  expect((await raftlab(["export", "2a/re-election/1+y9.0.0", ...options])).stderr).toContain("more servers than");
});

test("a stuck replay names the paused server, and the silence", async () => {
  const token = `2a/re-election/1+y${listText("eprogress.0-1.")}`;
  const { stdout } = await raftlab(["replay", token, "--impl", folders.add(toyRaft(""))]);
  expect(stdout).toContain("This run is a counterexample");
  expect(stdout).toContain("1. The faults end. S2 is paused.");
  expect(stdout).toContain("No server ever asked for a vote.");
  expect(stdout).toMatch(/S2 +since [\d.]+ s +is paused/);
});

test("a passing replay says that it skipped steps", async () => {
  const { stdout } = await raftlab(["replay", `2a/re-election/1+y${listText("q0.1.x.1.0")}`, "--impl", REFERENCE]);
  expect(stdout).toContain("The tester skipped 1 step");
});

test("an exported test has the story, the same steps and its test's settings", async () => {
  const list = listText(election("requestVote"), "c2.3.0");
  const { stdout } = await raftlab(["export", `2d/snapshot-basic/4+y${list}`, "--impl", REFERENCE, "--to", "test"]);
  expect(stdout).toContain("//    1. S2 wins term 1 with the vote of S0.");
  const define = compileFunction(stdout.replace(/^import .*\s+export default/m, "return"), ["myCounterexample"]);
  const exported = Reflect.apply(define, undefined, [myCounterexample]) as ScenarioDefinition;
  expect(exported).toMatchObject({
    list: parseStepList(list),
    seeds: [4],
    snapshotEvery: expect.any(Number) as number,
  });
});

test.each([null, { kind: "explode" }, { kind: "crash" }, { kind: "crash", node: -1 }])("%j is no step", (step) => {
  expect(() => myCounterexample("mine", { servers: 3 }, [{ kind: "crash", node: 0 }, step as Step])).toThrow(
    'Step 2 of "mine" has an unknown kind, or a missing or invalid field.',
  );
});
