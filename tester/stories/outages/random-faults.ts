/**
 * Aims random faults at what has just happened. A swarm injects faults at random times, so most of them hit an idle
 * cluster. This story instead waits for an election, a save or a commit, and hits that server right then.
 */
import type { Server } from "../../engine/cluster/server";
import { drawCrash } from "../../engine/faults/crash-plans";
import { repeatSome } from "../../engine/faults/swarm";
import { EVENLY, OFTEN, SOMETIMES, type NodeId, type Stage, type Story } from "../kit";
import { ELECTION_MS, HEARTBEAT_MS, ROUND_TRIP_MS } from "../times";

/** One fault. `target` has just changed, and `other` is a random peer, if it has one. */
type FaultMove = (stage: Stage, target: NodeId, other: NodeId) => unknown;

const STEPS = 12;

/** The possible weights of a move. Some plays never use the move, and others use it heavily. */
const WEIGHTS = [0, 0, 1, 1, 4];

/** Half of the time, only this many of the latest requests may arrive again. */
const RECENT = 20;

const ISOLATIONS: readonly FaultMove[] = [
  (stage, target, other) => isolate(stage, stage.dice.pick([target, other])),
  (stage, target) => isolate(stage, stage.cluster.claimant() ?? target),
];

const OTHER_MOVES: readonly FaultMove[] = [
  ...ISOLATIONS,
  (stage) => stage.split(),
  ({ cluster, dice }, target, other) => (dice.chance(EVENLY) ? cluster.cut(target, other) : cluster.cut(other, target)),
  ({ cluster }) => cluster.heal(),
  (stage, target, other) => stage.hold(stage.dice.pick([{ from: other, to: target }, { from: target }])),
  (stage, target) => stage.hold({ to: target, part: "answer" }),
  ({ cluster, dice, past }) => repeatSome(cluster, past.requests().slice(dice.pick([0, -RECENT]))),
  ({ cluster, dice }, target, other) => cluster.pause(dice.pick([target, other])),
  pauseAll,
  (stage, target) => bounce(stage, [target]),
  (stage) => bounce(stage, stage.dice.sample(stage.servers, stage.dice.int(2, stage.servers.length + 1))),
  ({ cluster, dice, setting }, target) => setting.survivesCrashes && cluster.crashWithin(target, drawCrash(dice)),
];

/** The properties of a server that the story can watch for a change, with and without a leader. */
const WATCHED: Record<"led" | "unled", readonly ((server: Readonly<Server>) => unknown)[]> = {
  led: [({ disk }) => disk.state, ({ applied }) => applied, ({ applied }) => applied],
  unled: [({ term }) => term, ({ isLeader }) => isLeader, ({ isLeader }) => isLeader],
};

export const randomFaults: Story = {
  name: "random-faults",
  summary: "injected several random faults in a row",
  family: "random faults",
  serversMin: 1,
  walks: { elections: 2, log: 3, service: 2 },
  async play(stage) {
    const { cluster, dice, servers } = stage;
    const moves = [...ISOLATIONS, ...OTHER_MOVES.flatMap((move) => Array<FaultMove>(dice.pick(WEIGHTS)).fill(move))];
    for (let step = 0; step < STEPS; step++) {
      await stage.workload.work();
      const target = await nextStateChange(stage);
      cluster.beginRandomFault();
      if (dice.chance(SOMETIMES)) stage.release();
      await stage.wake(servers.filter((id) => !cluster.isUp(id) || dice.chance(EVENLY)));
      if (dice.chance(OFTEN)) await dice.pick(moves)(stage, target, dice.shuffle(stage.except(target))[0] ?? target);
    }
    cluster.callOffCrashes();
  },
};

/** Waits until a server's state changes. Returns that server, or a random one if nothing changed. */
async function nextStateChange({ cluster, dice, servers }: Stage): Promise<NodeId> {
  const leader = cluster.claimant();
  const isLed = leader !== undefined && cluster.reachesMajority(leader);
  const watched = dice.pick(isLed ? WATCHED.led : WATCHED.unled);
  const before = servers.map((id) => watched(cluster.server(id)));
  const changed = (): NodeId | undefined => servers.find((id, i) => watched(cluster.server(id)) !== before[i]);
  await cluster.untilOver(() => changed() !== undefined, isLed ? HEARTBEAT_MS : ELECTION_MS);
  const target = changed() ?? dice.pick(servers);
  if (dice.chance(EVENLY))
    await cluster.sleep(dice.int(1, dice.pick([ROUND_TRIP_MS, ROUND_TRIP_MS, 3 * HEARTBEAT_MS])));
  return target;
}

/** Partitions the server into a minority. The other servers stay connected, so the cluster continues without it. */
function isolate(stage: Stage, id: NodeId): void {
  const { dice, servers, majority } = stage;
  const minority = [id, ...dice.sample(stage.except(id), dice.int(0, Math.max(0, servers.length - majority - 1)))];
  if (servers.length > 1) stage.split(minority, stage.except(...minority));
}

/** Pauses all servers until their timers are overdue, so that several start an election in the same term. */
async function pauseAll({ cluster, servers }: Stage): Promise<void> {
  for (const id of servers) cluster.pause(id);
  await cluster.sleep(ELECTION_MS);
  for (const id of servers) cluster.resume(id);
}

/** Crashes the servers and restarts them immediately, while earlier messages are still in transit. */
export async function bounce({ cluster, setting }: Stage, servers: readonly NodeId[]): Promise<void> {
  if (!setting.survivesCrashes) return;
  for (const id of servers) cluster.crash(id);
  await cluster.restart(...servers);
}
