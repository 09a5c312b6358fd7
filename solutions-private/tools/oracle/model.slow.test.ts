import { sampleOf } from "../../../tester/grade/execute/grader";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { runOnce } from "../../../tester/run/run-once";
import { allMutants, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";
import { isPrefix, schedulesOf } from "./model";
import { staged } from "./staged";

test("the model itself never loses a committed entry", () => {
  const losing = schedulesOf(9).filter((schedule) =>
    schedule.some(({ state }, i) => i > 0 && !isPrefix(schedule[i - 1].state.committed, state.committed)),
  );
  expect(losing).toEqual([]);
});

async function departuresOf(changed: Changed): Promise<number> {
  const program = new LoadedProgram(await buildProgram(changed, "raft"));
  let departures = 0;
  for (const schedule of sampleOf(schedulesOf(6), 12))
    await runOnce(
      program,
      staged(schedule, () => departures++),
      1,
      "",
    );
  return departures;
}

test("the reference conforms to the model, and a Raft that votes for any log doesn't", async () => {
  expect(await departuresOf(REFERENCE)).toBe(0);
  expect(await departuresOf(allMutants.find(({ name }) => name === "vote-without-up-to-date-check")!)).toBeGreaterThan(
    0,
  );
});
