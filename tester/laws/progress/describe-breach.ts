/** Words a breach: what the servers owed, since when, and what lasted meanwhile. */
import { counted } from "../../base/text/counted";
import { SETTLE_MS } from "../../engine/cluster/bounds";
import { COUNTED_SECONDS, heartbeatLimit } from "../../engine/cluster/idle-limits";
import { brief } from "../../engine/trace/brief";
import { formatSeconds, nameOf, type EventData, type NodeId, type TraceEvent } from "../../engine/trace/event";
import { formatCall } from "../../engine/trace/operations";
import type { Breach, MonitoredRun, TrafficRule } from "./requirement";
import type { ServerStanding } from "./standing";

type Unmet = Extract<EventData, { kind: "unmet" }>;

/** Returns the event that reports a breach. @param events the trace up to it */
export function describeBreach(breach: Breach, run: MonitoredRun, events: readonly TraceEvent[]): Unmet {
  const { demand, servers, isBeyondLuck } = breach;
  return {
    kind: "unmet",
    demand,
    servers: [...servers],
    ...describeMiss(breach, run),
    isBeyondLuck: isBeyondLuck || undefined,
    meanwhile: describeMeanwhile(breach, run, events),
  };
}

function names({ setting }: MonitoredRun, ...nodes: readonly NodeId[]): string {
  return nodes.map((node) => nameOf(node, setting.servers)).join(", ");
}

function describeMiss(breach: Breach, run: MonitoredRun): Pick<Unmet, "expected" | "got" | "withinMs" | "traffic"> {
  const got = describeStanding(run, breach.demand);
  switch (breach.demand) {
    case "leader":
      return { expected: `a leader within ${breach.limitMs} ms`, got: `none: ${got}` };
    case "calm":
      return {
        expected: `${names(run, breach.leader)} still leads term ${breach.term}, because its majority is healthy`,
        got,
      };
    case "same-term": {
      const term = `term ${breach.term} (${names(run, breach.leader)}'s term)`;
      return { expected: `all servers to be in ${term} within ${SETTLE_MS} ms of the election`, got };
    }
    case "agreement": {
      const owed = breach.isSteady
        ? `a majority applies index ${breach.index}, which its steady leader accepted,`
        : `${names(run, ...breach.servers)} apply everything up to index ${breach.index}`;
      return { expected: `${owed} within ${breach.limitMs} ms`, got };
    }
    case "operation": {
      const { operation, limitMs } = breach;
      const call = `${names(run, operation.server)}'s ${formatCall(operation, (text) => brief(text))}`;
      return { expected: `an answer to ${call} within ${limitMs} ms`, got, withinMs: limitMs };
    }
    case "state-size": {
      const sizes = breach.servers.map((id, i) => `${names(run, id)} has ${breach.sizes[i]} bytes`);
      return { expected: `at most ${breach.limitBytes} bytes of Raft state: ${breach.why}`, got: sizes.join(", ") };
    }
    case "traffic":
      return describeTraffic(breach, run);
  }
}

/** "at most 91 messages from S0 to S1 in 3 s: an idle leader may send each peer at most 30 per second" */
function describeTraffic(
  { rule, count, limit, link }: Breach & { demand: "traffic" },
  run: MonitoredRun,
): Pick<Unmet, "expected" | "got" | "traffic"> {
  const which = rule.name === "copies" ? " with an applied command" : "";
  const text = `messages from ${names(run, link.from)} to ${names(run, link.to)} in ${COUNTED_SECONDS} s${which}`;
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

/** "S0 leads term 1; S0, S2 applied up to index 7; S3 applied up to index 4", or without a leader their terms */
function describeStanding(run: MonitoredRun, demand: Breach["demand"]): string {
  const { members } = run.premise.period!;
  const { servers } = run.standing;
  const describeEach = (fact: (server: ServerStanding) => string, verb: (many: boolean) => string): string[] =>
    [...Map.groupBy(members, (id) => fact(servers[id]))].map(
      ([text, ids]) => `${names(run, ...ids)} ${verb(ids.length > 1)} ${text}`,
    );
  const leader = run.premise.reign;
  if (leader === undefined || demand === "calm" || demand === "same-term")
    return describeEach(
      ({ term }) => `term ${term}`,
      (many) => (many ? "are in" : "is in"),
    ).join("; ");
  const progress = describeEach(
    ({ applied }) => `up to index ${applied}`,
    () => "applied",
  );
  return [`${names(run, leader.leader)} leads term ${leader.term}`, ...progress].join("; ");
}

/** "This was owed from 2.410 s on. Meanwhile S1, S3 were paused, and 41 commands arrived." */
function describeMeanwhile({ demand, sinceUs }: Breach, run: MonitoredRun, events: readonly TraceEvent[]): string {
  const facts = [...describeAbsent(run, events), ...describeNetwork(run), ...describeWork(run, sinceUs)];
  const start =
    demand === "state-size" ? "The servers were idle" : demand === "traffic" ? "The count ran" : "This was owed";
  const lasted = facts.length > 1 ? `${facts.slice(0, -1).join(", ")}, and ${facts.at(-1)}` : facts.at(0);
  return `${start} from ${formatSeconds(sinceUs)} on. Meanwhile ${lasted ?? "all servers and links were healthy"}.`;
}

function describeAbsent(run: MonitoredRun, events: readonly TraceEvent[]): string[] {
  const { period, links } = run.premise;
  const fateOf = (id: NodeId): string => {
    const last = events.findLast(
      (event) => ["boot", "crash", "pause", "resume"].includes(event.kind) && "server" in event && event.server === id,
    );
    if (last?.kind === "pause") return "paused";
    if (last === undefined || last.kind === "crash") return "down";
    return links.isOpen(period!.healthy[0], id) ? "unable to reply" : "cut off";
  };
  const absent = run.standing.servers.map(({ id }) => id).filter((id) => !period!.healthy.includes(id));
  return [...Map.groupBy(absent, fateOf)].map(
    ([fate, ids]) => `${names(run, ...ids)} ${ids.length === 1 ? "was" : "were"} ${fate}`,
  );
}

function describeNetwork({ premise }: MonitoredRun): string[] {
  const { isLossy, isOrdinary, delayMs } = premise.period!.quality;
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
