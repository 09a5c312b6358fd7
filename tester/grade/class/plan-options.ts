/** The options that determine the grading plan. */
import { counted } from "../../base/text/counted";
import { inEachScope, openSeedsOf, planLabs, type GradingPlan, planPreview } from "../plan";
import { fingerprintOf, saltFrom } from "../salt";
import { chooseScenarios } from "../../course/choose-tests";
import type { Choices, Rules } from "../options";
import { type Listener, noteOlderDefaults } from "../listener";
import { partRulesOf } from "../../score/rules";
import { currentCourse } from "../../course/course";
import { testsOf } from "../result";

export interface PlanOptions extends Rules, Pick<Choices, "replica" | "hiddenTests" | "format"> {
  salt?: string | undefined;
}

export function planFrom(options: PlanOptions, listener: Listener): GradingPlan {
  const { labs = [], salt, seeds = "grade", runAll = false, hiddenTests = "visible" } = options;
  const scenarios = chooseScenarios(labs);
  const { key, phrase } = saltFrom(salt, listener);
  const count = seeds === "grade" ? undefined : seeds;
  const isWithheld = hiddenTests !== "visible" && (key !== undefined || scenarios.some(({ isHidden }) => isHidden));
  const runsPublicSeed = isWithheld && !currentCourse().routesAgree;
  const labPlans = inEachScope(() =>
    planLabs(chooseScenarios(labs), { key, phrase, count, runsPublicSeed }, partRulesOf(options)),
  );
  const plan: GradingPlan = { labs: labPlans, runsAll: runAll, salt: key && fingerprintOf(key) };
  tellOfMissingOpenSeeds(plan, listener);
  if (runsPublicSeed) tellOfCountedPublicSeed(plan, listener);
  const hasPreview = isWithheld && !runsPublicSeed && options.format?.includes("gradescope");
  return hasPreview ? { ...plan, preview: inEachScope(() => planPreview(chooseScenarios(labs))) } : plan;
}

function tellOfCountedPublicSeed(plan: GradingPlan, listener: Listener): void {
  if (plan.salt === undefined || testsOf(plan).every(({ schedule }) => schedule === undefined)) return;
  noteOlderDefaults(
    "With withheld results, a public seed counts too, so points may differ from those without.",
    listener,
  );
}

/** A salt hides at least half of each test's seeds, so a test with only one seed has no public seed. */
function tellOfMissingOpenSeeds(plan: GradingPlan, listener: Listener): void {
  const count = testsOf(plan).filter((test) => !test.isHidden && openSeedsOf(test) === 0).length;
  if (count === 0) return;
  listener.note(`The salt hides the only seed of ${counted(count, "test")}, so students can't see those runs.`);
  listener.note("A test needs two or more seeds for students to see any of its runs.");
}

/** @param typed the value of --credit, if the command line has one */
export function tellOfUnusedCredit(typed: string | undefined, { safetyCap }: Rules, listener: Listener): void {
  if (typed !== undefined && safetyCap === "scale")
    listener.note(
      "--credit has no effect: each test earns the share of its seeds that pass. To choose, add --safety-cap 80.",
    );
}
