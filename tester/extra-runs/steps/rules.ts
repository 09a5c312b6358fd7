import type { TestTraits } from "../../course/traits";

/**
 * What the steps of a list, such as a counterexample, may do in a test. It is never more than the lab part's own runs
 * do.
 */
export interface StepRules extends TestTraits {
  mayStart: boolean;
  mayPause: boolean;
  mayKill: boolean;
  hasSlowLinks: boolean;
}
