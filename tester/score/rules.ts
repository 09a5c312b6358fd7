/** The rules that turn a lab part's runs into its score. They are plain data, and a grading plan carries them whole. */

/** The points of a whole lab part, and its weight unless the course gives it another. */
export const LAB_POINTS = 100;

/** How a test earns points. `all`: every seed must pass. `fraction`: in proportion to the seeds that pass. */
export type Credit = "all" | "fraction";

export interface PartRules {
  credit: Credit;
  /**
   * What a safety violation or a failed follow-up run (an audit or a walk) costs. A number is the maximum score, in
   * percent. `scale` deducts percentages (scale.ts), and gives each test the share of its seeds that pass, whatever
   * `credit` says. Without a value, a failed follow-up run costs the test's points.
   */
  safetyCap?: number | "scale" | undefined;
}

/** The rules as settings and options spell them. */
export interface ChosenRules {
  credit?: Credit | undefined;
  safetyCap?: number | "scale" | "none" | undefined;
}

export function partRulesOf({ credit = "all", safetyCap = "none" }: ChosenRules): PartRules {
  // The scale ignores `credit`, so two gradings that differ only there get the same plan.
  if (safetyCap === "scale") return { credit: "all", safetyCap };
  return { credit, safetyCap: safetyCap === "none" ? undefined : safetyCap };
}

/** Whether a test earns the share of its seeds that pass, rather than all its points or none. */
export function givesPartialCredit({ credit, safetyCap }: PartRules): boolean {
  return credit === "fraction" || safetyCap === "scale";
}
