/**
 * Decides which line of a submission a failure report shows: its suspect. A replay has recorded the program's hits
 * (reads, writes, calls and conditions). A locator picks the suspect among them, for one kind of broken rule, fact or
 * law. This file chooses which locator to follow.
 *
 * If that locator finds nothing, the report shows no code, because second choices mostly showed correct code. Delete a
 * locator if it misses the mistake more often than not, in programs that it wasn't written for.
 */
import type { Broken } from "../diagnosis";
import { isAboutProgress } from "../ranking";
import type { Recording } from "../replay/recording";
import type { RunReport } from "../run-report";
import { isAboutReplicas } from "../service/layers";
import { isServiceRule } from "../service/mistakes";
import { isDeadlock, locateDeadlock, locateStall } from "../stuck/held-threads";
import { findStatementBehind } from "./effect";
import { locateTimer } from "./progress-locators";
import { locateLastPrint, RULE_LOCATORS } from "./raft-locators";
import type { Suspect, Locator } from "./run-cursor";
import { showFailingRequest } from "./service-code";
import { SERVICE_FACT_LOCATORS, SERVICE_RULE_LOCATORS } from "./service-locators";
import { Search } from "./search";
import { StuckSearch, type Located } from "./stuck-search";
import { parseFrame } from "../../engine/trace/stack-frame";
import type { Violation } from "../../laws/violation";
import type { AnnotatedHit } from "../annotated-hit";
import { TIMING_RULES } from "../timing-rule";

/** The most frames of a stack to look at for one that isn't an accessor. */
const FRAMES_MAX = 3;

/**
 * Shows where the stack ends. An exception gets no caret, because its line usually only used a bad value from
 * elsewhere.
 */
function locateFromStack(run: Recording, violation: Violation): Suspect {
  const turn = run.lines.turnAt(violation.n);
  const hits = violation.frames.slice(0, FRAMES_MAX).flatMap((frame, depth): AnnotatedHit[] => {
    const place = parseFrame(frame);
    if (turn === undefined || place === undefined) return [];
    const note = { kind: depth === 0 ? "stopped-here" : "stopped-in-call" } as const;
    return [{ ...run.hitAtLine(turn, place), note, column: place.column }];
  });
  const event = run.events.at(violation.n);
  const isException = event?.kind === "throw" && ["throw", "rejection"].includes(event.error.how);
  if (!isException) return hits.at(0);
  // An exception in an accessor or in an assertion comes from its caller.
  const hit = hits.find(({ probe }) => !run.structure.isInAccessor(probe)) ?? hits.at(1) ?? hits.at(0);
  return hit && { ...hit, isUnmarked: true };
}

const BY_RULE = new Map(Object.entries({ ...RULE_LOCATORS, ...SERVICE_RULE_LOCATORS }));

export function locate(report: RunReport, run: Recording): Located {
  const { stuck, hit } = new StuckSearch(report, run).locate();
  // A lock that is never released explains more than any rule or stack.
  return { stuck, hit: stuck?.kind === "locked" ? hit : new SuspectSearch(report, run).locate(hit) };
}

class SuspectSearch extends Search {
  /** @param stuckAt the hit at which a node is stuck, if the run made no progress */
  locate(stuckAt: Suspect): Suspect {
    if (isDeadlock(this.violation)) return locateDeadlock(this.run, this.violation);
    return (
      (this.hasProvenRule ? this.locateWithProof(stuckAt) : this.locateWithoutProof(stuckAt)) ?? this.locateViolation()
    );
  }

  private locateWithProof(stuckAt: Suspect): Suspect {
    // Where a node got stuck after the mistake would mislead, unless the mistake is a timer that has no known line.
    const fallback = this.rule?.subcase === "unplaced-timer" ? stuckAt : undefined;
    return this.locateRule() ?? this.locateStalledThread() ?? fallback ?? locateFromStack(this.run, this.violation);
  }

  private locateWithoutProof(stuckAt: Suspect): Suspect {
    const guess = (this.report.run.stalls ? this.locateStalledThread() : this.locateFactOrRule()) ?? stuckAt;
    // A stack beats a guess. But in a storm of requests, the line that exceeded the budget says little.
    if (guess && this.violation.law === "budget") return guess;
    return locateFromStack(this.run, this.violation) ?? guess ?? this.locateWrongReply();
  }

  /** A fact about the service says more than a guessed rule. */
  private locateFactOrRule(): Suspect {
    const fact = this.factsFor(SERVICE_FACT_LOCATORS).at(0);
    return (fact && this.runLocator(SERVICE_FACT_LOCATORS[fact.kind], fact)) ?? this.locateRule();
  }

  /** Runs the locator of the first broken rule, at the events that its finding cites (`ranAt`). */
  private locateRule(): Suspect {
    if (this.rule === undefined) return undefined;
    const { subcase, servers: nodes, n, ranAt = [n] } = this.rule;
    const locator = this.locatorOf(this.rule);
    // Within one turn, only the finding's own event says which of the turn's effects matters.
    const isOfEffect = locator === findStatementBehind && this.run.lines.turnAt(ranAt[0]) === this.run.lines.turnAt(n);
    return this.runLocator(locator, { subcase, nodes, at: isOfEffect ? [n] : ranAt });
  }

  /** Another protocol's rule gets the statement behind its event, unless it only guesses at a standstill. */
  private locatorOf({ rule, isHint }: Broken): Locator | undefined {
    if (rule in TIMING_RULES) return locateTimer;
    if (this.isRaft || isServiceRule(rule)) return BY_RULE.get(rule);
    return isHint && isAboutProgress(this.violation) ? undefined : findStatementBehind;
  }

  /** Shows where the tester delayed a thread, unless another server broke a rule, which that delay doesn't explain. */
  private locateStalledThread(): Suspect {
    const stall = this.report.run.stalls && this.run.events[this.report.run.stallAt ?? -1];
    if (stall?.kind !== "stall") return undefined;
    return this.hasProvenRule && this.rule?.servers[0] !== stall.server ? undefined : locateStall(this.run, stall);
  }

  /** Shows the code behind a service's wrong reply, unless the replicas are known to be at fault. */
  private locateWrongReply(): Suspect {
    const { run, violation } = this;
    const isTooSlow = this.isUnmet && isAboutProgress(violation);
    if (isTooSlow || !this.hasClients || isAboutReplicas(run.events, violation)) return undefined;
    return showFailingRequest(run, violation, this.rule?.n);
  }

  /**
   * Suspects the statement that caused the violation. If several servers broke the law together, it suspects nothing,
   * because the last of them need not be at fault. The same goes for Raft's own laws, which break long after the
   * mistake.
   */
  private locateViolation(): Suspect {
    const { law, servers: nodes, n } = this.violation;
    if (this.isRaft && law === "budget") return this.runLocator(locateLastPrint, { nodes });
    const isActing = nodes.length === 1 && this.run.lines.turnAt(n)?.server === nodes[0];
    const isFarFromCause = this.isRaft && isAboutReplicas(this.run.events, this.violation);
    return isActing && !isFarFromCause ? this.runLocator(findStatementBehind, { nodes }) : undefined;
  }
}
