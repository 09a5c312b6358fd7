/**
 * Builds the explainer, which diagnoses failed runs, for a protocol such as VR or Paxos. Such a protocol supplies one
 * class, its watch, that reads the trace event by event and checks all of its rules.
 */
import type { EventOf, Naming, TraceEvent } from "../engine/trace/event";
import type { Violation } from "../laws/violation";
import { majorityIn } from "../protocols/protocols";
import type { Explainer, Rule, Broken } from "./diagnosis";
import type { Finding, Hint } from "./finding";
import { findForeignSnapshot } from "./foreign-snapshot";
import { activityOfLastBoot, TraceIndex } from "./trace-index";
import { collectMessageFacts } from "./message-facts";
import { isAboutProgress, rankFindings } from "./ranking";
import { guessServiceMistake } from "./service/hints";
import type { SharedMistake } from "./shared-mistake";
import { MESSAGE_FACTS } from "./wording/run-facts";
import type { WatchWording } from "./wording/shared-mistakes";
import { namesIn, toBrokenRule, toFact } from "./wording/wording";

/** Records each rule that a server provably breaks. */
interface RuleWatch<Name extends string, Mistake> {
  readonly findings: { all: Finding<Name, Mistake>[] };
  see(event: TraceEvent): void;
}

interface WatchedProtocol<
  Name extends string,
  Mistake extends { kind: string },
  Watch extends RuleWatch<Name, Mistake>,
> {
  rules: Readonly<Record<Name, Rule>>;
  wording: WatchWording<Mistake>;
  /** @param others the number of peers that a server needs for a majority */
  Watch: new (run: Naming, others: number) => Watch;
  /** The rule to suspect when a law or demand fails and there is no other evidence. */
  ruleOf(violation: Violation, run: TraceIndex): Name | undefined;
  /** The rule to suspect when a server sends a snapshot other than its own. */
  snapshotRule: NoInfer<Name>;
  /** Returns a rule that the run suggests was broken, but doesn't prove. */
  hint(run: TraceIndex, violation: Violation, watch: Watch): Hint<Name, Mistake> | undefined;
  hasUnreadableMessages(watch: Watch): boolean;
}

export function createWatchExplainer<
  Name extends string,
  Mistake extends { kind: string },
  Watch extends RuleWatch<Name, Mistake>,
>(protocol: WatchedProtocol<Name, Mistake, Watch>): Explainer {
  type Found = Finding<Name, Mistake | SharedMistake>;
  const { rules, wording } = protocol;
  const wordAll = (found: readonly Found[], events: readonly TraceEvent[]): Broken[] =>
    found.map((each) => toBrokenRule(each, rules, wording.mistakes, namesIn(events)));
  const runWatch = (events: readonly TraceEvent[]): Watch => {
    const watch = new protocol.Watch(events[0] as EventOf<"run">, majorityIn(events).size - 1);
    for (const event of events) watch.see(event);
    return watch;
  };
  const collectHints = (run: TraceIndex, violation: Violation, watch: Watch): Found[] => {
    const { n, atUs, servers } = violation;
    const sent = findForeignSnapshot(run, violation);
    const rule = protocol.ruleOf(violation, run);
    if (sent !== undefined) return [{ ...sent, rule: protocol.snapshotRule }];
    const hint =
      rule === undefined
        ? (guessServiceMistake(run, violation, rules) ?? protocol.hint(run, violation, watch))
        : { rule, mistake: { kind: "violation", violation } as const };
    return hint === undefined ? [] : [{ n, atUs, servers, ...hint, isHint: true }];
  };
  return {
    diagnose(events, violation) {
      const run = new TraceIndex(events);
      const watch = runWatch(events);
      const found = [...watch.findings.all, ...collectHints(run, violation, watch)];
      const { broken, otherMistake } = rankFindings(found, run, violation);
      const waiting = (isAboutProgress(violation) ? run.ids : []).map((server) => {
        const activity = activityOfLastBoot(server, run);
        return { server, sinceUs: activity.change?.atUs ?? 0, ...wording.standing(activity) };
      });
      return {
        broken: wordAll(broken, events),
        otherMistake: otherMistake && toBrokenRule(otherMistake, rules, wording.mistakes, run),
        facts: collectMessageFacts(run, violation).map((fact) => toFact(MESSAGE_FACTS, fact, run)),
        waiting,
        hidden: protocol.hasUnreadableMessages(watch) ? [wording.unreadable] : [],
      };
    },
    brokenRules: (events) =>
      wordAll(
        runWatch(events).findings.all.filter(({ isHint }) => isHint !== true),
        events,
      ),
  };
}
