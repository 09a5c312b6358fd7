/**
 * A story that checks that a service tells many clerks (clients) apart. One misses its reply, and retries after all the
 * others have been served.
 */
import { CLERKS_IN_ALL, DIMENSIONS } from "../../../../engine/trace/dimensions";
import { Operations } from "../../../scripting/operations";
import { goal, HEARTBEAT_MS, type Story } from "../../../scripting/kit";

export const manyClerks: Story = {
  name: "many-clerks",
  summary: `started ${CLERKS_IN_ALL} clerks, while an earlier one was waiting to retry`,
  family: "heavy loads",
  needs: ["hasRanges", "outlastsFaults"],
  goals: [
    goal(
      "many clerks get an answer",
      (run) => new Set(run.all("ok").map(({ server }) => server)).size >= CLERKS_IN_ALL,
    ),
  ],
  audits: { service: [["silence"]] },
  prefers: "compacts",
  isBasic: true,
  async play(context, leader) {
    const { cluster, workload, past } = context;
    const replies = cluster.hold({ from: leader, part: "reply", where: ({ to }) => to >= cluster.size });
    await context.commit(leader, 1);
    await cluster.waitUpTo(HEARTBEAT_MS, () => replies.caught.length > 0);
    cluster.disconnect(...new Operations(past.events).open("clerks").map(({ server }) => server));
    replies.drop();
    await workload.crowd?.(CLERKS_IN_ALL, DIMENSIONS.clerks.end);
  },
};
