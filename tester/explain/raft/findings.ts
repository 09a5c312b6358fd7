/**
 * Finds the causes of a failed Raft run, as data. It passes the trace through the detectors, which find broken rules,
 * drops the findings that can't have caused the violation, ranks the rest, and adds facts.
 */
import { isEndless, type NodeId, type TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import type { Violation } from "../../laws/violation";
import { Findings } from "../finding";
import { isAboutProgress, rankFindings, type RankedFindings } from "../ranking";
import { guessServiceMistake } from "../service/hints";
import { createDetectors } from "./detectors/detectors";
import type { RaftMistake } from "./detectors/mistakes";
import { collectFacts, findNeedlessElection, type RaftFact } from "./facts/facts";
import { type VoterHistory, findVoterHistory } from "./facts/other-voters";
import { RULES_READ_FROM_SAVES } from "./memory";
import { selectPossibleCauses } from "./origins";
import { keepReliable, hasOwnIndices } from "./own-indices";
import { playTurns } from "./playback";
import { RULES, type RuleName, type RaftFinding } from "./rule";
import { type UnreadablePart, findUnreadableParts } from "./unreadable-parts";
import { type RaftWait, findWaits } from "./waiting";
import { World } from "./world";
import { isTrigger } from "../../engine/trace/turns";

export interface RaftCauses extends RankedFindings<RaftFinding> {
  world: World;
  facts: RaftFact[];
  voters: VoterHistory | undefined;
  waits: RaftWait[];
  unreadable: UnreadablePart[];
}

export function findCauses(
  events: readonly TraceEvent[],
  violation: Violation,
  states?: readonly Inspected[],
): RaftCauses {
  const { world, findings } = runDetectors(events, states);
  // Some programs give their service other indices than those of their log. Findings that compare the two are then
  // dropped.
  const isRenumbered = hasOwnIndices(world);
  const relevant = keepReliable(findings, isRenumbered).filter((finding) => canHaveCaused(finding, world, violation));
  const certain = withoutHarmlessRepeats(relevant, events, violation);
  const found = [...selectPossibleCauses(certain, world, violation), ...findActionAfterKill(world, violation)].concat(
    guessServiceMistake(world, violation, RULES) ?? [],
  );
  const { broken, otherMistake } = rankFindings(found, world, violation);
  // A lack of progress may have several causes, so we report its facts even if one cause is certain.
  const hasCertainCause = broken.some(({ isHint }) => isHint !== true);
  const facts =
    hasCertainCause && !isAboutProgress(violation)
      ? findNeedlessElection(world, violation)
      : collectFacts(world, violation, isRenumbered);
  const unreadable = findUnreadableParts(world);
  if (isRenumbered) unreadable.push({ kind: "own-indices" });
  return {
    world,
    broken,
    otherMistake,
    facts,
    voters: findVoterHistory(world, violation),
    waits: findWaits(world, violation),
    unreadable,
  };
}

/** Lists the rules that a run certainly broke, in trace order. A correct program breaks none. */
export function findBrokenRules(
  events: readonly TraceEvent[],
  states?: readonly Inspected[],
): Pick<RaftCauses, "world" | "broken"> {
  const { world, findings } = runDetectors(events, states);
  const certain = findings.filter(({ provenBy }) => provenBy === undefined);
  const reliable = keepReliable(certain, certain.length > 0 && hasOwnIndices(world));
  return { world, broken: reliable.filter((finding) => hadEffect(finding, events)) };
}

/** Turns the violation of a server that acts after kill() into a finding. The detectors ignore killed servers. */
function findActionAfterKill({ events }: World, violation: Violation): RaftFinding[] {
  const { law, n, atUs, servers } = violation;
  const kill = events.find((event) => event.kind === "kill" && event.server === servers[0]);
  if (law !== "killed-is-silent" || kill === undefined) return [];
  return [
    { rule: "silent-when-killed", n, atUs, servers, mistake: { kind: "violation", violation }, ranAt: [n, kill.n] },
  ];
}

/**
 * Whether a finding is from the turn (a server's handling of one event) that a limit cut off. The tester asks for a
 * server's state only when a turn ends, so such a finding is unreliable.
 */
function isInUnfinishedTurn({ servers, atUs }: RaftFinding, last: TraceEvent | undefined): boolean {
  const isCut = last?.kind === "overrun" || (last?.kind === "throw" && isEndless(last.error));
  return isCut && last.server === servers[0] && last.atUs === atUs;
}

/** Whether a finding can have led to the violation. */
function canHaveCaused(finding: RaftFinding, { events }: World, violation: Violation): boolean {
  const { rule, n, provenBy } = finding;
  if (isInUnfinishedTurn(finding, events[violation.n])) return false;
  // Such a finding counts only if its own event also violated the law that `provenBy` names.
  if (provenBy !== undefined && (provenBy !== violation.law || n !== violation.n)) return false;
  // These two rules affect only liveness. A missing reply may also make its caller throw.
  if (rule === "timer-reset-by-the-right-things") return isAboutProgress(violation);
  if (rule === "requests-are-answered") return isAboutProgress(violation) || violation.law === "submission";
  if (rule === "snapshot-saved-with-its-state")
    return events.some((event) => event.kind === "crash" && event.server === finding.servers[0] && event.n > n);
  return hadEffect(finding, events);
}

/** Whether a mistake had any effect. A missing save matters only if the server then crashes. */
function hadEffect({ rule, servers, n, isMissed: isAlreadyLost }: RaftFinding, events: readonly TraceEvent[]): boolean {
  return rule !== "saved-before-answered" || isAlreadyLost === true || crashesBeforeNextSave(events, servers[0], n);
}

/** Whether a server crashes after event `n` and before its next save, and so loses its unsaved state. */
function crashesBeforeNextSave(events: readonly TraceEvent[], server: NodeId, n: number): boolean {
  const isEnd = (event: TraceEvent) => (event.kind === "save" || event.kind === "crash") && event.server === server;
  return events.slice(n + 1).find(isEnd)?.kind === "crash";
}

function runDetectors(
  events: readonly TraceEvent[],
  states?: readonly Inspected[],
): { world: World; findings: RaftFinding[] } {
  const world = new World(events, states);
  const findings = new Findings<RuleName, RaftMistake>();
  playTurns(world, createDetectors(findings));
  const isContradicted = ({ rule, n }: RaftFinding) =>
    RULES_READ_FROM_SAVES.includes(rule) && world.misleadingSaves.has(n);
  return { world, findings: findings.all.filter((each) => !isContradicted(each)) };
}

/**
 * If servers seem to break a rule more than once and then apply new commands as usual, the repeats are harmless, and
 * may be a convention that we misread. A finding about such a rule stays only if the violation confirms it.
 */
function withoutHarmlessRepeats(
  found: readonly RaftFinding[],
  events: readonly TraceEvent[],
  violation: Violation,
): RaftFinding[] {
  const healthyUntil = lastHealthyEvents(events.slice(0, violation.n));
  const inHealthyPart = found.filter(({ servers, n }) => n < (healthyUntil.get(servers[0]) ?? 0));
  const byRule = Map.groupBy(inHealthyPart, ({ rule }) => rule);
  const isHarmlessRepeat = ({ rule }: RaftFinding) => new Set(byRule.get(rule)?.map(({ atUs }) => atUs)).size > 1;
  const confirmed = new Set(found.filter((each) => isAtViolation(each, events, violation)).map(({ rule }) => rule));
  return found.filter((each) => !isHarmlessRepeat(each) || confirmed.has(each.rule));
}

/**
 * Returns, for each server, the event up to which it counts as healthy: the first appearance of the newest command that
 * it has applied. Whatever the server did before then didn't stop it from applying new commands.
 */
function lastHealthyEvents(events: readonly TraceEvent[]): Map<NodeId, number> {
  const appeared = new Map<string, number>();
  const last = new Map<NodeId, number>();
  for (const event of events) {
    if (event.kind !== "start" && event.kind !== "apply") continue;
    const first = appeared.get(event.command) ?? event.n;
    appeared.set(event.command, first);
    if (event.kind === "apply") last.set(event.server, Math.max(last.get(event.server) ?? 0, first));
  }
  return last;
}

/** Whether a finding is about the turn, the index or the election in which a server violated the law. */
function isAtViolation({ n, index, term }: RaftFinding, events: readonly TraceEvent[], violation: Violation): boolean {
  const last = events.at(violation.n);
  if (last === undefined || !("server" in last)) return false;
  if (last.kind === "state" ? term === last.term : "index" in last && index === last.index) return true;
  return n >= events.findLastIndex((event) => event.n <= last.n && isTrigger(event));
}
