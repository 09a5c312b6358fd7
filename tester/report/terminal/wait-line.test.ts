import type { Wait } from "../../run/child/long-wait";
import { waitLine } from "./wait-line";

const WAIT: Wait = { lab: "2b", scenario: "backup", stage: "ordinary run", waitedMs: 4_900, isStuck: false };
const FLOOD = { kind: "flood", node: 0, servers: 3, rate: 830 } as const;

test.each<[Partial<Wait>, string]>([
  [{}, "Waiting 4 s for 2b/backup"],
  [{ isStuck: true }, "Waiting 4 s for 2b/backup: no progress, maybe an endless loop"],
  [{ stage: "extra run", busy: FLOOD }, "Waiting 4 s for extra runs of 2b/backup: S0 floods, 830 RPCs a second"],
  [
    { stage: "recording", scenario: "disconnected-follower", busy: { ...FLOOD, kind: "spin", node: 1 } },
    "Waiting 4 s for a replay of 2b/disconnected-follower: S1 spins or polls",
  ],
  [
    { stage: "extra run", scenario: "persist-partition-unreliable-linearizable", busy: FLOOD },
    "2b/persist-partition-unreliable-linearizable: S0 floods",
  ],
])("a wait with %j is told in one row", (more, text) => {
  expect(waitLine({ ...WAIT, ...more }, 80)).toBe(text);
});
