/** One episode of a random walk. It steers the cluster into a state where protocols are fragile, with random details. */
import type { Message } from "../net/message";
import { drawCrash } from "./crash-plans";
import { ELECTION_MS, HEARTBEAT_MS, ROUND_TRIP_MS } from "./walk-moves";
import { busy, nextLeader, type Features, type Stage } from "./walk-stage";
import {
  answersOfAnEarlierLead,
  deposedReader,
  lostAnswers,
  oldVotes,
  partlyConnectedLeaders,
  regainedLead,
  snapshotAhead,
} from "./walk-steered";

interface Episode {
  /** The text that is recorded in the trace when the episode starts. */
  title: string;
  play: (stage: Stage) => Promise<void>;
  /** How often the episode is picked: [without clerks, with clerks]. With clerks, elections are rarer: earlier labs test them. */
  weights: readonly [number, number];
  needs?: keyof Features;
}

const EPISODES: readonly Episode[] = [
  { title: "each leader reaches only some servers", play: partlyConnectedLeaders, weights: [3, 2] },
  { title: "several random faults in a row", play: ({ wander }) => wander(12), weights: [1, 1] },
  { title: "a leader is deposed and elected again", play: regainedLead, weights: [1, 3], needs: "commands" },
  { title: "a candidate's requests arrive late", play: lateCandidate, weights: [1, 0] },
  { title: "replies to clerks are lost", play: lostAnswers, weights: [0, 2] },
  { title: "replies to a leader arrive late", play: lateAnswers, weights: [1, 0] },
  { title: "a deposed leader receives a read", play: deposedReader, weights: [0, 2] },
  {
    title: "a leader receives replies from its earlier term",
    play: answersOfAnEarlierLead,
    weights: [1, 0],
    needs: "commands",
  },
  { title: "a follower's snapshot is ahead of the leader", play: snapshotAhead, weights: [2, 1], needs: "snapshots" },
  { title: "a link fails briefly", play: badLink, weights: [1, 1] },
  { title: "a bare majority commits", play: bareMajority, weights: [1, 1], needs: "commands" },
  { title: "votes from earlier elections arrive", play: oldVotes, weights: [1, 0] },
  { title: "a server catches up", play: catchingUp, weights: [1, 1] },
  { title: "leaders change quickly", play: shortTerms, weights: [1, 0] },
];

/** Returns the episodes that apply to a lab part. Each is repeated according to its weight, with the repeats evenly spaced. */
export function episodesWith(features: Features): Episode[] {
  const fitting = EPISODES.filter(({ needs }) => needs === undefined || features[needs]);
  const places = fitting.flatMap((episode, i) => {
    const weight = episode.weights[Number(features.clerks)];
    return Array.from({ length: weight }, (_, n) => ({ episode, at: (n + i / fitting.length) / weight }));
  });
  return places.sort((a, b) => a.at - b.at).map(({ episode }) => episode);
}

/** Pauses the first candidate while the others hold their own election in the same term, then delivers its vote requests. */
async function lateCandidate(stage: Stage): Promise<void> {
  const { cluster, walker, leader, mayCrash, strike } = stage;
  const { dice } = cluster;
  const { term } = cluster.server(leader);
  const isOld = ({ from }: Message): boolean => cluster.server(from).term <= term;
  const silence = cluster.hold({ from: leader, where: isOld });
  const asked = cluster.hold({
    from: cluster.except(leader),
    where: (message) => !isOld(message) && message.from === (asked.caught[0] ?? message).from,
  });
  await cluster.reachEditable("a candidate's request is held", () => asked.caught.length > 0, 2 * ELECTION_MS);
  const candidate = asked.caught[0]?.from ?? stage.follower;
  const others = cluster.except(candidate);
  cluster.pause(candidate);
  const news = cluster.hold({ to: candidate, where: ({ isAnswer }) => !isAnswer });
  if (mayCrash && dice.chance(300_000)) cluster.crashWithin(dice.pick(others), drawCrash(dice));
  silence.close();
  walker.hold({ from: leader, where: (message) => isOld(message) && !message.isAnswer });
  await nextLeader(cluster);
  const target = dice.pick(others);
  if (dice.chance(500_000)) await busy(stage, 1);
  await (mayCrash && dice.chance(500_000) ? walker.make("bounce", target) : strike(target));
  if (dice.chance(300_000)) await nextLeader(cluster);
  if (mayCrash) await cluster.restart(...others);
  cluster.heal();
  cluster.release(asked);
  await cluster.sleep(ROUND_TRIP_MS);
  cluster.resume(candidate);
  await busy(stage, 1);
  for (const hold of [silence, news]) cluster.release(hold);
}

/** Delivers old replies to a leader after another server has taken over, or after it has become leader again. */
async function lateAnswers(stage: Stage): Promise<void> {
  const { cluster, leader, wander } = stage;
  const { dice } = cluster;
  const others = cluster.except(leader);
  const late = cluster.hold({ from: others, to: leader, part: "answer" });
  await busy(stage, dice.int(0, 3));
  await cluster.reachEditable("a reply to the leader is held", () => late.caught.length > 0, HEARTBEAT_MS);
  late.close();
  cluster.partition([leader], others);
  if (dice.chance(300_000)) cluster.pause(leader);
  await nextLeader(cluster);
  await busy(stage, dice.int(1, 6));
  cluster.heal();
  if (dice.chance(300_000)) await wander(4);
  else for (const id of others) cluster.cut(leader, id);
  const { nowUs } = cluster;
  const news = cluster.hold({ from: others, to: leader, where: ({ sentAtUs }) => sentAtUs >= nowUs });
  await busy(stage, 1);
  cluster.resume(leader);
  cluster.release(late);
  await busy(stage, 2);
  cluster.release(news);
}

/** Holds or drops the messages in one direction, too briefly to cause an election. */
async function badLink(stage: Stage): Promise<void> {
  const { cluster, walker, leader, follower } = stage;
  const { dice } = cluster;
  await busy(stage, dice.int(0, 1));
  const [isOutward, isLost] = [dice.chance(500_000), dice.chance(500_000)];
  for (const id of dice.pick([[follower], cluster.except(leader)])) {
    const [from, to] = isOutward ? [leader, id] : [id, leader];
    if (isLost) cluster.cut(from, to);
    else walker.hold({ from, to });
  }
  await busy(stage, dice.pick([0, 1, 3, 12]));
  await cluster.sleep(dice.pick([1, HEARTBEAT_MS]));
  await busy(stage, dice.int(0, 1));
  if (dice.chance(300_000)) await stage.strike(follower);
}

/** Lets the leader commit with a bare majority, and hits one follower in that majority with a fault right at the commit. */
async function bareMajority(stage: Stage): Promise<void> {
  const { cluster, walker, leader, follower, mayCrash, work, strike } = stage;
  const { dice, size, majority } = cluster;
  cluster.disconnect(...dice.sample(cluster.except(leader, follower), size - majority));
  await busy(stage, dice.int(0, 3));
  const { applied } = cluster.server(leader);
  await work();
  await cluster.reachEditable("a bare majority commits", () => cluster.server(leader).applied > applied, HEARTBEAT_MS);
  if (mayCrash && dice.chance(500_000)) return walker.make(dice.pick(["bounce", "bounce several"]), follower);
  await strike(follower);
  await busy(stage, 1);
}

/** Reconnects a server that missed many entries, and hits it with a fault during its first few messages. */
async function catchingUp(stage: Stage): Promise<void> {
  const { cluster, walker, leader, follower, mayCrash, strike, wander } = stage;
  const { dice } = cluster;
  const absent = dice.pick([leader, follower]);
  cluster.partition([absent], cluster.except(absent));
  await busy(stage, dice.pick([1, 4, 10]));
  if (absent === leader) {
    await nextLeader(cluster);
    await busy(stage, dice.pick([1, 4, 10]));
  }
  cluster.heal();
  if (mayCrash && dice.chance(300_000)) await walker.make("crash within", absent);
  const answers = cluster.capture({ from: absent, part: "answer" });
  const wanted = dice.int(1, 5);
  await cluster.reachEditable("the returning server replies", () => answers.seen.length >= wanted, 2 * HEARTBEAT_MS);
  answers.close();
  await strike(absent);
  await wander(dice.int(0, 2));
}

/** Isolates each leader before or soon after its first messages, so that the logs diverge in many ways. */
async function shortTerms(stage: Stage): Promise<void> {
  const { cluster, walker, leader, work } = stage;
  const { dice } = cluster;
  for (let terms = dice.int(2, 5); terms > 0; terms--) {
    await walker.make("isolate leader", leader);
    await work();
    await nextLeader(cluster);
    if (dice.chance(500_000)) await cluster.sleep(dice.int(1, 3 * ROUND_TRIP_MS));
  }
}
