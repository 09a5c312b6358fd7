/**
 * A walk draws stories from the boot, and requires progress after each. A long series of faults would hide a stuck
 * server, because the next election or crash would free it.
 */
import type { ClusterEngine } from "../engine/cluster/cluster";
import { Demands } from "../engine/cluster/demands";
import { drawProfile, endCrashes, healMajority } from "../engine/faults/swarm";
import { reliable, unreliable, type NetworkProfile } from "../engine/net/profile";
import { STORIES } from "./library";
import { EVENLY, RARELY, SOMETIMES } from "./odds";
import type { Setting } from "./setting";
import { Stage } from "./stage";
import { fits, playStory, SERVERS_MIN, type Story } from "./story";
import { HEARTBEAT_MS, ROUND_TRIP_MS } from "./times";

export interface Route {
  /** The number of stories. */
  length: number;
  /** Distinguishes walks that share a seed. If set, stories aren't picked at random, but in order from this index. */
  draw?: number;
}

export async function walk(cluster: ClusterEngine, setting: Setting, { length, draw }: Route): Promise<void> {
  const { dice, servers, events = [] } = cluster;
  const deck = deckFor({ ...setting, servers: cluster.size });
  const { seen } = cluster.capture({ to: servers, part: "request" });
  const stage = new Stage(cluster, servers, setting, { events, requests: () => seen, label: "set id" });
  if (draw !== undefined) dice.restart(0, draw);
  for (let i = 0; i < length; i++) {
    cluster.beginRandomFault();
    const story = draw === undefined ? dice.pick(deck) : deck[(draw + i) % deck.length];
    cluster.step(story.summary);
    if (dice.chance(RARELY)) cluster.become(dice.pick([drawProfile, drawPriorities])(cluster));
    await playStory(stage, story);
    // Let replies in transit reach their clerks, since they may reveal a violation.
    if (cluster.hasService) await cluster.sleep(ROUND_TRIP_MS / 2);
    cluster.beginRandomFault();
    await settle(stage);
  }
}

/** Returns the stories of a walk. Each is repeated according to its weight, with the repeats evenly spaced. */
export function deckFor(setting: Setting): Story[] {
  const fitting = STORIES.filter((story) => story.walks?.[setting.subject] && fits(story, setting));
  const places = fitting.flatMap((story, i) => {
    const weight = story.walks?.[setting.subject] ?? 0;
    return Array.from({ length: weight }, (_, n) => ({ story, at: (n + i / fitting.length) / weight }));
  });
  return places.sort((a, b) => a.at - b.at).map(({ story }) => story);
}

/** Requires progress from a random majority, often without the leader, and then from all servers. */
async function settle(stage: Stage): Promise<void> {
  const { cluster, dice, servers } = stage;
  for (const id of servers) cluster.resume(id);
  if (stage.setting.survivesCrashes) await endCrashes(cluster);
  const leader = cluster.claimant();
  if (leader !== undefined && servers.length >= SERVERS_MIN && dice.chance(SOMETIMES)) {
    cluster.become(reliable);
    cluster.heal();
    cluster.disconnect(leader);
  } else healMajority(cluster);
  await demandProgress(stage);
  if (cluster.healthy()?.length === cluster.size) return;
  cluster.heal();
  await demandProgress(stage);
}

async function demandProgress({ cluster, dice, setting, workload }: Stage): Promise<void> {
  // Check the leader's last command first. A new command would commit it too, and hide that the leader made no progress
  // on it.
  if (setting.subject === "log" && dice.chance(EVENLY)) {
    const demands = new Demands(cluster);
    const leader = await demands.leader();
    await demands.appliedWhileLeading(leader, cluster.taken.filter(({ server }) => server === leader).at(-1));
  }
  await workload.demandAnswers?.();
  await workload.demandProgress();
  if (setting.subject === "elections") await cluster.sleep(HEARTBEAT_MS);
}

/**
 * Returns a network in which each link has its own fixed delay, so the same link wins every race unless a hold delays
 * it (Burckhardt et al., A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs, ASPLOS 2010).
 */
function drawPriorities({ dice, servers }: ClusterEngine): NetworkProfile {
  const links = servers.flatMap((from) => servers.map((to) => `${from}>${to}`));
  const paced = (paceUs: number): NetworkProfile => ({ ...reliable, minUs: paceUs, maxUs: paceUs });
  const paces = links.map((link) => [link, paced(dice.int(reliable.minUs, unreliable.maxUs))] as const);
  return { ...reliable, name: "a mix of fast and slow links", links: Object.fromEntries(paces) };
}
