/**
 * Writes the end of a counterexample's narrative. After its last step, the tester stops injecting faults and waits for
 * progress; these lines say which servers are healthy then, and what they do until time runs out.
 *
 * Such a run ends with an `unmet` event, whose `demand` names the progress that didn't come, and whose `servers` are
 * the nodes to blame.
 */
import { counted } from "../../base/text/counted";
import { Links } from "../../engine/net/links";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { formatBriefCall } from "../../engine/trace/sentences";
import { describeAbsentServers } from "../../explain/wording/absences";
import { leadersAtEnd } from "../../explain/trace-index";
import type { Action } from "./actions";
import { Narrator } from "./narrator";
import type { NarratedRun } from "./narrated-run";
import { DIMENSIONS } from "../../engine/trace/dimensions";
import { slow } from "../../engine/net/profile";

export interface NarrativeLine {
  text: string;
  /** What a diagram draws beside the text. */
  actions: readonly Action[];
}

/** Returns the servers that run at the end, and are not cut off. */
function findHealthyServers(run: NarratedRun): NodeId[] {
  const links = new Links();
  const faults = run.events.slice(0, run.startOfKills).filter((event) => event.kind === "fault");
  for (const fault of faults) links.apply(fault);
  // If the network was partitioned, take the first side of the partition.
  const members = faults.find((fault) => fault.verb === "partition")?.sides[0] ?? run.ids;
  return members.filter((id) => {
    const { kind } = run.last(id, "boot", "resume", "crash", "pause") ?? {};
    return (kind === "boot" || kind === "resume") && !links.isDisconnected(id);
  });
}

/** Returns the sentence that says which servers are up and connected once the faults have ended. */
export function describeHealedCluster(run: NarratedRun): string {
  const healthy = findHealthyServers(run);
  if (healthy.length === 0) return "The network stops losing messages.";
  const state = healthy.length === 1 ? "is up" : "are up and connected";
  const absent = describeAbsentServers(run.events, run.startOfKills - 1, healthy[0]) ?? "";
  const isSlow = run.events.some(
    (event) => event.kind === "fault" && event.verb === "network" && event.profile === slow.name,
  );
  const links = isSlow ? `, but a message takes about ${DIMENSIONS.delay.end} ms` : "";
  return `From now on, ${run.names(healthy)} ${state}${links}. ${absent}`.trim();
}

/**
 * Summarizes the final wait for progress: who is healthy, who leads, what is pending, and which requests keep repeating
 * in the second half of the wait. `finalCheck` is the event with which the wait begins.
 */
export function summarizeWait(run: NarratedRun, finalCheck: TraceEvent): NarrativeLine[] {
  const waitEvents = run.events.slice(finalCheck.n);
  const texts = [
    describeRestarts(run, waitEvents) + describeHealedCluster(run),
    [
      ...describeStepDowns(run, finalCheck),
      ...describeElections(run, waitEvents),
      ...describePendingWork(run, waitEvents),
    ].join(" "),
  ];
  const halfWaitUs = (waitEvents.at(-1)!.atUs - finalCheck.atUs) / 2;
  const recent = waitEvents.filter(({ atUs }) => atUs >= finalCheck.atUs + halfWaitUs);
  const sends = recent.filter((event) => event.kind === "send");
  const when = `In the last ${halfWaitUs < 1e6 ? `${Math.floor(halfWaitUs / 1e3)} ms` : `${Math.floor(halfWaitUs / 1e5) / 10} s`}`;
  const repeated = repeatedLines(run, sends);
  const traffic = `${when}, ${sends.length === 0 ? "no request is" : counted(sends.length, "request is", "requests are")} sent.`;
  texts.push(repeated.length === 0 ? traffic : describeIdleNodes(run, sends, when));
  return [...texts.filter(Boolean).map((text) => ({ text, actions: [] })), ...repeated, ...stepDownLines(run)];
}

/** If the run failed because a healthy leader stepped down, returns the `state` event in which it did. */
function findFatalStepDown({ events, states }: NarratedRun): EventOf<"state"> | undefined {
  const end = events.at(-1)!;
  // The demand "calm" requires that a healthy leader stays leader.
  if (end.kind !== "unmet" || end.demand !== "calm") return undefined;
  const leaderStates = states.filter(({ server }) => server === end.servers[0]);
  return leaderStates.at(-2)?.isLeader && !leaderStates.at(-1)!.isLeader ? leaderStates.at(-1) : undefined;
}

/**
 * Returns the line about that step-down. The exchanges that repeat in such a run are healthy, so without this line the
 * narrative would not reach the failure.
 */
function stepDownLines(run: NarratedRun): NarrativeLine[] {
  const stepDown = findFatalStepDown(run);
  if (stepDown === undefined) return [];
  const rival = findRival(run, stepDown);
  const cause =
    rival === undefined ? "" : `, because ${run.name(rival)} has reached ${run.numbers.term} ${stepDown.term}`;
  const { term } = run.stateBefore(stepDown.server, stepDown)!;
  const leader = `${run.name(stepDown.server)}, which leads ${run.numbers.term} ${term},`;
  return [{ text: `Then ${leader} steps down${cause}.`, actions: [] }];
}

/** Returns the server whose message brings a leader into a later term. A leader may also start that term itself. */
function findRival(run: NarratedRun, stepDown: EventOf<"state">): NodeId | undefined {
  const sending = run.sendingOf(run.turnOf(stepDown)?.trigger);
  const isLater = stepDown.term > run.stateBefore(stepDown.server, stepDown)!.term;
  return isLater && sending && run.termAsOf(sending) === stepDown.term ? sending.server : undefined;
}

function describeRestarts(run: NarratedRun, waitEvents: readonly TraceEvent[]): string {
  const servers = waitEvents.flatMap((event) => (event.kind === "boot" && event.incarnation > 1 ? event.server : []));
  return servers.length === 0 ? "" : `${run.names(servers)} restart${servers.length > 1 ? "" : "s"}. `;
}

/**
 * Says which of the leaders at the start of the wait step down. A step-down that fails the run gets its own line later.
 */
function describeStepDowns(run: NarratedRun, finalCheck: TraceEvent): string[] {
  return leadersAtEnd(run.events.slice(0, finalCheck.n)).flatMap(({ server }) => {
    const next = run.states.find((state) => state.n > finalCheck.n && state.server === server);
    return next === undefined || next.isLeader || next === findFatalStepDown(run)
      ? []
      : `${run.name(server)} steps down.`;
  });
}

function describeElections(run: NarratedRun, waitEvents: readonly TraceEvent[]): string[] {
  const wins = run.states.filter(({ n, isLeader }) => n > waitEvents[0].n && isLeader);
  if (wins.length > 2) return [`Servers claim leadership ${wins.length} times.`];
  const healthy = findHealthyServers(run);
  const hasLeader = wins.length > 0 || leadersAtEnd(run.events).some(({ server }) => healthy.includes(server));
  if (!hasLeader && run.states.length > 0) return ["No server becomes leader."];
  return wins.flatMap(({ n, server, term }) => {
    const hasLed = run.states.findLast((state) => state.n < n && state.server === server)?.isLeader;
    return hasLed ? [] : `${run.name(server)} ${run.phrases.words.wins} ${term}.`;
  });
}

function describePendingWork(run: NarratedRun, waitEvents: readonly TraceEvent[]): string[] {
  const open = findOpenOperation(run);
  if (open !== undefined) return [`${run.name(open.server)}'s ${formatBriefCall(open)} doesn't return.`];
  const started = waitEvents.filter((event) => event.kind === "started").find(({ isLeader }) => isLeader);
  return started ? [`${run.name(started.server)} gets a command (${run.numbers.index} ${started.index}).`] : [];
}

/** Returns a clerk's operation that never returned, preferring that of a clerk whom the failure blames. */
function findOpenOperation(run: NarratedRun): EventOf<"invoke"> | undefined {
  const invokes = run.events.filter((event) => event.kind === "invoke");
  const open = invokes.filter((invoke) => run.last(invoke.server, "invoke", "ok", "crash") === invoke);
  const end = run.events.at(-1)!;
  return open.find(({ server }) => end.kind === "unmet" && end.servers.includes(server)) ?? open.at(0);
}

function describeIdleNodes(run: NarratedRun, sends: readonly EventOf<"send">[], when: string): string {
  const nodes = [...findHealthyServers(run), findOpenOperation(run)?.server ?? []].flat();
  const idle = nodes.filter((id) => !sends.some(({ server, to }) => server === id || to === id));
  return idle.length === 0 ? "" : `${when}, no request is sent to or by ${run.names(idle)}.`;
}

/**
 * Describes the most informative request that keeps repeating: one among the servers, and one from the waiting clerk.
 */
function repeatedLines(run: NarratedRun, sends: readonly EventOf<"send">[]): NarrativeLine[] {
  const healthy = findHealthyServers(run);
  const clerk = findOpenOperation(run)?.server;
  const leaders = leadersAtEnd(run.events).map(({ server }) => server);
  const answerTo = (send: EventOf<"send">): EventOf<"answer"> | undefined => run.eventsOfCall("answer", send).at(0);
  const isRefused = (send: EventOf<"send">): boolean => run.reply(answerTo(send)).isSuccess === false;
  const sendsByKind = Map.groupBy(sends, (send) =>
    [send.server, send.to, send.method, isRefused(send), !answerTo(send)].join(),
  );
  // A request says more if its receiver is healthy, and then if it is refused or goes to a leader.
  const weightOf = ([send]: EventOf<"send">[]): number =>
    (healthy.includes(send.to) ? 2 : 0) + (isRefused(send) || leaders.includes(send.to) ? 1 : 0);
  const ranked = [...sendsByKind.values()]
    .filter((group) => group.length > 1 && group[0].server !== group[0].to)
    .sort((a, b) => weightOf(b) - weightOf(a) || b.length - a.length);
  // If a clerk is waiting, an exchange among the servers is worth a line only if it is a refusal.
  const serverExchanges = ranked.find(
    ([send]) => healthy.includes(send.server) && (clerk === undefined || isRefused(send)),
  );
  const clerkExchanges = ranked.find(([send]) => send.server === clerk);
  return [serverExchanges, clerkExchanges].flatMap((group) => (group === undefined ? [] : repeatedLine(run, group)));
}

function repeatedLine(run: NarratedRun, sends: readonly EventOf<"send">[]): NarrativeLine {
  const { text, actions } = describeExchange(run, sends[0]);
  const isSame = sends.every((send) => describeExchange(run, send).text === text);
  return { actions, text: `${isSame ? "This repeats" : "Exchanges like this one repeat"}: ${text}` };
}

function describeExchange(run: NarratedRun, send: EventOf<"send">): NarrativeLine {
  const cause = run.eventsOfCall("deliver", send).at(0);
  const effects = run.eventsOfCall("answer", send);
  if (cause === undefined || effects.length === 0) {
    const text = `${run.name(send.server)} sends its ${run.request(send).text} to ${run.name(send.to)}, and gets no reply.`;
    return { text, actions: cause === undefined ? [] : [{ node: send.to, cause, effects }] };
  }
  const request = { node: send.to, cause, effects };
  const replies = run.eventsOfCall("return", send).map((each) => ({ node: send.server, cause: each, effects: [] }));
  return { text: new Narrator(run, []).narrate({ kind: "plain", actions: [request] }), actions: [request, ...replies] };
}
