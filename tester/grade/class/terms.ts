/** Works out the terms of a grading from the command's options, the folder's saved options and the course's settings. */
import { UsageError } from "../../base/usage-error";
import { labNames } from "../../course/registry";
import type { Loan } from "../../submission/lent";
import { choicesAmong } from "../folder/choice-texts";
import type { Choices } from "../folder/choices";
import { pastOf, type Past } from "../folder/graded-folder";
import { Recall, type MemoryAsked } from "../folder/recall";
import { assignmentFrom, type Assignment } from "../hunt/assignment";
import type { Listener } from "../listener";
import type { Plan } from "../plan";
import type { LateRule } from "../roster/lateness";
import type { Roster } from "../roster/roster";
import { lateRuleFrom, rosterFrom } from "../roster/roster-options";
import { courseSettings, type Defaults } from "../settings";
import { contextFrom } from "./format-options";
import type { Matches } from "./match-options";
import { planFrom } from "./plan-options";
import type { Wanted } from "./publication";
import { replicaFrom } from "./replica-option";

export interface TermsAsked extends MemoryAsked, Pick<Wanted, "canvas"> {
  env: Readonly<NodeJS.ProcessEnv>;
}

/** Everything about a grading that doesn't depend on the submissions. */
export interface Terms {
  past: Past;
  assignment: Assignment;
  tests: Plan;
  lent: Loan | undefined;
  shard: Required<Choices>["shard"];
  roster: Roster | undefined;
  matches: Matches;
  late: LateRule;
  /** The weight of each lab part in the total. */
  worth: Readonly<Record<string, number>>;
  wanted: Wanted;
  timelines: Defaults["timelines"];
}

/** Reads the options and the files that they name, and writes nothing. @throws UsageError */
export function termsOf(typed: TermsAsked, listener: Listener): Terms {
  const past = pastOf(typed.out, listener, [...(typed.forget ?? []), ...Object.keys(choicesAmong(typed))]);
  const recall = new Recall(typed, past, listener);
  const assignment = assignmentFrom(recall.options.hunt);
  const tests = testsFrom(recall.options, assignment, listener);
  recall.check(tests);
  const { options } = recall;
  if (typed.gradebookMatch !== undefined && options.gradebook === undefined)
    throw new UsageError("--gradebook-match needs --gradebook. For a roster, use --match.");
  const late = lateRuleFrom(options, recall.zone);
  const labs = { graded: tests.labs.map(({ lab }) => lab), all: labNames() };
  return {
    past,
    assignment,
    tests,
    lent: replicaFrom(options.replica, tests),
    shard: options.shard ?? { number: 1, of: 1 },
    roster: rosterFrom(options.roster, { ...late, labs }, listener) ?? assignment.roster,
    matches: { all: options.match, typed: typed.match, typedForGradebook: typed.gradebookMatch },
    late,
    // If a lab part has been removed from the settings, it keeps its weight from the previous grading.
    worth: assignment.worth({ ...past.before?.grades.at(0)?.worth, ...courseSettings().grading.labs }),
    wanted: wantedFrom(options, tests, recall.memory(tests.salt, late.dueMs)),
    timelines: options.timelines,
  };
}

function testsFrom(options: TermsAsked & Defaults, { asked }: Assignment, listener: Listener): Plan {
  const { labs, seeds = "grade", credit, safetyCap, runAll = false, salt = options.env.RAFTLAB_SALT } = options;
  return planFrom({ labs: asked.labs ?? labs, seeds, credit, safetyCap, runAll, salt }, listener);
}

function wantedFrom(options: TermsAsked & Defaults, tests: Plan, memory: Wanted["memory"]): Wanted {
  const { out, showHiddenRuns, anonymous, format, canvas, env } = options;
  const { gradebook: file, gradebookColumn, gradebookStudent, gradebookMatch } = options;
  const gradebook = { file, gradebookColumn, gradebookStudent, gradebookMatch };
  const context = contextFrom(tests, options, env);
  return { out, memory, showHiddenRuns, anonymous, format, context, gradebook, canvas };
}
