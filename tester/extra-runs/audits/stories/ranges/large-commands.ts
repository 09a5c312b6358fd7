/**
 * A story that checks that the largest commands get through among small ones, and so do the snapshots that hold them.
 */
import { compact } from "../../../scripting/log-steps";
import { ELECTION_MS, goal, type NodeId, type ScriptContext, type Story } from "../../../scripting/kit";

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
  replacedBy: ["kilobytes"],
  async play(context, leader) {
    const absent = context.rng.pick(context.except(leader));
    context.keepOnly(context.except(absent));
    for (const bytes of [0, LARGE_BYTES, 0, LARGE_BYTES]) await context.workload.offer(leader, 1, bytes);
    await context.commit(leader, 1);
    if (context.traits.compacts) await interruptTransfer(context, leader, absent);
  },
};

/** The follower restarts after it has answered a large request, which may be the first piece of a snapshot. */
async function interruptTransfer(context: ScriptContext, leader: NodeId, absent: NodeId): Promise<void> {
  const { cluster } = context;
  await compact(context, leader, [leader]);
  const large = cluster.capture({ from: leader, to: absent, where: ({ text }) => text.length > LARGE_BYTES / 100 });
  const answers = cluster.capture({ from: absent, to: leader, where: () => large.seen.length > 0 });
  await context.endFaults();
  await cluster.untilOver(() => answers.seen.length > 0, ELECTION_MS);
  for (const capture of [large, answers]) capture.close();
  if (!context.traits.survivesCrashes) return;
  cluster.crash(absent);
  await cluster.restart(absent);
}
