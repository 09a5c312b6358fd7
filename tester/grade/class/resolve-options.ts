/** Resolves a class's options from the command's own, the folder's saved ones and the course's settings. */
import { labNames } from "../../course/registry";
import { labsIn } from "../../course/choose-tests";
import type { Confined } from "../../run/sandbox/choose-confinement";
import type { SubstituteReplica } from "../../submission/substitute-file";
import { pastOf, type EarlierGrading } from "../folder/graded-folder";
import { gradesFileIn } from "../folder/grades-file";
import { inheritedAgain, inheritedFrom } from "../folder/inheritance";
import { AssignmentCheck, partsOf } from "../folder/one-assignment";
import { SavedOptions, type MemoryAsked } from "../folder/saved-options";
import { warning, type Listener } from "../listener";
import type { GradingPlan } from "../plan";
import type { LateRule } from "../time/deadline";
import type { Roster, RosterOptions } from "../roster/roster";
import { lateRuleFrom, type Defaults } from "../rules";
import { listedRoster, rosterFrom } from "../roster/roster-options";
import { courseSettings } from "../settings";
import { contextFrom } from "../formats/formats";
import type { ExecutorOptions } from "./class-tests";
import { NO_SALT } from "../salt";
import { planFrom, tellOfUnusedCredit, replicaFrom } from "./plan-options";
import type { WantedOutputs } from "./publication";
import { choicesIn } from "../options";
import type { GradesFile } from "../result";
import { type Hunt, huntFrom } from "../hunt/hunt-grade";
import type { StudentRow } from "../students/row";
import { gradebookFrom } from "./gradebook-file";
import { noticing, type Noticed } from "../notices";
import type { Assignment, ListedPerson } from "../platforms/platform";

/**
 * The options of `raftlab grade`. Omitted options default to those that the folder remembers, or to the course's
 * settings.
 */
export interface GradeOptions extends ExecutorOptions, MemoryAsked {
  confined: Confined;
  /** The number of submissions to grade a second time, as a check. */
  verify?: number | undefined;
}

/** A grading's resolved options. */
export interface ResolvedOptions extends Omit<WantedOutputs, "book"> {
  /** The command's options, completed from the folder and the settings. */
  options: GradeOptions & Defaults;
  /** The matches of this command alone. */
  typedMatches: readonly string[] | undefined;
  /** Those that the folder hasn't saved yet. A saved one may name a student or a submission that is gone. */
  newMatches: readonly string[] | undefined;
  past: EarlierGrading;
  /** The grades that --compare names. */
  compared: GradesFile | undefined;
  check: AssignmentCheck;
  hunt: Hunt | undefined;
  tests: GradingPlan;
  /** The lab parts that are graded. */
  labs: readonly string[];
  substitute: SubstituteReplica | undefined;
  /** The options that came from the folder. */
  reused: SavedOptions<GradeOptions>["reused"];
  /** The last table of students. */
  students: readonly StudentRow[];
  late: LateRule;
  /** How to read a table's times and teams. */
  reading: RosterOptions;
  /** The weight of each lab part in the total. */
  worth: Readonly<Record<string, number>>;
}

/** A grading's options, and the tables that they name. Every stage reads this one value. */
export interface Grading extends ResolvedOptions, WantedOutputs {
  options: ResolvedOptions["options"];
  roster: Roster | undefined;
}

/** Writes nothing. @param assignment what the download says about it @throws UsageError */
export function resolveOptions(typed: GradeOptions, assignment?: Assignment): Noticed<ResolvedOptions> {
  return noticing("grading", (listener) => completeOptions(typed, assignment, listener));
}

/** @param people the class, if the download lists it @throws UsageError */
export function readTables(resolved: ResolvedOptions, people?: readonly ListedPerson[]): Noticed<Grading> {
  const { options, reading, hunt, labs, check, reused } = resolved;
  return noticing("class", (listener) => {
    if (resolved.tests.salt === undefined) warning(listener).note(NO_SALT);
    const roster = rosterFrom(options.roster, reading, listener) ?? hunt?.roster ?? listedRoster(people, reading);
    const bookReading = { ...reading, isBesideRoster: roster !== undefined };
    const book =
      options.gradebook === undefined
        ? undefined
        : gradebookFrom(options.gradebook, { ...options, parts: labs }, listener, bookReading);
    check.checkOptions(reused, roster);
    return { ...resolved, roster, book };
  });
}

function completeOptions(typed: GradeOptions, assignment: Assignment | undefined, listener: Listener): ResolvedOptions {
  const compared = typed.compare === undefined ? undefined : gradesFileIn(typed.compare);
  const { past, earlier, savedOptions } = savedOptionsFor(typed, assignment, listener);
  const asked = savedOptions.options;
  const hunt = asked.hunt === undefined ? undefined : huntFrom(asked.hunt);
  const { salt = typed.env.RAFTLAB_SALT } = typed;
  const tests = planFrom({ ...asked, labs: hunt?.labs ?? asked.labs, salt }, warning(listener));
  savedOptions.check(tests);
  const { options } = savedOptions;
  tellOfUnusedCredit(typed.credit, options, warning(listener));
  const late = lateRuleFrom(options, savedOptions.zone);
  const labs = { graded: labsIn(tests.labs), all: labNames() };

  const reading = { ...late, labs, isIndividual: hunt !== undefined, keepsProblems: true };
  const check = new AssignmentCheck(typed.out, past, partsOf(tests.labs, hunt?.id));

  const memory = {
    ...savedOptions.memory(tests.salt, late.dueMs),
    firstParts: check.firstParts,
    assignment,
  };
  return {
    options,
    typedMatches: typed.match,
    newMatches: unsavedMatches(typed, earlier),
    past,
    compared,
    check,
    hunt,
    tests,
    labs: labs.graded,
    substitute: replicaFrom(options.replica, tests),
    reused: savedOptions.reused,
    students: earlier.before?.students ?? [],
    late,
    reading,
    // If a lab part has been removed from the settings, it keeps its weight from the previous grading.
    worth: hunt ? {} : { ...earlier.before?.grades.at(0)?.worth, ...courseSettings().grading.labs },
    memory,
    context: contextFrom(tests, options, typed.env),
  };
}

function unsavedMatches({ match }: GradeOptions, { memory }: EarlierGrading): string[] | undefined {
  return match?.filter((each) => !memory?.choices.match?.includes(each));
}

/** A folder that has no options of its own starts with those of the folder that it is compared with. */
function savedOptionsFor(
  typed: GradeOptions,
  assignment: Assignment | undefined,
  listener: Listener,
): { past: EarlierGrading; earlier: EarlierGrading; savedOptions: SavedOptions<GradeOptions> } {
  const { out, compare, forget = [] } = typed;
  const dropped = [...forget, ...Object.keys(choicesIn(typed))];
  const past = pastOf(out, listener, dropped);
  const compared = past.memory === undefined && compare !== undefined ? pastOf(compare, listener, dropped) : undefined;
  const saved = compared && inheritedFrom(compare!, compared, typed, listener);
  const earlier = saved === undefined ? past : compared!;
  const asked = withPlatformsDeadline(typed, assignment, earlier);
  return { past, earlier, savedOptions: new SavedOptions(asked, past, listener, saved ?? inheritedAgain(past, typed)) };
}

/** The download's deadline counts unless the instructor has given one. If it changes, the saved copy follows. */
function withPlatformsDeadline(
  typed: GradeOptions,
  assignment: Assignment | undefined,
  { memory }: EarlierGrading,
): GradeOptions {
  const { due, forget = [] } = typed;
  const saved = forget.includes("due") ? undefined : memory?.choices.due;
  const isOwn = due !== undefined || (saved !== undefined && Date.parse(saved) !== memory?.assignment?.dueMs);
  if (assignment === undefined || isOwn) return typed;
  if (assignment.dueMs !== undefined) return { ...typed, due: new Date(assignment.dueMs).toISOString() };
  return saved === undefined ? typed : { ...typed, forget: [...forget, "due"] };
}
