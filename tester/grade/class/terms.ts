/**
 * Works out the terms of a grading from the command's options, the folder's saved options and the course's settings.
 */
import { UsageError } from "../../base/usage-error";
import { labNames } from "../../course/registry";
import type { LentReplica } from "../../submission/lent";
import { choicesAmong } from "../folder/choice-texts";
import type { Choices } from "../folder/choices";
import { pastOf, type EarlierGrading } from "../folder/graded-folder";
import { inheritedFrom } from "../folder/inheritance";
import { AssignmentCheck, partsOf } from "../folder/one-assignment";
import { SavedOptions, type MemoryAsked } from "../folder/saved-options";
import { assignmentFrom, type Assignment } from "../hunt/assignment";
import type { Listener } from "../listener";
import type { GradingPlan } from "../plan";
import type { LateRule } from "../time/deadline";
import type { Roster } from "../roster/roster";
import { lateRuleFrom } from "../rules";
import { rosterFrom } from "../roster/roster-options";
import { courseSettings, type Defaults } from "../settings";
import { contextFrom } from "../formats/formats";
import type { Matches } from "./match-options";
import { planFrom, tellOfUnusedCredit } from "./plan-options";
import type { WantedOutputs } from "./publication";
import { replicaFrom } from "./replica-option";

export interface TermsAsked extends MemoryAsked, Pick<WantedOutputs, "canvas"> {
  env: Readonly<NodeJS.ProcessEnv>;
  compare?: string;
}

/** Everything about a grading that doesn't depend on the submissions. */
export interface Terms {
  past: EarlierGrading;
  check: AssignmentCheck;
  assignment: Assignment;
  tests: GradingPlan;
  lent: LentReplica | undefined;
  shard: Required<Choices>["shard"];
  roster: Roster | undefined;
  matches: Matches;
  late: LateRule;
  /** The weight of each lab part in the total. */
  worth: Readonly<Record<string, number>>;
  wanted: WantedOutputs;
  timelines: Defaults["timelines"];
}

/** Reads the options and the files that they name, and writes nothing. @throws UsageError */
export function termsOf(typed: TermsAsked, listener: Listener): Terms {
  const { past, earlier, savedOptions } = savedOptionsFor(typed, listener);
  const assignment = assignmentFrom(savedOptions.options.hunt);
  const tests = testsFrom(savedOptions.options, assignment, listener);
  savedOptions.check(tests);
  const { options } = savedOptions;
  tellOfUnusedCredit(typed.credit, options, listener);
  if (typed.gradebookMatch !== undefined && options.gradebook === undefined)
    throw new UsageError("--gradebook-match needs --gradebook. For a roster, use --match.");
  const late = lateRuleFrom(options, savedOptions.zone);
  const labs = { graded: tests.labs.map(({ lab }) => lab), all: labNames() };
  const isIndividual = assignment.hunt !== undefined;
  const roster = rosterFrom(options.roster, { ...late, labs, isIndividual }, listener) ?? assignment.roster;
  const check = new AssignmentCheck(typed.out, past, partsOf(tests.labs, assignment.hunt));
  check.checkOptions(savedOptions.reused, roster);
  const memory = { ...savedOptions.memory(tests.salt, late.dueMs), firstParts: check.firstParts };
  return {
    past,
    check,
    assignment,
    tests,
    lent: replicaFrom(options.replica, tests),
    shard: options.shard ?? { number: 1, of: 1 },
    roster,
    matches: { all: options.match, typed: typed.match, typedForGradebook: typed.gradebookMatch },
    late,
    // If a lab part has been removed from the settings, it keeps its weight from the previous grading.
    worth: assignment.worth({ ...earlier?.grades.at(0)?.worth, ...courseSettings().grading.labs }),
    wanted: wantedFrom(options, tests, memory),
    timelines: options.timelines,
  };
}

/** A folder that has no options of its own starts with those of the folder that it is compared with. */
function savedOptionsFor(
  typed: TermsAsked,
  listener: Listener,
): { past: EarlierGrading; earlier: EarlierGrading["before"]; savedOptions: SavedOptions<TermsAsked> } {
  const { out, compare, forget = [] } = typed;
  const dropped = [...forget, ...Object.keys(choicesAmong(typed))];
  const past = pastOf(out, listener, dropped);
  const compared = past.memory === undefined && compare !== undefined ? pastOf(compare, listener, dropped) : undefined;
  const saved = compared && inheritedFrom(compare!, compared, typed, listener);
  const earlier = saved === undefined ? past.before : compared!.before;
  return { past, earlier, savedOptions: new SavedOptions(typed, past, listener, saved) };
}

function testsFrom(options: TermsAsked & Defaults, { asked }: Assignment, listener: Listener): GradingPlan {
  const { salt = options.env.RAFTLAB_SALT } = options;
  return planFrom({ ...options, ...asked, salt }, listener);
}

function wantedFrom(
  options: TermsAsked & Defaults,
  tests: GradingPlan,
  memory: WantedOutputs["memory"],
): WantedOutputs {
  const { out, showHiddenRuns, anonymous, format, canvas, env } = options;
  const { gradebook: file, gradebookColumn, gradebookStudent, gradebookMatch } = options;
  const gradebook = { file, gradebookColumn, gradebookStudent, gradebookMatch };
  const context = contextFrom(tests, options, env);
  return { out, memory, showHiddenRuns, anonymous, format, context, gradebook, canvas };
}
