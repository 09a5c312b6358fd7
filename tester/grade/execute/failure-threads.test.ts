import { Worker } from "node:worker_threads";
import { FAILED, resultWith } from "../../run/result.fixture";
import { explainFailure, explainFailureInThread } from "./failure";

test("long traces are explained off the main thread, with identical output", async () => {
  const results = [1, 2].map((seed) => {
    const shown = { ...FAILED, seed, token: `2a/re-election/${seed}` };
    return resultWith([shown], { verdict: "fail", shown, trace: "\n".repeat(100_000) });
  });
  const heard = jest.spyOn(Worker.prototype, "emit");
  const explained = await Promise.all(results.map((result) => explainFailureInThread(result, "starter")));
  for (const failure of explained) expect(heard).toHaveBeenCalledWith("message", failure);
  heard.mockRestore();
  expect(explained).toEqual(results.map((result) => explainFailure(result, "starter")));
});
