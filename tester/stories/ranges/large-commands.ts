/** Checks that the largest commands get through among small ones, and so do the snapshots that hold them. */
import { compact } from "../log-steps";
import { ELECTION_MS, goal, type NodeId, type Stage, type Story } from "../kit";

const LARGE_BYTES = 100_000;

export const largeCommands: Story = {
  name: "large-commands",
  summary: "sent commands of 100 KB among small ones, which a follower missed",
  family: "heavy loads",
  needs: ["hasLoads", "writes"],
  goals: [
    goal("a large command is applied", (run) => run.all("apply").some(({ command }) => command.length >= LARGE_BYTES)),
  ],
  audits: { log: [["silence"]], service: [["silence", "reboot", "silence"]] },
  async play(stage, leader) {
    const absent = stage.dice.pick(stage.except(leader));
    stage.keepOnly(stage.except(absent));
    for (const bytes of [0, LARGE_BYTES, 0, LARGE_BYTES]) await stage.workload.offer(leader, 1, bytes);
    await stage.commit(leader, 1);
    if (stage.traits.compacts) await interruptTransfer(stage, leader, absent);
  },
};

/** The follower restarts after it has answered a large request, which may be the first piece of a snapshot. */
async function interruptTransfer(stage: Stage, leader: NodeId, absent: NodeId): Promise<void> {
  const { cluster } = stage;
  await compact(stage, leader, [leader]);
  const large = cluster.capture({ from: leader, to: absent, where: ({ text }) => text.length > LARGE_BYTES / 100 });
  const answers = cluster.capture({ from: absent, to: leader, where: () => large.seen.length > 0 });
  await stage.endFaults();
  await cluster.untilOver(() => answers.seen.length > 0, ELECTION_MS);
  for (const capture of [large, answers]) capture.close();
  if (!stage.traits.survivesCrashes) return;
  cluster.crash(absent);
  await cluster.restart(absent);
}
