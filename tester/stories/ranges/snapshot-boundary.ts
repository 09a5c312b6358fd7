/**
 * Checks the repair of a log that diverges from the leader's just before, at, or just after the end of the leader's
 * snapshot.
 */
import { demandCatchingUp } from "../checks/silence";
import { EVENLY, goal, HEARTBEAT_MS, type Stage, type Story } from "../kit";

/** The leader has this many entries after the last common one. The former leader has none, fewer or more of its own. */
const NEWER = 2;
const OWN = [0, 1, 4];

export const snapshotBoundary: Story = {
  name: "snapshot-boundary",
  summary: "let a new leader repair a log that diverges from its own near the end of its snapshot",
  family: "outages",
  needs: ["hasRanges", "sendsBareSnapshots"],
  goals: [
    goal("a former leader is repaired with a snapshot", (run) =>
      run
        .all("applySnapshot")
        .some(({ server, n }) => run.between("state", server, 0, n).some(({ isLeader }) => isLeader)),
    ),
  ],
  audits: { log: [["silence"]] },
  keepsFaults: true,
  async play(stage) {
    for (const own of OWN) for (const offset of [-1, 0, 1, NEWER]) await repair(stage, own, offset);
  },
};

async function repair(stage: Stage, own: number, offset: number): Promise<void> {
  const { cluster, dice, servers, workload } = stage;
  await stage.endFaults();
  const first = await stage.leaderOf();
  await stage.commit(first, NEWER);
  await stage.untilCaughtUp(servers, first, 2 * HEARTBEAT_MS);
  const common = cluster.server(first).applied;
  const rest = stage.except(first);
  stage.split(rest);
  await workload.offer(first, own);
  if (dice.chance(EVENLY)) await cluster.snapshot(first);
  const second = await stage.electAmong(rest);
  await stage.commit(second, NEWER);
  await stage.untilCaughtUp(rest, second, 2 * HEARTBEAT_MS);
  for (const id of rest) await cluster.snapshot(id, common + offset);
  // Only a third leader starts beyond the common entries, and so gets a refusal.
  await stage.electAmong(stage.majorityWith([...stage.except(first, second).slice(0, 1), first], second));
  await demandCatchingUp(stage);
  await workload.demandProgress();
}
