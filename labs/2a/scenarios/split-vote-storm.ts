import {
  ARRIVAL_MS,
  ELECTION_GRACE_MS,
  isUnasked,
  LEADER_WITHIN_MS,
  reliable,
  scenario,
  SAVED_MS,
  type Message,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { anotherLeads } from "../../shared/change-of-leader";
import { USUAL_HEARTBEAT_MS } from "../../shared/messages";

/**
 * How long the servers stay isolated. One round uses `LONG_APART_MS` instead, to check that a candidate doesn't slow down after
 * it has lost many elections.
 */
const APART_MS = [300, 1_500] as const;
const LONG_APART_MS = 20_000;

/**
 * Isolates every server until all are candidates with similar terms, and then reconnects them at once. Votes are split, but the
 * cluster must still elect a leader, and at most one per term (Raft §5.2).
 */
export default scenario(
  "split votes",
  {
    points: 5,
    goals: ["re-election"],
    servers: 5,
    network: reliable,
    promises: ["disconnect", "partition", "hold", "pause"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    const long = cluster.dice.int(0, 3);
    for (let round = 0; round < 4; round++) {
      cluster.partition(...cluster.servers.map((server) => [server]));
      await cluster.sleep(round === long ? LONG_APART_MS : cluster.dice.int(...APART_MS));
      cluster.heal();
      await demands.leader();
    }
    await askAtOnce(stage);
    await anotherLeads(stage);
    await demands.calm(ELECTION_GRACE_MS);
  },
);

/**
 * Forces a split vote, which timers rarely cause on their own. Disconnects the leader, pauses two servers right after they ask
 * for votes, and delivers their requests together.
 */
async function askAtOnce({ cluster, demands }: ScenarioContext): Promise<void> {
  await cluster.sleep(USUAL_HEARTBEAT_MS);
  const leader = await demands.leader();
  const { term } = cluster.server(leader);
  cluster.disconnect(leader);
  // Hold only real vote requests. The sender of a pre-vote hasn't raised its term, so pre-votes get through.
  const isForVotes = (message: Message): boolean => isUnasked(message) && cluster.server(message.from).term > term;
  const requests = cluster.hold({ from: cluster.except(leader), where: isForVotes });
  const candidates: NodeId[] = [];
  const next = (): NodeId | undefined => requests.caught.find(({ from }) => !candidates.includes(from))?.from;
  for (const mark of ["the first candidate asks for votes", "the second candidate asks for votes"]) {
    if (!(await cluster.reach(mark, () => next() !== undefined, LEADER_WITHIN_MS))) break;
    candidates.push(next()!);
    cluster.pause(candidates.at(-1)!);
  }
  await cluster.sleep(ARRIVAL_MS);
  cluster.release(requests, (caught) => cluster.dice.shuffle(caught));
  await cluster.sleep(SAVED_MS);
  for (const id of candidates) cluster.resume(id);
  await demands.leader();
  cluster.reconnect(leader);
}
