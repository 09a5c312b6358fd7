/** Tests that a Go program's candidacies are all seen, although its timers may run in a turn that a message began. */
import { findScenario } from "../../tester/course/registry";
import { testIf } from "../../tester/dev/skip.fixture";
import { readElectionTiming } from "../../tester/engine/trace/election-timing";
import { runOnce } from "../../tester/run/run-once";
import { loaded } from "./built.fixture";
import { changedReference, HAS_GO } from "./forms.fixture";

testIf(HAS_GO, "no Go")("the trace shows exactly the candidacies that the program prints", async () => {
  const files = changedReference([
    // A server runs although it has just voted, which is legal, and so a request may arrive as its timer is due.
    ["raft/election.go", "\trf.resetElectionTimer()\n\treply.VoteGranted", "reply.VoteGranted"],
    ["raft/raft.go", "rand.Int63n(int64(timeoutSpread))", "rand.Int63n(int64(timeoutSpread / 20))"],
    ["raft/election.go", "\trf.currentTerm++\n", "rf.currentTerm++\nprintln(rf.currentTerm)\n"],
  ]);
  const { events } = (await runOnce(await loaded(files, "2a"), findScenario("2a", "failovers")!, 1, "")).trace;
  const { candidacies } = readElectionTiming(events);
  const printed = events.flatMap((event) => (event.kind === "log" ? `S${event.server} ${event.text}` : []));
  expect(candidacies.map(({ server, term }) => `S${server} ${term}`)).toEqual(printed);
  expect(candidacies.map(({ fire }) => fire.kind)).toContain("deliver");
});
