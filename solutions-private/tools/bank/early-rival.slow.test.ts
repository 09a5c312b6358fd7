/** A correct server may start an election just as another one wins. Its vote requests then aren't old messages. */
import { findScenario } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { runOnce } from "../../../tester/run/run-once";
import { buildProgram } from "../../programs/build";

const ANSWER = "    return { term: this.currentTerm, voteGranted };";
const CAMPAIGN =
  "    if (args.term === 2 && this.currentTerm === 2 && this.me === 0) setTimeout(() => this.startElection(), 1);\n";

test("2a/stale-leaders redelivers no request of the last leader's term", async () => {
  const changes = [{ file: "raft.ts" as const, find: ANSWER, replace: CAMPAIGN + ANSWER }];
  const program = new LoadedProgram(await buildProgram({ name: "early-rival", changes }, "raft"));
  const failed: string[] = [];
  for (let seed = 1; seed <= 30; seed++) {
    const { outcome } = await runOnce(program, findScenario("2a", "stale-leaders")!, seed, "");
    if (outcome.verdict !== "pass") failed.push(`${outcome.token}: ${outcome.violation?.what}`);
  }
  expect(failed).toEqual([]);
});
