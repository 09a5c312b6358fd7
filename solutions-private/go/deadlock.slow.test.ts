/** Tests that the types of go-deadlock work as those of sync. */
import { findScenario } from "../../tester/course/registry";
import type { RunOutcome } from "../../tester/run/outcome";
import { runOnce } from "../../tester/run/run-once";
import { loaded } from "./built.fixture";
import { changedReference, HAS_GO } from "./forms.fixture";
import type { GoChange } from "./wrong-forms";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");

const MODULE = '"github.com/sasha-s/go-deadlock"';

const USES_THE_REST = `package raft
import ${MODULE}
func init() {
	deadlock.Opts.DeadlockTimeout = 0
	var guarded struct{ deadlock.RWMutex }
	var group deadlock.WaitGroup
	var once deadlock.Once
	guarded.RLock()
	once.Do(guarded.RUnlock)
	guarded.Lock()
	deadlock.NewCond(&guarded).Broadcast()
	group.Wait()
}`;

const WITH_ITS_MUTEX: GoChange[] = [
  ["raft/raft.go", '\t"sync"\n', `\t"sync"; ${MODULE}\n`],
  ["raft/raft.go", "mu        sync.Mutex", "mu        deadlock.Mutex"],
];

async function outcomeOf(changes: GoChange[]): Promise<RunOutcome> {
  const program = await loaded(changedReference(changes), "2a");
  return (await runOnce(program, findScenario("2a", "initial-election")!, 1, "")).outcome;
}

withGo("a correct program passes with the module's types and options", async () => {
  const { verdict, violation } = await outcomeOf([...WITH_ITS_MUTEX, ["raft/debug.go", "", USES_THE_REST]]);
  expect([verdict, violation]).toEqual(["pass", undefined]);
});

withGo("a mutex that is never released gets the same report as one of sync", async () => {
  const keepsLock: GoChange = ["raft/election.go", "\tdefer rf.mu.Unlock()\n\trf.observe(args", "\trf.observe(args"];
  const { violation } = await outcomeOf([keepsLock]);
  expect(violation!.what).toMatch(/lock/);
  const { law, what, frames } = violation!;
  expect((await outcomeOf([...WITH_ITS_MUTEX, keepsLock])).violation).toMatchObject({ law, what, frames });
});
