/** A story that checks what the servers have saved: all of them crash and restart. */
import { goal, type Story } from "../kit";

export const reboot: Story = {
  name: "reboot",
  summary: "crashed and restarted servers",
  family: "crashes",
  needs: ["survivesCrashes"],
  goals: [goal("servers restart", (run) => run.all("boot").some(({ incarnation }) => incarnation > 1))],
  audits: { groups: [["old-requests", "silence"]] },
  keepsFaults: true,
  async play(context) {
    // A protocol that keeps its log in memory loses only as many servers as it tolerates.
    for (const id of context.rng.shuffle(context.servers)) context.cluster.crash(id);
    await context.endFaults();
  },
};
