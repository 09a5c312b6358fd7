/**
 * Explains a failed run of Raft. It passes the trace through the detectors, which find broken rules, drops the findings
 * that can't have caused the violation, and ranks the rest. Then it adds facts and key events for the report.
 */
import type { Violation } from "../../laws/violation";
import { isEndless, type NodeId, type TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { withoutHarmlessRepeats } from "./confirming/harmless-repeats";
import { createDetectors } from "./detectors/detectors";
import type { Broken, Explanation } from "../diagnosis";
import { toBrokenRule, Findings } from "../finding";
import { describeUnreadableParts } from "./unreadable-parts";
import { isAboutProgress, rankFindings } from "../ranking";
import { messageWordsIn } from "./message-words";
import { keepReliable, hasOwnIndices, OWN_INDICES_NOTE } from "./own-indices";
import { selectPossibleCauses } from "./origins";
import { RULES, type RuleName, type RaftFinding } from "./rule";
import { selectKeyEvents } from "../key-events";
import { collectFacts, describeNeedlessElection } from "./facts/facts";
import { describeVoters } from "./facts/voters";
import { guessServiceMistake } from "../service/hints";
import { describeWaits } from "./waiting";
import { World } from "./world";

export function diagnose(
  events: readonly TraceEvent[],
  violation: Violation,
  states?: readonly Inspected[],
): Explanation {
  const { world, findings } = runDetectors(events, states);
  // Some programs give their service other indices than those of their log. Findings that compare the two are then
  // dropped.
  const isRenumbered = hasOwnIndices(world);
  const relevant = keepReliable(findings, isRenumbered).filter((finding) => canHaveCaused(finding, world, violation));
  const certain = withoutHarmlessRepeats(relevant, events, violation);
  const found = [...selectPossibleCauses(certain, world, violation), ...findActionAfterKill(world, violation)].concat(
    guessServiceMistake(world, violation, RULES) ?? [],
  );
  const broken = rankFindings(found, world, violation);
  // A lack of progress may have several causes, so we report its facts even if one cause is certain.
  const hasCertainCause = broken.some(({ isHint }) => isHint !== true);
  const facts =
    hasCertainCause && !isAboutProgress(violation)
      ? describeNeedlessElection(world, violation)
      : collectFacts(world, violation, isRenumbered);
  return {
    broken: broken.map((each) => toBrokenRule(RULES, each)),
    facts,
    voters: describeVoters(world, violation),
    story: selectKeyEvents(world, broken[0], violation, messageWordsIn(world)),
    waiting: describeWaits(world, violation),
    hidden: [...describeUnreadableParts(world), ...(isRenumbered ? [OWN_INDICES_NOTE] : [])],
  };
}

/** Lists the rules that a run certainly broke, in trace order. A correct program breaks none. */
export function brokenRules(events: readonly TraceEvent[], states?: readonly Inspected[]): Broken[] {
  const { world, findings } = runDetectors(events, states);
  const certain = findings.filter(({ provenBy }) => provenBy === undefined);
  const reliable = keepReliable(certain, certain.length > 0 && hasOwnIndices(world));
  return reliable.filter((finding) => hadEffect(finding, events)).map((finding) => toBrokenRule(RULES, finding));
}

/** Turns the violation of a server that acts after kill() into a finding. The detectors ignore killed servers. */
function findActionAfterKill({ events }: World, { law, n, atUs, servers, what }: Violation): RaftFinding[] {
  const kill = events.find((event) => event.kind === "kill" && event.server === servers[0]);
  if (law !== "killed-is-silent" || kill === undefined) return [];
  return [{ rule: "silent-when-killed", n, atUs, servers, what: what.replace(/\.$/, ""), ranAt: [n, kill.n] }];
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

/**
 * These rules are about what a server holds in memory, but their detectors read its saves. Such a finding is dropped if
 * a replay shows that the save differed from the memory.
 */
const MEMORY_RULES: readonly RuleName[] = [
  "vote-kept-in-its-term",
  "vote-survives-a-crash",
  "matching-entries-kept",
  "snapshot-replaces-its-prefix",
  "restored-as-saved",
];

function runDetectors(
  events: readonly TraceEvent[],
  states?: readonly Inspected[],
): { world: World; findings: RaftFinding[] } {
  const world = new World(events, states);
  const findings = new Findings<RuleName>(world.run);
  world.show(createDetectors(findings));
  const isContradicted = ({ rule, n }: RaftFinding): boolean =>
    MEMORY_RULES.includes(rule) && world.misleadingSaves.has(n);
  return { world, findings: findings.all.filter((each) => !isContradicted(each)) };
}
