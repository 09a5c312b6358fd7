import { GivenUp, MachineError } from "../../base/fault";
import { FAILED } from "../result.fixture";
import { Inspector, type Runnable } from "./inspector";

function inspect(error: Error) {
  const graded = { program: {}, runner: { run: () => Promise.reject(error) } } as unknown as Runnable;
  return new Inspector(graded, async () => undefined).of(FAILED);
}

test("a canceled replay or a machine error only costs the report its code", async () => {
  expect([await inspect(new GivenUp()), await inspect(new MachineError("full"))]).toEqual([undefined, undefined]);
});

test("the kit's suites see any other error of a replay", async () => {
  await expect(inspect(new TypeError("a bug"))).rejects.toThrow("a bug");
});

test("a build that was started ahead is used once, and canceled if no failure needs it", async () => {
  const signals: AbortSignal[] = [];
  const inspector = new Inspector({} as Runnable, (signal) => {
    signals.push(signal);
    return new Promise((resolve) => signal.addEventListener("abort", () => resolve(undefined)));
  });
  const prepared = [inspector.prepare(), inspector.prepare()];
  await Promise.all([inspector.close(), ...prepared]);
  expect(signals.map(({ aborted }) => aborted)).toEqual([true]);
});
