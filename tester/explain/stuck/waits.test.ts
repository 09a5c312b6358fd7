import type { Probe } from "../../engine/realm/program";
import type { NodeActivity, Wait } from "./node-activity";
import { isOtherPeersPause } from "./waits";

test("a pause after a request's timeout belongs to that peer's loop, unless there is only one loop", () => {
  const probe = { kind: "wait" } as Probe;
  const sent = {
    effects: [
      { kind: "arm", timer: 1 },
      { kind: "send", to: 1 },
    ],
  };
  const activity = { lifeTurns: [sent] } as unknown as NodeActivity;
  const wait = {
    probe,
    object: "timer 2",
    turn: { trigger: { kind: "fire", timer: 1 }, effects: [] },
  } as unknown as Wait;
  const loops = [wait, { ...wait }];
  expect(isOtherPeersPause(activity, wait, loops, 0)).toBe(true);
  expect(isOtherPeersPause(activity, wait, loops, 1)).toBe(false);
  expect(isOtherPeersPause(activity, wait, [wait], 0)).toBe(false);
});
