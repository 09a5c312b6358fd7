/**
 * The options that a graded folder has saved from earlier commands: which of them a command reuses, and what it says
 * about them. It refuses a command that would lose a saved roster by accident.
 */
import type { Assignment } from "../platforms/platform";
import { existsSync } from "node:fs";
import {
  CHOICES,
  choicesFrom,
  argumentsOf,
  pickChoices,
  flagNameOf,
  type ChoiceName,
  type Choices,
  type SourcedChoices,
  optionsWithTrait,
  OPTIONS,
} from "../options";
import type { RememberedOptions } from "./memory-file";
import { ConfirmedMatches, latestMatches, matchableNames, filterMatches } from "../students/match/confirmed";
import { withSettings } from "../rules";
import { isSameDeadline } from "../time/deadline";
import { parseDeadline, parseZoned } from "../time/parse-date";
import { zoneNamed } from "../time/zone";
import { isFile } from "../../base/disk";
import { UsageError } from "../../base/usage-error";
import { type Listener, warning } from "../listener";
import type { RegradeOptions } from "./regrading";
import type { GradesFile } from "../result";

/** The things that `--forget` can drop. */
export type Forgettable = ChoiceName | "salt" | "adjustments";

/** The options as they were typed on the command line. */
export interface TypedOptions extends Choices, RegradeOptions {
  out: string;
  forget?: readonly Forgettable[];
  salt?: string | undefined;
}

/** Saved options, and the folder that they come from. */
export interface FolderOptions {
  folder: string;
  memory: RememberedOptions;
}

/** Returns the saved choices that the command neither sets nor forgets. */
export function reusedChoices({ choices, sources }: SourcedChoices, typed: Omit<TypedOptions, "out">): Choices {
  const { forget = [] } = typed;
  // The settings give each lab part its own deadline.
  const hasOtherLabs = forget.includes("labs") || (typed.labs ?? choices.labs)?.join() !== choices.labs?.join();
  const isDropped = (name: ChoiceName): boolean =>
    (typed[name] !== undefined && name !== "match") ||
    forget.some((each) => each === name || each === OPTIONS[name].needs) ||
    (hasOtherLabs && sources[name] === "first settings" && (name === "due" || name === "latePenalty"));
  const corrected = new ConfirmedMatches(typed.match);
  const match = filterMatches(choices.match ?? [], (submission) => corrected.of(submission) === undefined);
  return pickChoices(
    { ...choices, match: match.length === 0 ? undefined : match },
    CHOICES.filter((name) => !isDropped(name)),
  );
}

/** If the last grading withheld all grades because the title's lab parts fit no submission, they are chosen again. */
export function withoutRejectedLabs(typed: TypedOptions, before: GradesFile | undefined): TypedOptions {
  const isRejected = before?.grades.some(({ labs }) => labs.some(({ openKind }) => openKind === "lab parts"));
  return isRejected ? { ...typed, forget: [...(typed.forget ?? []), "labs"] } : typed;
}

/** Returns what an earlier download has chosen. A new one replaces all of it but the lab parts. */
export function keptFromDownload(kept: SourcedChoices, assignment: Assignment | undefined): Choices {
  const choices = choicesFrom(kept, "download");
  return assignment === undefined ? choices : pickChoices(choices, ["labs"]);
}

/**
 * Says which saved options apply although the command doesn't mention them, and returns those.
 *
 * @throws UsageError if one of them names a file that is gone
 */
export function announceReusedOptions(
  typed: TypedOptions,
  { folder, memory }: FolderOptions,
  chosen: SourcedChoices,
  assignment: Assignment | undefined,
  listener: Listener,
): Choices {
  const kept = { ...memory, choices: reusedChoices(memory, typed) };
  const reused = choicesFrom(kept, "command");
  checkFiles(typed, { folder, memory: kept });
  checkZone(reused, { folder, memory }, chosen.choices.timeZone);
  const words = argumentsOf(reused)
    .flat()
    .map((word) => (/\s/.test(word) ? `"${word}"` : word));
  if (words.length > 0)
    listener.note(`Reusing the options saved in ${folder} (--forget clears them): ${words.join(" ")}`);
  const warn = warning(listener).note;
  if (reused.hunt !== undefined && typed.labs !== undefined)
    warn("--labs has no effect, because the saved --hunt names the lab part. To use it, add --forget hunt.");
  if (reused.due !== undefined && (memory.choices.timeZone ?? typed.timeZone) === undefined)
    warn(`The old grades don't record their time zone. If it wasn't ${chosen.choices.timeZone}, use --time-zone.`);
  const fromSettings = choicesFrom(chosen, "first settings");
  for (const option of CHOICES.filter((name) => name in fromSettings && hasChanged(name, chosen)).map(flagNameOf))
    warn(`The course's settings now give --${option} a different value. To use it, add --forget ${option}.`);
  return { ...reused, ...choicesFrom(kept, "first settings"), ...keptFromDownload(kept, assignment) };
}

/**
 * A deadline that was saved as an exact moment wouldn't move with the roster's times, and may have been typed without
 * its offset. @throws UsageError
 */
function checkZone({ due = "" }: Choices, { folder, memory }: FolderOptions, timeZone: string | undefined): void {
  const time = /T\d\d:\d\d:\d\d/.test(due) ? parseZoned(due) : undefined;
  const [before, now] = [memory.choices.timeZone ?? timeZone, timeZone].map((name) => time?.setZone(name).offset);
  if (before !== now && before === time?.offset)
    throw new UsageError(`${folder} has saved its deadline in the old time zone, as ${due}: pass --due again.`);
}

/** Whether the settings now give the option another value. */
function hasChanged(name: ChoiceName, { choices: saved }: SourcedChoices): boolean {
  const now = withSettings(pickChoices({ ...saved, [name]: undefined }));
  const msOf = ({ due = "", timeZone }: Choices): number => parseDeadline(due, { zone: zoneNamed(timeZone) }) ?? NaN;
  return name === "due" ? !isSameDeadline(msOf(saved), msOf(now)) : String(saved[name]) !== String(now[name]);
}

function checkFiles(typed: TypedOptions, { folder, memory }: FolderOptions): void {
  for (const name of optionsWithTrait("file")) {
    const file = memory.choices[name];
    const isUnrecorded = memory.unnamed?.includes(name) && typed[name] === undefined && !typed.forget?.includes(name);
    if (file === undefined ? !isUnrecorded : (name === "replica" ? existsSync : isFile)(file)) continue;
    const how = file === undefined ? ", but the file wasn't recorded" : ` ${file}, but that file no longer exists`;
    throw new UsageError(
      `${folder} was graded with --${name}${how}: pass --${name} again, or add --forget ${name} to grade without it.`,
    );
  }
}

/** Returns the matches of all these commands. A later one replaces an earlier one for its submission. */
export function mergeMatches(commands: readonly Choices[]): Choices {
  const match = latestMatches(commands.flatMap((each) => each.match ?? []));
  return match.length === 0 ? {} : { match };
}

/**
 * `--match` can assign a submission to nobody (an empty owner), which withdraws its grade. If that submission is gone,
 * this drops the match from the saved options, so that a new submission of that name counts.
 */
export function withCurrentMatches(
  memory: RememberedOptions,
  typed: readonly string[] | undefined,
  submissions: readonly { name: string }[],
): RememberedOptions {
  const matches = new ConfirmedMatches(typed);
  const gone = matches.unknownAmong(matchableNames(submissions));
  const currentMatches = filterMatches(
    memory.choices.match ?? [],
    (submission) => !gone.has(submission) || matches.of(submission) !== "",
  );
  return {
    ...memory,
    choices: pickChoices({ ...memory.choices, match: currentMatches.length === 0 ? undefined : currentMatches }),
  };
}
