/** A story that checks that many short outages of one follower leak nothing, such as a slot in a window of requests. */
import {
  EVENLY,
  goal,
  HEARTBEAT_MS,
  ROUND_TRIP_MS,
  type NodeId,
  type ScriptContext,
  type Story,
} from "../../../scripting/kit";

const OUTAGES = 48;

export const flapping: Story = {
  name: "flapping",
  summary: "cut one follower off dozens of times",
  family: "outages",
  goals: [goal("a follower's link loses a dozen messages", (run) => run.all("lose").length >= 12)],
  audits: { elections: [["silence"]], log: [["silence"]], service: [["silence"]] },
  prefers: "compacts",
  isBasic: true,
  replacedBy: ["losses"],
  async play(context, leader) {
    const follower = context.rng.pick(context.except(leader));
    for (let i = 0; i < OUTAGES; i++) await interruptLink(context, leader, follower);
    // A new leader would hide a follower that this one has given up on.
    context.keepOnly(context.majorityWith([leader, follower]));
    await context.workload.demandProgress();
  },
};

/** Loses the messages in one direction, too briefly to cause an election. Then the follower gets through again. */
export async function interruptLink(context: ScriptContext, leader: NodeId, follower: NodeId): Promise<void> {
  const { cluster, rng } = context;
  const [from, to] = rng.chance(EVENLY) ? [leader, follower] : [follower, leader];
  const lost = cluster.hold({ from, to });
  await context.workload.offer(leader, rng.int(1, 2));
  await cluster.untilOver(() => lost.caught.length > 0, HEARTBEAT_MS);
  await cluster.sleep(ROUND_TRIP_MS);
  lost.drop();
  const answers = cluster.capture({ from: follower, to: leader });
  await cluster.untilOver(() => answers.seen.length > 0, 2 * HEARTBEAT_MS);
  answers.close();
  await cluster.sleep(ROUND_TRIP_MS);
}
