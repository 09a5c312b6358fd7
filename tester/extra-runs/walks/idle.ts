/**
 * Provokes the mistakes that show only while servers get no work: needless elections, too many or too few messages, and
 * a long log. A new command often mends a field that is stuck, so none comes between the cause and the look. The
 * monitor of progress judges what happens.
 */
import { ALL_PPM } from "../../engine/sim/random";
import { DIMENSIONS } from "../../engine/trace/dimensions";
import { HEARTBEAT_MS, type ScriptContext } from "../scripting/kit";
import { mustProgress } from "../scripting/workload";

/** Each look is twice as long as the last, up to this. */
const LOOK_MAX_MS = 2_000;

/** This many writes make any log too long. */
const WRITES_MAX = 200;

/**
 * Lets the healthy servers idle for `firstMs`. While the monitor has doubts, they idle on until it has judged them, so
 * only a suspect costs time. Returns false if it could neither clear nor blame them.
 */
export async function letIdle(context: ScriptContext, firstMs: number): Promise<boolean> {
  const { cluster, servers } = context;
  const { progress } = cluster;
  if (!progress.isWatching || mustProgress(cluster, servers) === undefined) return false;
  const raisesDoubts = async (forMs: number): Promise<boolean> => {
    const hasDoubts = progress.watchDoubts(forMs);
    await cluster.untilOver(() => progress.isBreached, forMs);
    return hasDoubts();
  };
  if (!(await raisesDoubts(firstMs))) return true;
  context.failHangingCalls();
  await context.giveMissedSnapshots(cluster.healthy() ?? []);
  const endsAtMs = cluster.nowMs + progress.judgesWithinMs;
  for (let ms = Math.max(HEARTBEAT_MS, firstMs); cluster.nowMs < endsAtMs; ms *= 2)
    if (!(await raisesDoubts(Math.min(2 * ms, LOOK_MAX_MS)))) return true;
  return false;
}

/** Lets the servers idle while every call to a server outside the majority fails within milliseconds. */
export async function idleWhileCallsFail(context: ScriptContext): Promise<boolean> {
  const { cluster, servers } = context;
  const members = mustProgress(cluster, servers) ?? servers;
  const absent = context.except(...members);
  if (absent.length === 0) return false;
  const { profile } = cluster.network;
  const dead = { ...profile, losePpm: ALL_PPM };
  const links = members.flatMap((from) => absent.map((to) => [`${from}>${to}`, dead] as const));
  cluster.become({ ...profile, links: Object.fromEntries(links) });
  const isJudged = await letIdle(context, HEARTBEAT_MS);
  cluster.become(profile);
  return isJudged;
}

/** Lets many clerks write at once, more than a log may hold. No request follows. */
export async function idleAfterBurst(context: ScriptContext): Promise<boolean> {
  const { cluster, servers, workload, traits } = context;
  const mayBurst = traits.maxRaftState > 0 && traits.walk?.writeApart !== undefined;
  if (!mayBurst || mustProgress(cluster, servers) === undefined) return false;
  await workload.writeAtOnce!(DIMENSIONS.clerks.end, traits.maxRaftState / 2);
  await workload.demandAnswers!();
  return letIdle(context, 0);
}

/** Writes until every healthy server has saved a new snapshot, so that a service which has stopped gets a long log. */
export async function idleAfterSnapshots(context: ScriptContext): Promise<void> {
  const { cluster, workload } = context;
  const members = cluster.healthy() ?? [];
  const leader = cluster.claimant(members);
  if (leader === undefined) return;
  const disks = members.map((id) => cluster.server(id).disk);
  const before = disks.map(({ snapshot }) => snapshot);
  await workload.fill(leader, WRITES_MAX, () => disks.every(({ snapshot }, i) => snapshot !== before[i]));
  await workload.demandAnswers?.();
  await letIdle(context, 0);
}
