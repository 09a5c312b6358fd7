/** Stories that check that a server is fully functional after it misses many entries and catches up. */
import { SETTLE_MS } from "../../../../engine/cluster/bounds";
import type { Capture } from "../../../../engine/cluster/verbs";
import type { RunView } from "../../../../laws/goals/run-view";
import { demandCatchingUp } from "../../../scripting/checks/silence";
import { MANY_ENTRIES, extendLog } from "../../../scripting/log-steps";
import {
  EVENLY,
  goal,
  HEARTBEAT_MS,
  OFTEN,
  ROUND_TRIP_MS,
  USUALLY,
  type NodeId,
  type ScriptContext,
  type Story,
} from "../../../scripting/kit";

/** The stories that follow this one in an audit: old client requests arrive again, and then progress is demanded. */
const OLD_REQUESTS = ["old-requests", "silence"];

/** A server catches up without any new command, and then starts an election. */
export const caughtUp: Story = {
  name: "caught-up",
  summary: "cut one server off and then let it start an election",
  family: "outages",
  goals: [
    goal("a server becomes leader after it was cut off", (run) =>
      run.all("state").some(({ server, isLeader, n }) => isLeader && wasCutOff(run, server, n)),
    ),
  ],
  audits: {
    log: [["silence"], ["slow-service", "silence"]],
    // In a second round, the clerks already have their sessions and know the leader.
    service: [OLD_REQUESTS, ["caught-up", "caught-up", "silence"]],
    groups: [OLD_REQUESTS, OLD_REQUESTS, OLD_REQUESTS],
  },
  prefers: "compacts",
  async play(context, firstLeader) {
    const { absent } = await playAbsence(context, firstLeader);
    await context.endFaults();
    await demandCatchingUp(context);
    const currentLeader = await context.waitForLeader();
    await context.untilCaughtUp([absent], currentLeader, SETTLE_MS);
    if (currentLeader !== absent) await context.electFirst(context.majorityWith([absent], currentLeader));
  },
};

/** The absent server hears from a leader again, but too briefly to catch up. */
export const halfCaughtUp: Story = {
  name: "half-caught-up",
  summary: "cut one server off and then briefly connected it to a leader",
  family: "outages",
  goals: [
    goal("a server hears from a leader after it was cut off", (run) =>
      run.deliveries.some(({ to, sent, sender }) => sender.isLeader && wasCutOff(run, to, sent.n)),
    ),
  ],
  audits: { log: [["silence"], ["loss"]] },
  async play(context, firstLeader) {
    const { absent, leader } = await playAbsence(context, firstLeader);
    context.split();
    await context.cluster.sleep(ROUND_TRIP_MS);
    await context.connectBriefly(absent, leader);
  },
};

/** Disconnects a server while the others continue. Returns that server, and the leader of the others. */
async function playAbsence(context: ScriptContext, firstLeader: NodeId): Promise<{ absent: NodeId; leader: NodeId }> {
  const { cluster, rng, workload } = context;
  await workload.readRecentKeys?.();
  const wasBusy = !cluster.hasService && rng.chance(EVENLY);
  if (wasBusy) await sendBurst(context, firstLeader);
  // A former leader also has the most old requests of clients that can arrive again.
  const absent = rng.chance(wasBusy || cluster.hasService ? USUALLY : OFTEN)
    ? firstLeader
    : rng.pick(context.except(firstLeader));
  const rest = context.except(absent);
  context.split(rest);
  if (absent === firstLeader && cluster.groups === undefined) await workload.offer(absent, rng.int(wasBusy ? 1 : 0, 2));
  cluster.disconnect(absent);
  if (rng.chance(EVENLY)) cluster.pause(absent);
  const leader = await context.waitForLeader(rest);
  await extendLog(context, leader);
  // Often change the leader, because a new leader doesn't know how far behind the absent server is.
  return {
    absent,
    leader: rng.chance(wasBusy ? USUALLY : EVENLY) ? await electSuccessor(context, leader, absent) : leader,
  };
}

/**
 * Gives the leader many commands. Usually drops the last replies, so that the leader can't tell who has the entries.
 */
async function sendBurst(context: ScriptContext, leader: NodeId): Promise<void> {
  const { cluster, rng, workload, past } = context;
  await cluster.sleep(2 * ROUND_TRIP_MS);
  const losesReplies = rng.chance(USUALLY);
  if (losesReplies) for (const id of context.except(leader)) cluster.cut(id, leader);
  const sent = cluster.capture({ from: leader, part: "request", where: ({ text }) => text.includes(past.label) });
  if (await workload.offer(leader, MANY_ENTRIES)) {
    const lastCommand = past.events.filter((event) => event.kind === "start").at(-1)?.command ?? "";
    await cluster.sleep(rng.pick([1, 3]) * HEARTBEAT_MS);
    // The leader hasn't sent its last command yet, so it is waiting for replies to its first batches.
    if (losesReplies && !sent.seen.some(({ text }) => text.includes(lastCommand)))
      await loseReplies(context, leader, sent);
  }
  sent.close();
}

/**
 * Drops only the replies to requests with entries. A leader that sends small batches needs the other replies to
 * proceed.
 */
async function loseReplies({ cluster }: ScriptContext, leader: NodeId, sent: Capture): Promise<void> {
  cluster.heal();
  const replies = cluster.hold({
    to: leader,
    part: "reply",
    where: ({ call }) => sent.seen.some((request) => request.call === call),
  });
  await cluster.sleep(2 * HEARTBEAT_MS);
  replies.drop();
}

/** Makes the connected servers hold a new election. Returns the leader as soon as it is elected. */
async function electSuccessor(context: ScriptContext, leader: NodeId, absent: NodeId): Promise<NodeId> {
  const { cluster, rng } = context;
  // With PreVote, a reachable leader is never deposed, so include the leader only if it is needed for a majority.
  const followers = rng.shuffle(context.except(absent, leader));
  const members = followers.length >= context.majority ? followers : [...followers, leader];
  // Give the followers time to learn what is committed.
  await cluster.sleep(HEARTBEAT_MS);
  return context.elect(members);
}

function wasCutOff(run: RunView, server: NodeId, before: number): boolean {
  const cut = run.all("fault").find((fault) => fault.verb === "disconnect");
  return cut?.verb === "disconnect" && cut.nodes.includes(server) && before > cut.n;
}
