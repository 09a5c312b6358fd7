import type { Probe } from "../../engine/runtime/program";
import type { NodeActivity, Wait } from "./node-activity";
import { isOtherPeersPause, findBlockingWait, withPeersValues, type BlockingHit } from "./waits";

test("a pause after a request's timeout belongs to that peer's loop, unless there is only one loop", () => {
  const probe = { kind: "wait" } as Probe;
  const sent = {
    effects: [
      { kind: "arm", timer: 1 },
      { kind: "send", to: 1 },
    ],
  };
  const activity = { turnsSinceBoot: [sent] } as unknown as NodeActivity;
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

test("a wait shows no values if it may be that of another peer's loop", () => {
  const turn = { effects: [0, 1].map((to) => ({ kind: "send", to })) };
  const hit = { probe: {}, turn, position: 3 } as unknown as BlockingHit;
  const activity = { openWaits: () => [hit, hit] } as unknown as NodeActivity;
  expect(withPeersValues(activity, hit, 0).position).toBe(-1);
  turn.effects.pop();
  expect(withPeersValues(activity, hit, 0).position).toBe(3);
});

test("if tasks pile up at a lock, the remark is about the first", () => {
  const probe = { kind: "wait", file: "raft.go", line: 1 } as Probe;
  const waits = [2, 7, 12, 17].map((s) => ({ probe, object: "lock", turn: { n: s, atUs: s * 1e6 } }) as Wait);
  const activity = {
    from: 2,
    to: 22,
    run: {
      events: Array.from({ length: 23 }, (_, s) => ({ atUs: s * 1e6 })),
    },
    structure: { around: () => [0] },
    hitOf: () => ({}),
  } as unknown as NodeActivity;
  const { remark } = findBlockingWait(activity, [{ ...probe, line: 2 }], waits)!;
  expect(remark).toEqual({ kind: "wait", wait: waits[0], awaited: { kind: "lock" } });
});
