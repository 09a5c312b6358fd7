/**
 * Completes the options that decide a grade (lab parts, deadline, late penalty) from the course's settings, and
 * puts them in a form that a grades folder or an autograder bundle can store.
 */
import type { Zone } from "luxon";
import { type Choices, OptionError, pickChoices, type Rules } from "./options";
import { lateInWords, type LateRule } from "./time/deadline";
import { machineZoneName, zoneNamed } from "./time/zone";
import { parseDeadline, formatIsoTime, parseMoment } from "./time/parse-date";
import { courseSettings } from "./settings";
import { chooseScenarios } from "../course/choose-tests";

/** The choices that come from the settings unless an option overrides them. */
export type Defaults = Required<Pick<Choices, "labs" | "timelines">>;

/** Returns a grading command's options, with defaults from the course's settings. @throws UsageError */
export function withSettings<T extends Choices>(options: T): T & Defaults {
  const { labs: labWeights, pages, late } = courseSettings(zoneNamed(options.timeZone)).grading;
  const { labs = Object.keys(labWeights), timeZone = late.timeZone } = options;
  const zone = zoneNamed(timeZone);
  // A bug hunt takes place after its lab part's deadline, so that deadline doesn't apply.
  const labsDue = options.hunt === undefined ? chooseScenarios(labs) : [];
  const times = labsDue.flatMap(({ lab }) => late.due[lab] ?? []);
  // If the lab parts have different deadlines, the latest one counts.
  const due = times.sort((a, b) => parseMoment(b, { zone })! - parseMoment(a, { zone })!).at(0);
  const hasPenalty = (options.due ?? due) !== undefined;
  return {
    labs,
    ...pages,
    latePenalty: hasPenalty ? late.percentADay : 0,
    ...pickChoices({ due, graceMinutes: late.graceMinutes, timeZone }),
    ...options,
  };
}

/** @throws UsageError */
export function lateRuleFrom({ due, latePenalty = 0, graceMinutes, dateOrder }: Choices, zone?: Zone): LateRule {
  const dueMs = due === undefined ? undefined : parseDeadline(due, { zone, dateOrder });
  if (due !== undefined && dueMs === undefined)
    throw new OptionError(
      (nameOf) => `${nameOf("due")} takes a time, such as "2026-12-07 23:59" or 2026-12-07T23:59+01:00, not "${due}".`,
    );
  if (latePenalty > 0 && dueMs === undefined)
    throw new OptionError(
      (nameOf) =>
        `the late penalty needs a deadline. Enter it under grading.late.due in raftlab.config.ts, or add ${nameOf("due")}. For no penalty, set ${nameOf("latePenalty")} to 0.`,
    );
  return { dueMs, percentADay: latePenalty, graceMinutes, dateOrder, zone };
}

/** Returns the rule with the assignment's deadline, if that is later. */
export function notBeforeAssignment(rule: LateRule, assignment: { dueMs?: number | undefined } | undefined): LateRule {
  return assignment?.dueMs === undefined ? rule : { ...rule, dueMs: Math.max(rule.dueMs ?? 0, assignment.dueMs) };
}

/** Returns the rules in a form that means the same on every machine. Without a deadline, they have no penalty. */
export function pinDeadline(rules: Rules): Rules {
  const { timeZone = machineZoneName() } = rules;
  const { dueMs, zone } = lateRuleFrom(rules, zoneNamed(timeZone));
  if (dueMs !== undefined) return { ...rules, due: formatIsoTime(dueMs, zone), timeZone };
  const { latePenalty: _, graceMinutes: __, ...others } = rules;
  return others;
}

/** Returns a sentence with the deadline, its time zone and the penalty. @throws UsageError */
export function deadlineInWords(rules: Choices): string {
  return `The work is ${lateInWords(lateRuleFrom(rules, zoneNamed(rules.timeZone)))}.`;
}
