/** Tests that putting off a run's audits changes nothing, and doesn't play the run twice. */
import "../../../tester/load-course";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { QUICK_FOLLOW_UPS, type RunReply, type RunRequest } from "../../../tester/run/child/child-messages";
import { PassedRuns } from "../../../tester/run/child/passed-runs";
import { handleRequest } from "../../../tester/extra-runs/handle-request";
import { REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";

const RUN: RunRequest = { lab: "2b", scenario: "leader-failure", seed: 1, edits: "", trace: "never", branches: true };
const IN_FULL: RunRequest = { ...RUN, followUpPlan: QUICK_FOLLOW_UPS };

const withoutTime = (reply: RunReply): RunReply => ({ ...reply, outcome: { ...reply.outcome, cpuMs: 0 } });

test("a run that a child holds gets the same audits, and boots no more servers in all", async () => {
  const program = new LoadedProgram(await buildProgram(REFERENCE, "raft"));
  const realms = jest.spyOn(program, "realm");
  const atOnce = await handleRequest(program, IN_FULL);
  const boots = realms.mock.calls.length;
  expect(atOnce.outcome.followUps).toBeGreaterThan(0);

  const passed = new PassedRuns();
  await handleRequest(program, { ...RUN, awaitsFollowUps: true }, undefined, undefined, passed);
  const later = await handleRequest(program, IN_FULL, undefined, undefined, passed);
  expect(withoutTime(later)).toEqual(withoutTime(atOnce));
  expect(realms.mock.calls.length).toBe(2 * boots);
});
