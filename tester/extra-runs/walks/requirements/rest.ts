/**
 * What a walk requires of servers that get no further work. A new command often mends a field that is stuck, so none
 * comes between the cause and the look. A demand about traffic takes short looks first, and only a long one counts.
 * Each returns false if the run gave it no chance to check.
 *
 * A check looks after the late messages, and sometimes while every call to an absent server fails at once. A walk of a
 * service with snapshots ends with 20 writes at once, and then rests.
 */
import { BACK_OFF_MAX_MS, SETTLE_MS } from "../../../engine/cluster/bounds";
import { Demands } from "../../../engine/cluster/demands";
import { COUNTED_SECONDS } from "../../../engine/cluster/idle-limits";
import { CALL_DEADLINE_MS } from "../../../engine/net/calls";
import type { NetworkProfile } from "../../../engine/net/profile";
import { ALL_PPM } from "../../../engine/sim/random";
import { ACTIVE_CLERKS_MAX } from "../../scripting/clerk-workload";
import { HEARTBEAT_MS, type NodeId, type ScriptContext } from "../../scripting/kit";
import { demandShortLog } from "./short-log";
import { countTraffic, demandIdleTraffic, describeTraffic, type Traffic } from "./traffic";

/** The lengths of the short looks. The first may still see the retries that the faults have caused. */
const GLANCES_SECONDS = [HEARTBEAT_MS / 1_000, (2 * HEARTBEAT_MS) / 1_000];

/** Whether some link is suspicious in each of the short looks. */
async function staysSuspicious(
  context: ScriptContext,
  receivers: readonly NodeId[],
  isSuspicious: (link: Traffic) => boolean,
): Promise<boolean> {
  for (const seconds of GLANCES_SECONDS)
    if (!(await countTraffic(context, seconds, receivers)).some(isSuspicious)) return false;
  return true;
}

/** Whether the healthy servers have a leader, and have all applied the last command. */
function isAtRest({ cluster }: ScriptContext): boolean {
  const members = cluster.healthy()!;
  const last = cluster.taken.at(-1);
  if (last === undefined || cluster.claimant(members) === undefined) return false;
  return members.every((id) => cluster.commandAt(id, last.index) === JSON.stringify(last.command));
}

/** Requires servers that have finished their work to send each other only heartbeats. */
export async function demandRest(context: ScriptContext): Promise<boolean> {
  const { cluster } = context;
  if (!isAtRest(context)) return false;
  if (!(await staysSuspicious(context, cluster.healthy()!, ({ count, copies, most }) => copies > 0 || count > most)))
    return true;
  cluster.step("all healthy servers have applied the last command, and no new one follows");
  await cluster.sleep(CALL_DEADLINE_MS + BACK_OFF_MAX_MS);
  return isAtRest(context) && demandIdleTraffic(context);
}

/** Returns a network that loses every message from these servers to those. Such a call fails within milliseconds. */
function withLostLinks(profile: NetworkProfile, from: readonly NodeId[], to: readonly NodeId[]): NetworkProfile {
  const lost = { ...profile, losePpm: ALL_PPM };
  return { ...profile, links: Object.fromEntries(from.flatMap((a) => to.map((b) => [`${a}>${b}`, lost]))) };
}

/** Lets every call to a server outside the majority fail at once, and requires a pause before each retry. */
export async function demandPausedRetries(context: ScriptContext): Promise<boolean> {
  const { cluster } = context;
  const members = cluster.healthy()!;
  const absent = context.except(...members);
  if (absent.length === 0) return false;
  const { profile } = cluster.network;
  cluster.become(withLostLinks(profile, members, absent));
  if (await staysSuspicious(context, absent, ({ count, most }) => count > 2 * most)) {
    cluster.step(`every call to ${absent.map((id) => cluster.name(id)).join(" or ")} fails at once`);
    await cluster.sleep(SETTLE_MS);
    const why = "to a server that doesn't answer, the limit allows for the heartbeats plus one delayed retry for each";
    for (const link of await countTraffic(context, COUNTED_SECONDS, absent))
      new Demands(cluster).atMost(2 * link.most, link.count, describeTraffic(context, link), why);
  }
  cluster.become(profile);
  return true;
}

/** Lets many clerks write at once, more than a log may hold, and requires short logs although no request follows. */
export async function demandShortLogAfterBurst(context: ScriptContext): Promise<boolean> {
  const { workload, traits } = context;
  await workload.writeAtOnce!(ACTIVE_CLERKS_MAX, traits.maxRaftState / 2);
  await workload.demandAnswers!();
  return demandShortLog(context);
}
