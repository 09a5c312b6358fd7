/**
 * A goal must stay unreached in a run that doesn't stage its situation. These runs have only an ordinary change of
 * leader.
 */
import { anotherLeaderCommits, anotherServes } from "../../../../labs/shared/cluster-steps";
import { findScenario, labPart, protocolOfLab } from "../../../../tester/course/registry";
import type { ScenarioContext } from "../../../../tester/course/scenario";
import { LoadedProgram } from "../../../../tester/engine/runtime/realm";
import { runOnce } from "../../../../tester/run/run-once";
import { bankOf } from "../../../programs/bank";
import { buildProgram } from "../../../programs/build";

const failOver = async (context: ScenarioContext): Promise<void> =>
  anotherServes(context, await context.clients.clerk());

test.each([
  [
    "3a",
    failOver,
    "lost-answers stale-read late-acknowledgements late-requests crash-before-answer waiters-are-woken kill",
  ],
  ["3b", failOver, "retry-over-a-snapshot restarted-from-snapshot laggard-leads"],
  ["px-1", anotherLeaderCommits, "late-proposals highest-ballot-wins proposal-overtakes-prepare duel"],
  ["vr-1", anotherLeaderCommits, "longer-but-older-log laggard-becomes-primary late-view-changes next-primaries-down"],
])("a change of leader reaches no goal of the directed tests of %s", async (lab, body, names) => {
  const tests = names.split(" ").map((name) => findScenario(lab, name)!);
  const goals = tests.flatMap((each) => each.goals ?? []);
  const program = await buildProgram(bankOf(protocolOfLab(lab)).variants[0], labPart(lab).role);
  const { outcome } = await runOnce(new LoadedProgram(program), { ...tests[0], shows: [], goals, body }, 1, "");
  expect(outcome.verdict).toBe("pass");
  expect(outcome.goals!.length).toBeGreaterThanOrEqual(tests.length);
  expect(outcome.goals!.filter(({ isReached }) => isReached)).toEqual([]);
});
