/** Decides which failed audits and walks of one seed cost points, and turns the others into warnings. */
import { getOrInsert } from "../base/get-or-insert";
import type { Scenario } from "../course/scenario";
import type { Bootable } from "../engine/realm/mailbox";
import { ofKind, printEdits } from "../engine/trace/edit";
import { atLastStall } from "./audit/stall-warnings";
import type { RunOptions } from "./execution";
import { withHarm } from "./harm";
import { harmlessWarning, isHarmless, REPEATS_MIN, type OutcomeWarning } from "./outcome";
import { confirmFailure, type Run } from "./run";

/** The harmless violations of one law. */
interface Suspicion {
  first: OutcomeWarning;
  origins: Set<string>;
}

/**
 * Names what a run has in common with those that aren't independent of it: its walk, or else its stories. The other
 * audits all continue the test's own run.
 */
function originOf({ edited }: Run): string {
  const first = ofKind(edited.all, "walk", "continuation").at(0);
  return first?.kind === "continuation" ? `${first.draw} ${first.names[0]}` : printEdits(first ? [first] : []);
}

export class Suspicions {
  /** The number of runs so far whose violation did no harm. */
  count = 0;
  private readonly byLaw = new Map<string, Suspicion>();

  constructor(
    private readonly loaded: Bootable,
    private readonly scenario: Scenario,
    private readonly seed: number,
    private readonly options: RunOptions,
  ) {}

  /** One for each law that was broken without harm, and too rarely to cost points. */
  get warnings(): OutcomeWarning[] {
    return [...this.byLaw.values()].filter(({ origins }) => origins.size < REPEATS_MIN).map(({ first }) => first);
  }

  /** Repeats a failed audit or walk from its edits. Returns the run, unless it is only worth a warning. */
  async charge(edits: string): Promise<Run | undefined> {
    const { loaded, scenario, seed, options } = this;
    const run = await withHarm(loaded, scenario, await confirmFailure(loaded, scenario, seed, edits, options), options);
    if (!isHarmless(run.outcome)) return run;
    const { violation, token } = run.outcome;
    this.count++;
    const first = atLastStall(harmlessWarning(violation!, token), run.trace);
    const { origins } = getOrInsert(this.byLaw, violation!.law, () => ({ first, origins: new Set<string>() }));
    origins.add(originOf(run));
    return origins.size < REPEATS_MIN ? undefined : { ...run, outcome: { ...run.outcome, harm: "repeated" } };
  }
}
