/**
 * Turns the options of a grading into the one value that its stages read: the tests, the salt, the late rule, the
 * roster and the gradebook.
 */
import { labNames } from "../../course/registry";
import { labsIn } from "../../course/choose-tests";
import type { ConfinementChoice } from "../../run/sandbox/choose-confinement";
import type { SubstituteReplica } from "../../submission/substitute-file";
import { readEarlierGrading, type EarlierGrading } from "../folder/graded-folder";
import { chooseSalt } from "../folder/folder-salt";
import { readGradesFile } from "../folder/grades-file";
import { refreshInheritedAdjustments, inheritOptions } from "../folder/inheritance";
import { AssignmentCheck, checkSameAssignment, isOtherAssignment, partsOf } from "../folder/one-assignment";
import {
  announceReusedOptions,
  type FolderOptions,
  type TypedOptions,
  withoutRejectedLabs,
} from "../folder/saved-options";
import type { Listener } from "../listener";
import type { GradingPlan } from "../plan";
import type { LateRule } from "../time/deadline";
import type { Roster, RosterOptions } from "../roster/roster";
import { lateRuleFrom, notBeforeAssignment, type Defaults } from "../rules";
import { rosterFromDownload, loadRoster } from "../roster/roster-options";
import { courseSettings } from "../settings";
import { formatContextFromPlan } from "../formats/formats";
import type { ExecutorOptions } from "./class-tests";
import { buildPlanFromOptions, loadSubstituteReplica } from "./plan-options";
import { chooseOptions } from "./choose-options";
import type { RequestedOutputs } from "./publication";
import { pickChoices, type Choices, type SourcedChoices } from "../options";
import type { GradesFile } from "../result";
import { type Hunt, loadHunt } from "../hunt/hunt-grade";
import type { StudentRow } from "../students/row";
import { zoneNamed } from "../time/zone";
import { loadGradebook } from "./gradebook-file";
import { collectNotices, type Noticed } from "../notices";
import type { Assignment, ListedPerson } from "../platforms/platform";

/**
 * The options of `raftlab grade`. Omitted options default to those that the folder remembers, or to the course's
 * settings.
 */
export interface GradeOptions extends ExecutorOptions, TypedOptions {
  confined: ConfinementChoice;
  /** The number of submissions to grade a second time, as a check. */
  verify?: number | undefined;
  /** The instructor vouches that the present files of the submissions without a time were punctual. */
  onTime?: boolean | undefined;
}

/** A grading's resolved options. */
export interface ResolvedOptions extends Omit<RequestedOutputs, "book"> {
  /** The command's options, completed from the other sources, which `memory` names. */
  options: GradeOptions & Defaults;
  /** The `--match` options (which assign a submission to a student) on this command line. */
  typedMatches: readonly string[] | undefined;
  /** The matches that the folder hasn't saved yet. A saved one may name a student or a submission that is gone. */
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
  reused: Choices;
  /** The table of students from the previous grading. */
  students: readonly StudentRow[];
  late: LateRule;
  /** The deadline that the instructor has typed. No student's is earlier. */
  typedDueMs: number | undefined;
  /** How to read a table's times and teams. */
  reading: RosterOptions;
  /** The weight of each lab part in the total. */
  worth: Readonly<Record<string, number>>;
}

/** A grading's options, and the tables that they name. Every stage reads this one value. */
export interface Grading extends ResolvedOptions, RequestedOutputs {
  options: ResolvedOptions["options"];
  roster: Roster | undefined;
}

/**
 * Resolves the options. It writes nothing into the output folder, but may create the course's salt.
 *
 * @param assignment what the download says about the assignment, such as its deadline
 * @throws UsageError
 */
export function resolveOptions(typed: GradeOptions, assignment?: Assignment): Noticed<ResolvedOptions> {
  return collectNotices("grading", (listener) => completeOptions(typed, assignment, listener));
}

/**
 * Reads the roster and the gradebook.
 *
 * @param people the class, if the download lists it
 * @throws UsageError
 */
export function readTables(resolved: ResolvedOptions, people?: readonly ListedPerson[]): Noticed<Grading> {
  const { options, reading, hunt, labs, check, reused } = resolved;
  return collectNotices("class", (listener) => {
    const roster = loadRoster(options.roster, reading, listener) ?? hunt?.roster ?? rosterFromDownload(people, reading);
    const bookReading = { ...reading, isBesideRoster: roster !== undefined };
    const book =
      options.gradebook === undefined
        ? undefined
        : loadGradebook(options.gradebook, { ...options, parts: labs }, listener, bookReading);
    check.checkOptions(reused, roster);
    return { ...resolved, roster, book };
  });
}

function completeOptions(typed: GradeOptions, listed: Assignment | undefined, listener: Listener): ResolvedOptions {
  const compared = typed.compare === undefined ? undefined : readGradesFile(typed.compare);
  const { past, earlier, saved } = loadSavedOptions(typed, listed, listener);
  const given = withoutRejectedLabs(typed, earlier.before);
  const chosen = chooseOptions(given, saved.memory, listed);
  const reused = announceReusedOptions(given, saved, chosen, listed, listener);
  const options = { ...typed, ...(chosen.choices as Choices & Defaults) };
  const hunt = options.hunt === undefined ? undefined : loadHunt(options.hunt);
  const salt = chooseSalt(options, { ...earlier, folder: saved.folder }, listener);
  const tests = buildPlanFromOptions({ ...options, labs: hunt?.labs ?? options.labs, salt });
  const { late, typedDueMs, assignment } = resolveDeadline(chosen, listed);
  const labs = { graded: labsIn(tests.labs), all: labNames() };

  const reading = { ...late, labs, isIndividual: hunt !== undefined, keepsProblems: true };
  const check = new AssignmentCheck(typed.out, past, partsOf(tests.labs, hunt?.id));
  const { carried, carriedFrom, fitted } = saved.memory;
  const memory = {
    // A bug hunt's key file names its lab part.
    choices: hunt === undefined ? chosen.choices : pickChoices({ ...chosen.choices, labs: undefined }),
    sources: chosen.sources,
    salt: tests.salt,
    ...(!typed.forget?.includes("adjustments") && { carried, carriedFrom }),
    fitted,
    firstParts: check.firstParts,
    assignment,
  };
  return {
    options,
    typedMatches: typed.match,
    newMatches: typed.match?.filter((each) => !saved.memory.choices.match?.includes(each)),
    past,
    compared,
    check,
    hunt,
    tests,
    labs: labs.graded,
    substitute: loadSubstituteReplica(options.replica, tests),
    reused,
    students: earlier.before?.students ?? [],
    late,
    typedDueMs,
    reading,
    // If a lab part has been removed from the settings, it keeps its weight from the previous grading.
    worth: hunt ? {} : { ...earlier.before?.grades.at(0)?.worth, ...courseSettings().grading.labs },
    memory,
    context: formatContextFromPlan(tests, options, typed.env),
  };
}

/** The assignment that it returns has a deadline if the platform decides who has one. @throws UsageError */
function resolveDeadline(
  { choices, sources }: SourcedChoices,
  listed: Assignment | undefined,
): Pick<ResolvedOptions, "late" | "typedDueMs"> & { assignment: Assignment | undefined } {
  const stated = lateRuleFrom(choices, zoneNamed(choices.timeZone));
  const assignment = listed && { ...listed, dueMs: sources.due === "download" ? stated.dueMs : listed.dueMs };
  const typedDueMs = sources.due === "download" || sources.due === "settings" ? undefined : stated.dueMs;
  return { late: notBeforeAssignment(stated, assignment), typedDueMs, assignment };
}

/**
 * Loads the options that earlier commands saved. A folder that has none starts with those of the folder that --compare
 * names.
 *
 * @returns `past`, the output folder's own previous grading, and `earlier`, the grading that the options come from
 */
function loadSavedOptions(
  typed: GradeOptions,
  assignment: Assignment | undefined,
  listener: Listener,
): { past: EarlierGrading; earlier: EarlierGrading; saved: FolderOptions } {
  const { out, compare, forget = [] } = typed;
  const dropped = [...forget, ...Object.keys(pickChoices(typed))];
  const past = readEarlierGrading(out, listener, dropped);
  checkSameAssignment(out, past, assignment);
  const compared =
    past.memory === undefined && compare !== undefined ? readEarlierGrading(compare, listener, dropped) : undefined;
  const isComparable = compared !== undefined && !isOtherAssignment(compared, assignment);
  const inherited = isComparable ? inheritOptions(compare!, compared, typed, listener) : undefined;
  if (inherited !== undefined) return { past, earlier: compared!, saved: inherited };
  const own = { folder: out, memory: past.memory ?? { choices: {}, sources: {} } };
  return { past, earlier: past, saved: refreshInheritedAdjustments(past, typed) ?? own };
}
