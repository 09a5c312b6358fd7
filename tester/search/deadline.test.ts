import { GivenUp } from "../base/fault";
import type { RunRequest } from "../run/child/child-messages";
import { Deadline } from "./deadline";
import type { Runner } from "../run/runner";

const REQUEST = {} as RunRequest;

/** A runner whose runs never end, and that has no turn for further ones. */
function stuckRunner(): { runner: Runner; closed: () => boolean } {
  let isClosed = false;
  const runner = { run: () => new Promise(() => undefined), close: () => (isClosed = true) };
  return { runner: runner as unknown as Runner, closed: () => isClosed };
}

test("nobody waits longer than there is time, whatever the runs do", async () => {
  const { runner, closed } = stuckRunner();
  const deadline = new Deadline(100, runner);
  expect([deadline.isPast(), deadline.isPast(0)]).toEqual([false, true]);
  await expect(deadline.run(runner, REQUEST)).rejects.toThrow(GivenUp);
  await expect(deadline.run(runner, REQUEST)).rejects.toThrow(GivenUp);
  expect([deadline.isPast(), closed()]).toEqual([true, true]);
});

test("one that is ended closes nothing", async () => {
  const { runner, closed } = stuckRunner();
  new Deadline(10, runner).end();
  await new Promise((resolve) => setTimeout(resolve, 50));
  expect(closed()).toBe(false);
});
