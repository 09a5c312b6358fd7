/** Words a breach: what the servers owed, since when, and what lasted meanwhile. */
import { counted } from "../../base/text/counted";
import { SETTLE_MS } from "../../engine/cluster/bounds";
import { COUNTED_SECONDS, heartbeatLimit } from "../../engine/cluster/idle-limits";
import type { HealthyGroup } from "../../engine/cluster/progress";
import { formatSeconds, type EventData, type NodeId } from "../../engine/trace/event";
import type { Breach, MonitoredRun, TrafficRule } from "./requirement";

type Unmet = Extract<EventData, { kind: "unmet" }>;

/** A script may wait amid faults that no event shows, and its own retries look like new work. */
type Found = "watched" | "awaited";

/** Returns the event that reports a breach. @param groups those that owed it */
export function describeBreach(
  breach: Breach,
  groups: readonly HealthyGroup[],
  run: MonitoredRun,
  found: Found,
): Unmet {
  const { demand, servers, isBeyondLuck, sinceUs, index } = breach;
  return {
    kind: "unmet",
    demand,
    servers: [...servers],
    ...describeMiss(breach, groups, run),
    isBeyondLuck: isBeyondLuck || undefined,
    meanwhile: describeMeanwhile(breach, groups, run, found),
    debt: { sinceUs, index },
  };
}

function describeMiss(
  breach: Breach,
  groups: readonly HealthyGroup[],
  run: MonitoredRun,
): Omit<Unmet, "kind" | "demand" | "servers"> {
  const isAboutLog = "owed" in breach && breach.demand !== "leader";
  const [{ members }] = groups;
  const standing =
    breach.demand === "operation" && (run.setting.groups?.length ?? 1) > 1
      ? groups.flatMap((group) => describeLeader(run, group))
      : [...describeTerms(run, members), ...(isAboutLog ? describeApplied(run, members) : [])];
  switch (breach.demand) {
    case "calm": {
      const expected = `${run.name(breach.leader)} still leads term ${breach.term}, because its majority is healthy`;
      return { expected, got: standing.join("; ") };
    }
    case "same-term": {
      const term = `term ${breach.term} (${run.name(breach.leader)}'s term)`;
      return {
        expected: `all servers to be in ${term} within ${SETTLE_MS} ms of the election`,
        got: standing.join("; "),
      };
    }
    case "state-size": {
      const sizes = breach.servers.map((id, i) => `${run.name(id)} has ${breach.sizes[i]} bytes`);
      return { expected: `at most ${breach.limitBytes} bytes of Raft state: ${breach.why}`, got: sizes.join(", ") };
    }
    case "traffic":
      return describeTraffic(breach, run);
    default: {
      const { owed, limitMs, got = [], isTie, law } = breach;
      return {
        expected: `${owed} within ${limitMs} ms`,
        got: [got, standing].flat().join("; "),
        withinMs: limitMs,
        isTie,
        law,
      };
    }
  }
}

/** "at most 91 messages from S0 to S1 in 3 s: an idle leader may send each peer at most 30 per second" */
function describeTraffic(
  { rule, count, limit, link }: Breach & { demand: "traffic" },
  run: MonitoredRun,
): Pick<Unmet, "expected" | "got" | "traffic"> {
  const which = rule.name === "copies" ? " with an applied command" : "";
  const text = `messages from ${run.name(link.from)} to ${run.name(link.to)} in ${COUNTED_SECONDS} s${which}`;
  const bound = rule.name === "least" ? "lower" : "upper";
  const isIdle = !("commands" in rule) || rule.commands === 0 || undefined;
  return {
    expected: `at ${bound === "lower" ? "least" : "most"} ${limit} ${text}: ${describeRule(rule)}`,
    got: `${count} ${text}`,
    traffic: { bound, unit: "messages", link, isIdle },
  };
}

function describeRule(rule: TrafficRule): string {
  if (!("commands" in rule))
    return rule.name === "least"
      ? "a follower that gets no heartbeats starts an election"
      : "send each command to each peer about once";
  const retries = rule.name === "retries" ? ", and as many again to one that doesn't answer" : "";
  const work = rule.commands === 0 ? "" : `, plus a few for each of ${counted(rule.commands, "command")}`;
  return `${heartbeatLimit(1).why}${retries}${work}`;
}

/** Names the servers that share a fact together. A server without a replica has no such facts. */
function describeEach(
  run: MonitoredRun,
  servers: readonly NodeId[],
  factOf: (id: NodeId, many: boolean) => string,
): string[] {
  const plain = run.setting.groups?.flatMap((group) => (group.isPlain ? group.servers : [])) ?? [];
  const replicas = servers.filter((id) => !plain.includes(id));
  const alike = [...Map.groupBy(replicas, (id) => factOf(id, false)).values()];
  return alike.map((ids) => `${run.name(...ids)} ${factOf(ids[0], ids.length > 1)}`);
}

function describeLeader(run: MonitoredRun, { members }: HealthyGroup): string[] {
  const { name, isPlain } = run.setting.groups!.find(({ servers }) => servers.includes(members[0]))!;
  const leader = run.standing.leaderAmong(members);
  return isPlain ? [] : [leader === undefined ? `${name} has no leader` : `${run.name(leader.id)} leads ${name}`];
}

/** "S0 leads term 2", "S1, S2 are in term 1". Those in the leader's term go without saying. */
export function describeTerms(run: MonitoredRun, servers: readonly NodeId[]): string[] {
  const all = run.standing.servers;
  const leader = run.standing.leaderAmong(servers);
  const others = servers.filter((id) => all[id].term !== leader?.term);
  return describeEach(run, leader === undefined ? others : [leader.id, ...others], (id, many) => {
    const { isUp, isLeader, term } = all[id];
    const verb = many ? "are" : "is";
    return isUp ? `${isLeader ? "leads" : `${verb} in`} term ${term}` : `${verb} down`;
  });
}

export function describeApplied(run: MonitoredRun, servers: readonly NodeId[]): string[] {
  return describeEach(run, servers, (id) => `applied up to index ${run.standing.reached(id)}`);
}

/** "This was owed from 2.410 s on. Meanwhile S1, S3 were paused, and 41 more commands arrived." */
function describeMeanwhile(
  { demand, sinceUs }: Breach,
  groups: readonly HealthyGroup[],
  run: MonitoredRun,
  found: Found,
): string {
  const faults = [...groups.flatMap((group) => describeAbsent(run, group)), ...describeNetwork(run)];
  const facts = found === "awaited" ? faults : [...faults, ...describeWork(run, sinceUs)];
  const start =
    demand === "state-size" ? "The servers were idle" : demand === "traffic" ? "The count ran" : "This was owed";
  const since = `${start} from ${formatSeconds(sinceUs)} on.`;
  const lasted = facts.length > 1 ? `${facts.slice(0, -1).join(", ")}, and ${facts.at(-1)}` : facts.at(0);
  if (lasted === undefined && found === "awaited") return since;
  return `${since} Meanwhile ${lasted ?? "all servers and links were healthy"}.`;
}

function describeAbsent(run: MonitoredRun, { servers, members }: HealthyGroup): string[] {
  const fateOf = (id: NodeId): string => {
    const { isUp, isRunning } = run.standing.servers[id];
    if (!isRunning) return isUp ? "paused" : "down";
    return run.standing.links.isOpen(members[0], id) ? "unable to reply" : "cut off";
  };
  const absent = servers.filter((id) => !members.includes(id));
  return describeEach(run, absent, (id, many) => `${many ? "were" : "was"} ${fateOf(id)}`);
}

function describeNetwork({ standing }: MonitoredRun): string[] {
  const { isLossy, isOrdinary, delayMs } = standing.quality;
  if (isOrdinary) return [];
  return [isLossy ? "some messages were lost" : `messages took up to ${delayMs} ms`];
}

function describeWork({ standing }: MonitoredRun, sinceUs: number): string[] {
  const countSince = (all: readonly { atUs: number }[]): number => all.filter(({ atUs }) => atUs > sinceUs).length;
  const commands = countSince(standing.accepted);
  const operations = countSince(standing.invoked);
  if (commands > 0) return [`${counted(commands, "more command")} arrived`];
  return operations > 0 ? [`clerks began ${counted(operations, "more operation")}`] : [];
}
