/** The numbers in these tests come from docs/students/limits.md and docs/internals/bounds.md. */
import { unreliable } from "../net/profile";
import * as bounds from "./bounds";
import { Demands } from "./demands";
import { asIfReal, followPlans, playExactly, started, type LoneOptions } from "./lone-cluster.fixture";

test("the bounds are the documented ones", () => {
  expect({ ...bounds }).toMatchObject({
    LEADER_WITHIN_MS: 5_000,
    LEADER_UNDER_LOSS_WITHIN_MS: 20_000,
    AGREE_WITHIN_MS: 5_000,
    AGREE_UNDER_LOSS_WITHIN_MS: 20_000,
    BACKUP_PER_ENTRY_MS: 250,
    REPAIR_MS: 5_000,
    RECOVERY_WITHIN_MS: 10_000,
    ELECTION_GRACE_MS: 2_000,
    SETTLE_MS: 1_000,
    REAL_PATIENCE: 3,
    REAL_BOOT_MS: 10_000,
    KILL_GRACE_MS: 1_000,
    CLERK_STUCK_MS: 7_000,
    ENTRY_OVERHEAD_BYTES: 200,
    STATE_OVERHEAD_BYTES: 600,
  });
});

describe.each<[string, () => LoneOptions, number, number]>([
  ["without loss", () => ({}), 5_000, 15_250],
  ["with loss", () => ({ network: unreliable }), 20_000, 45_250],
  ["with loss and one server", () => ({ network: unreliable, servers: 1 }), 20_000, 45_250],
  ["with rotating leaders", () => ({ differences: { takesTurns: "by design" } }), 10_000, 20_250],
  ["on real processes", asIfReal, 15_000, 45_750],
])("%s, after one command", (_, options, leaderMs, agreeMs) => {
  test.each<[string, number, (demands: Demands) => unknown]>([
    ["leader", leaderMs, (demands) => demands.leader()],
    ["leader with 70 ms of grace", leaderMs + 70, (demands) => demands.leader({ graceMs: 70 })],
    ["agree", agreeMs, (demands) => demands.agree("x")],
    ["applied", agreeMs, (demands) => demands.applied(1)],
  ])("%s fails at exactly %i ms", async (_, limitMs, demand) => {
    const accepting = followPlans({}, () => [started(1, 1)]);
    const lone = await playExactly(
      accepting,
      (cluster) => cluster.start(0, "x").then(() => demand(new Demands(cluster))),
      options(),
    );
    expect(lone.events("unmet")).toMatchObject([{ atUs: limitMs * 1_000 }]);
  });
});
