import { GivenUp } from "../base/fault";
import type { RunRequest } from "../run/child/child-messages";
import type { Pool } from "../run/child/pool";
import { Deadline } from "./deadline";

const REQUEST = {} as RunRequest;

/** A pool whose runs never end, and that has no turn for further ones. */
function stuckPool(): { pool: Pool; closed: () => boolean } {
  let isClosed = false;
  const pool = { run: () => new Promise(() => undefined), close: () => (isClosed = true) };
  return { pool: pool as unknown as Pool, closed: () => isClosed };
}

test("nobody waits longer than there is time, whatever the runs do", async () => {
  const { pool, closed } = stuckPool();
  const deadline = new Deadline(100, pool);
  expect([deadline.isPast(), deadline.isPast(0)]).toEqual([false, true]);
  await expect(deadline.run(pool, REQUEST)).rejects.toThrow(GivenUp);
  await expect(deadline.run(pool, REQUEST)).rejects.toThrow(GivenUp);
  expect([deadline.isPast(), closed()]).toEqual([true, true]);
});

test("one that is ended closes nothing", async () => {
  const { pool, closed } = stuckPool();
  new Deadline(10, pool).end();
  await new Promise((resolve) => setTimeout(resolve, 50));
  expect(closed()).toBe(false);
});
