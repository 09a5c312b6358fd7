import { EventLoop } from "../runtime/event-loop";
import { Simulator } from "../sim/simulator";
import { Server } from "./server";

test("a crash resets everything except the disk, the clock and the totals of the run", () => {
  const server = new Server(1);
  const loop = new EventLoop(new Simulator(), () => undefined);
  const ended = jest.fn();
  const kept = { incarnation: 2, timersSet: 3, visibleEffects: 4, aheadUs: 5, disk: { state: "s" } };
  Object.assign(server, kept, {
    realm: { ended },
    loop,
    paused: true,
    slowUntilUs: 1,
    starting: {},
    crashPlan: () => 0,
  });
  Object.assign(server, { lastTimer: 1, lastCall: 1, term: 1, isLeader: true, applied: 7, restored: 6 });
  loop.set(1, 1_000);
  server.inbox.push(["noreply", 1]);
  server.calls.set(1, 1);
  server.commands.set(7, "1");
  for (let crashes = 0; crashes < 2; crashes++) {
    server.clear();
    expect({ ...server }).toEqual({ ...new Server(1), ...kept, appliedBefore: 7 });
  }
  expect([ended.mock.calls.length, loop.size]).toEqual([1, 0]);
});
