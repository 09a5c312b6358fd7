/** The change in which a candidate's votes become stale, because it runs again. */
import { isUnsolicited, SAVED_MS } from "../../engine/faults/steering";
import type { Message } from "../../engine/net/message";
import { closeWhenAnswered, type ClusterChange } from "./changes";
import { ELECTION_MS, ROUND_TRIP_MS, type NodeId, type Stage } from "../kit";

/** A follower runs for leader, gets no answer, and runs again. */
export const secondCampaign: ClusterChange = async (stage, leader) => {
  const { cluster, dice } = stage;
  const [candidate, ...voters] = dice.shuffle(stage.except(leader));
  stage.split([candidate, ...voters]);
  cluster.pause(leader);
  const hasPreVote = await asksInSameTerm(stage, candidate, voters);
  if (hasPreVote) await passPreVote(stage, candidate, voters);
  const votes = cluster.hold({ from: voters, to: candidate });
  const { nowUs } = cluster;
  await cluster.sleep(ROUND_TRIP_MS);
  for (const id of voters) cluster.resume(id);
  // A surplus pre-vote may arrive first, and a vote may wait for a save.
  await cluster.sleep(SAVED_MS);
  await closeWhenAnswered(stage, votes);
  // A candidate that asks again in the same term would win.
  const asked = stage.past.requests().filter(({ from, sentAtUs }) => from === candidate && sentAtUs >= nowUs);
  const isRetry = ({ method, text }: Message): boolean =>
    asked.some((each) => each.method === method && each.text === text);
  const retries = cluster.hold({
    from: candidate,
    part: "request",
    where: (message) => hasPreVote && isRetry(message),
  });
  await (hasPreVote ? passPreVote : timeOutAlone)(stage, candidate, voters);
  retries.drop();
  return [votes];
};

/**
 * Pauses the voters until the candidate asks them. Returns whether it has kept its term, as a program with PreVote
 * does.
 */
async function asksInSameTerm({ cluster }: Stage, candidate: NodeId, voters: readonly NodeId[]): Promise<boolean> {
  const { term } = cluster.server(candidate);
  for (const id of voters) cluster.pause(id);
  const asked = cluster.capture({ from: candidate, to: voters, where: isUnsolicited });
  await cluster.waitUpTo(2 * ELECTION_MS, () => asked.seen.length > 0);
  asked.close();
  return cluster.server(candidate).term === term;
}

/** Lets the voters answer, but not campaign, until the candidate enters a new term. */
async function passPreVote(stage: Stage, candidate: NodeId, voters: readonly NodeId[]): Promise<void> {
  const rivalry = stage.cluster.hold({ from: voters, where: isUnsolicited });
  for (const id of voters) stage.cluster.resume(id);
  await untilNewTerm(stage, candidate);
  rivalry.drop();
}

/** Pauses the voters until the candidate enters a new term. */
async function timeOutAlone(stage: Stage, candidate: NodeId, voters: readonly NodeId[]): Promise<void> {
  const { cluster } = stage;
  for (const id of voters) cluster.pause(id);
  if (await untilNewTerm(stage, candidate)) return;
  // Some protocols leave a term only after they have heard from a majority in it.
  for (const id of voters) cluster.resume(id);
  await stage.leaderOf([candidate, ...voters]);
  await cluster.sleep(ROUND_TRIP_MS);
  await asksInSameTerm(stage, candidate, voters);
}

function untilNewTerm({ cluster }: Stage, id: NodeId): Promise<boolean> {
  const { term } = cluster.server(id);
  return cluster.until(() => cluster.server(id).term > term, 2 * ELECTION_MS);
}
