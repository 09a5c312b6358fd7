/**
 * Gives each option of a grading its value and its source. The first source that has a value counts: a command, the
 * download, the course's settings, and the machine. A graded folder saves both, so a later command knows which values
 * to keep and which to ask for again.
 */
import { mergeMatches, reusedChoices, type TypedOptions, keptFromDownload } from "../folder/saved-options";
import { CHOICES, choicesFrom, pickChoices, type Choices, type Source, type SourcedChoices } from "../options";
import type { Assignment } from "../platforms/platform";
import { withSettings } from "../rules";
import { courseSettings } from "../settings";
import { parseDeadline } from "../time/parse-date";
import { machineZoneName, zoneNamed } from "../time/zone";
import { labsForTitle } from "./title";

/**
 * @param saved the options of the folder's last grading
 * @param assignment what the download says about the assignment
 * @throws UsageError
 */
export function chooseOptions(typed: TypedOptions, saved: SourcedChoices, assignment?: Assignment): SourcedChoices {
  const choices: Choices = {};
  const sources: SourcedChoices["sources"] = {};
  const offer = (source: Source, values: Parameters<typeof pickChoices>[0]): void => {
    for (const name of CHOICES.filter((each) => values[each] !== undefined && choices[each] === undefined)) {
      Object.assign(choices, { [name]: values[name] });
      if (source !== "command") sources[name] = source;
    }
  };
  const kept = { ...saved, choices: reusedChoices(saved, typed) };
  offer("command", { ...choicesFrom(kept, "command"), ...pickChoices(typed), ...mergeMatches([kept.choices, typed]) });
  offer("download", keptFromDownload(kept, assignment));

  const { labs, late } = courseSettings(zoneNamed(choices.timeZone ?? kept.choices.timeZone)).grading;
  offer("settings", { timeZone: late.timeZone });
  // A saved deadline must mean the same on another machine.
  if (saved.choices.due !== undefined) offer(saved.sources.timeZone ?? "command", { timeZone: kept.choices.timeZone });
  offer("machine", { timeZone: machineZoneName() });

  if (assignment?.title !== undefined && choices.hunt === undefined)
    offer("download", { labs: labsForTitle(assignment.title, choices, Object.keys(labs)) });
  offer("first settings", { labs: Object.keys(labs), ...choicesFrom(kept, "first settings") });

  const settings = withSettings(pickChoices({ ...choices, due: undefined }));
  if (assignment !== undefined) offer("download", { due: deadlineIn(assignment, settings), roster: assignment.roster });
  // A bug hunt has no deadline unless one is typed. Any other class must have one for the course's penalty.
  if (choices.hunt === undefined) offer("settings", { latePenalty: late.percentADay });
  offer("settings", withSettings(choices));
  // Only a new deadline is compared, because the settings may be those of a later term than a saved one.
  if (typed.due !== undefined && assignment?.dueMs === undefined) choices.due = laterOf(typed.due, settings);
  return { choices, sources };
}

/** An assignment may have deadlines only for its sections. If the course has none either, the commonest stands in. */
function deadlineIn({ dueMs, commonestDueMs }: Assignment, settings: Choices): string | undefined {
  const ms = dueMs ?? (settings.due === undefined ? commonestDueMs : undefined);
  return ms === undefined ? undefined : new Date(ms).toISOString();
}

/** A typed deadline only moves the course's later. */
function laterOf(typed: string, { due = typed, timeZone, dateOrder }: Choices): string {
  const msOf = (time: string): number => parseDeadline(time, { zone: zoneNamed(timeZone), dateOrder }) ?? NaN;
  return msOf(typed) < msOf(due) ? due : typed;
}
