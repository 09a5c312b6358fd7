/**
 * Defines a law, an invariant that is checked against each event of a run's trace, and combines many laws into one
 * checker.
 */
import type { EventOf, TraceEvent } from "../engine/trace/event";
import type { Voting } from "../engine/trace/majority";
import { votersOf, type Voters } from "../engine/trace/voters";
import { HappenedBefore } from "./happened-before";
import type { LawResult } from "./violation";

/** The details that a law reports about an event that violates it. */
export type ViolationDetails = Pick<LawResult, "servers" | "what" | "expected" | "got"> &
  Partial<LawResult> & {
    /** @internal The part of the law that is broken, if a course's tester may check the others without it. */
    clause?: string;
  };

/** A violation. If `isUnchecked` is set, the event broke only laws that the program's course doesn't check. */
export type Judgment = LawResult & { isUnchecked?: true };

/**
 * What a violation proves, which matters in extra runs (those that add random or scripted faults to a test). There, a
 * `wrong result` that the trace shows directly costs points at once. A missed `deadline`, and any `other` violation
 * such as an inference or a count, costs points only if it leads to harm or keeps happening.
 */
export type CheckKind = (typeof CHECK_KINDS)[number];

export const CHECK_KINDS = ["wrong result", "deadline", "other"] as const;

/** A property that holds at every event of every run of a correct program. */
export interface Law {
  /** The law's name in JSON reports. */
  name: string;
  /** A short statement of the law, which failures print as their headline. */
  title: string;
  /** Section of the paper, or `""`. */
  source: string;
  /** A likely cause, shown after "Often:". Give one only if it is the cause in most cases. */
  often?: string | undefined;
  /** The default is `wrong result`. */
  kind?: CheckKind | undefined;
  /**
   * False for a law about progress or efficiency. Any other law is a safety law, which costs more than its test's
   * points.
   */
  isSafety?: boolean | undefined;
  /**
   * @internal True if the law applies only until the tester first stalls (holds back) a thread, for example because it
   * needs `getState` to be current.
   */
  endsAtStall?: boolean | undefined;
  /** @internal True if the law applies only until the first kill. */
  endsAtKill?: boolean | undefined;
  /** @internal The kinds of events that `fold` receives. By default it receives all of them. */
  watches?: readonly TraceEvent["kind"][] | undefined;
  /**
   * Creates the checker for one run. The checker receives each event in order, and returns a violation if it finds one.
   * `before` tracks what each node can know, and has already processed that event. So has `voters`.
   *
   * @internal
   */
  fold(
    run: EventOf<"run">,
    before: HappenedBefore,
    voters: Voters,
  ): (event: TraceEvent) => ViolationDetails | undefined;
}

/** The checker of a law that can't be broken in this run. It gets no events. */
export const INAPPLICABLE = (): undefined => undefined;

/**
 * Returns a function that checks each event of one run against all laws, and returns the first violation.
 *
 * @param without the names of the laws and demands to turn off
 * @param voting the protocol's definition of a majority
 * @param unchecked the laws and clauses that the program's own course doesn't check. Their violations are marked
 *   `isUnchecked`, and the run may continue after them.
 */
export function judge(
  laws: readonly Law[],
  run: EventOf<"run">,
  without: readonly string[] = [],
  voting?: Voting,
  unchecked: readonly string[] = [],
): (event: TraceEvent) => Judgment | undefined {
  const causality = new HappenedBefore(run);
  const voters = votersOf(run, voting);
  let checkers = laws
    .filter(({ name }) => !without.includes(name))
    .map((law) => ({ law, fold: law.fold(run, causality, voters) }))
    .filter(({ fold }) => fold !== INAPPLICABLE);
  const hasGroups = run.facts.groups !== undefined;
  const checkersByKind = new Map<TraceEvent["kind"], typeof checkers>();
  const selectCheckers = (kind: TraceEvent["kind"]): typeof checkers => {
    const watching = checkers.filter(({ law: { watches } }) => watches === undefined || watches.includes(kind));
    checkersByKind.set(kind, watching);
    return watching;
  };
  return (event) => {
    const { kind } = event;
    // Tracking happened-before costs more with more nodes, so a run with groups tracks it separately for each group.
    if (!hasGroups && kind !== "arm" && kind !== "disarm") causality.see(event);
    voters.see(event);
    if (kind === "stall" || kind === "kill") {
      checkers = checkers.filter(({ law }) => !(kind === "stall" ? law.endsAtStall : law.endsAtKill));
      checkersByKind.clear();
    }
    if (kind === "unmet" && without.includes(event.demand)) return undefined;
    let uncheckedViolation: Judgment | undefined;
    for (const { law, fold } of checkersByKind.get(kind) ?? selectCheckers(kind)) {
      const finding = fold(event);
      if (finding === undefined) continue;
      const violation = buildViolation(law, event, finding);
      if (!unchecked.some((name) => name === law.name || name === finding.clause)) return violation;
      uncheckedViolation ??= { ...violation, isUnchecked: true };
    }
    return uncheckedViolation;
  };
}

function buildViolation(law: Law, { n, atUs }: TraceEvent, { clause, ...details }: ViolationDetails): LawResult {
  const { name, title, source, often = "" } = law;
  return { law: name, title, source, often, n, atUs, frames: [], ...details };
}
