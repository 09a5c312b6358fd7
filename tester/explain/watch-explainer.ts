/**
 * Builds the explainer, which diagnoses failed runs, for a protocol such as VR or Paxos. Such a protocol supplies one
 * class, its watch, that reads the trace event by event and checks all of its rules.
 */
import type { EventOf, Naming, NodeId, TraceEvent } from "../engine/trace/event";
import type { MessageWords } from "../engine/trace/event-describer";
import type { Violation } from "../laws/violation";
import { majorityIn } from "../protocols/protocols";
import type { Explainer, Rule, ServerWait } from "./diagnosis";
import { toBrokenRule, type Finding, type Findings } from "./finding";
import { collectMessageFacts } from "./message-facts";
import { isAboutProgress, rankFindings } from "./ranking";
import { TraceIndex } from "./trace-index";
import { selectKeyEvents } from "./key-events";
import { findForeignSnapshot } from "./foreign-snapshot";
import { guessServiceMistake } from "./service/hints";

/** Records each rule that a server provably breaks. */
interface RuleWatch<Name extends string> {
  readonly findings: Findings<Name>;
  see(event: TraceEvent): void;
}

/** A guess. By default, it is about the event and the servers of the violation. */
export type Hint<Name extends string> = Pick<Finding<Name>, "rule" | "what"> & Partial<Finding<Name>>;

interface WatchedProtocol<Name extends string, Watch extends RuleWatch<Name>> {
  rules: Readonly<Record<Name, Rule>>;
  words: MessageWords;
  /** @param others the number of peers that a server needs for a majority */
  Watch: new (run: Naming, others: number) => Watch;
  /** The rule to suspect when a law or demand fails and there is no other evidence. */
  ruleOf(violation: Violation, run: TraceIndex): Name | undefined;
  /** The rule to suspect when a server sends a snapshot other than its own. */
  snapshotRule: NoInfer<Name>;
  /** Returns a rule that the run suggests was broken, but doesn't prove. */
  hint(run: TraceIndex, violation: Violation, watch: Watch): Hint<Name> | undefined;
  /** Returns a sentence for each kind of message that the tester can't read. */
  hidden(watch: Watch): string[];
  /** Describes the state of a running server at the end of a run. */
  standing(activity: ActivitySinceBoot): Pick<ServerWait, "text" | "background">;
}

export function createWatchExplainer<Name extends string, Watch extends RuleWatch<Name>>(
  protocol: WatchedProtocol<Name, Watch>,
): Explainer {
  const asBroken = (finding: Finding<Name>) => toBrokenRule(protocol.rules, finding);
  const runWatch = (events: readonly TraceEvent[]): Watch => {
    const watch = new protocol.Watch(events[0] as EventOf<"run">, majorityIn(events).size - 1);
    for (const event of events) watch.see(event);
    return watch;
  };
  const collectHints = (run: TraceIndex, violation: Violation, watch: Watch): Finding<Name>[] => {
    const { n, atUs, servers, what } = violation;
    const sent = findForeignSnapshot(run, violation);
    const rule = protocol.ruleOf(violation, run);
    if (sent !== undefined) return [{ ...sent, rule: protocol.snapshotRule }];
    const hint =
      rule === undefined
        ? (guessServiceMistake(run, violation, protocol.rules) ?? protocol.hint(run, violation, watch))
        : { rule, what: what.replace(/\.$/, "") };
    return hint === undefined ? [] : [{ n, atUs, servers, ...hint, isHint: true }];
  };
  return {
    diagnose(events, violation) {
      const run = new TraceIndex(events);
      const watch = runWatch(events);
      const found = [...watch.findings.all, ...collectHints(run, violation, watch)];
      const broken = rankFindings(found, run, violation);
      const waiting = (isAboutProgress(violation) ? run.ids : []).map((server) => {
        const activity = activityOfLastBoot(server, run);
        const standing = activity.change?.kind === "crash" ? { text: "down" } : protocol.standing(activity);
        return { server, sinceUs: activity.change?.atUs ?? 0, ...standing };
      });
      return {
        broken: broken.map(asBroken),
        facts: collectMessageFacts(run, violation),
        story: selectKeyEvents(run, broken[0], violation, protocol.words),
        waiting,
        hidden: protocol.hidden(watch),
      };
    },
    brokenRules: (events) =>
      runWatch(events)
        .findings.all.filter(({ isHint }) => isHint !== true)
        .map(asBroken),
  };
}

/** A server's activity from its last boot to the end of the run. */
interface ActivitySinceBoot {
  events: TraceEvent[];
  /** The last event that changed the server's term, role or up/down status. */
  change: EventOf<"boot" | "crash" | "state"> | undefined;
  /** The last index that the server applied, or 0. */
  applied: number;
}

export function activityOfLastBoot(id: NodeId, run: TraceIndex): ActivitySinceBoot {
  const own = run.between(id);
  const events = own.slice(own.findLastIndex(({ kind }) => kind === "boot"));
  const change = events.findLast((event) => event.kind === "boot" || event.kind === "crash" || event.kind === "state");
  const last = events.findLast((event) => event.kind === "apply" || event.kind === "applySnapshot");
  return { events, change, applied: last?.index ?? 0 };
}
