/**
 * Completes the options of `raftlab grade` with those that the output folder saved from earlier commands, and says
 * which it reuses. It refuses a command that would lose a saved roster by accident.
 */
import { existsSync } from "node:fs";
import { isAbsolute, relative } from "node:path";
import type { Zone } from "luxon";
import {
  CHOICES,
  choicesToTexts,
  argumentsOf,
  pickChoices,
  flagNameOf,
  type ChoiceName,
  type Choices,
  optionsWithTrait,
  OPTIONS,
} from "../options";
import type { RememberedOptions } from "./memory-file";
import { ConfirmedMatches, latestMatches, matchableNames, filterMatches } from "../students/match/confirmed";
import { machineZoneName, zoneNamed } from "../time/zone";
import type { EarlierGrading } from "./graded-folder";
import { withSettings, type Defaults, pinDeadline } from "../rules";
import { courseSettings } from "../settings";
import { isFile } from "../../base/disk";
import { UsageError } from "../../base/usage-error";
import { type Listener, warning } from "../listener";
import type { RegradeOptions } from "./regrading";
import { storedFormsOfDeadline } from "./upgrade/older-choices";

/** The things that `--forget` can drop. */
export type Forgettable = ChoiceName | "salt" | "adjustments";

const LATE_RULE: readonly ChoiceName[] = ["due", "latePenalty", "graceMinutes"];

/** The options as they were typed on the command line. */
export interface TypedOptions extends Choices, RegradeOptions {
  out: string;
  forget?: readonly Forgettable[];
  salt?: string | undefined;
}

/** Saved options, and the folder that they come from. */
export interface FolderOptions {
  folder: string;
  memory: RememberedOptions | undefined;
}

/**
 * Resolves a command's options. Command-line options (`typed`) override remembered ones, which override the course's
 * settings. `past` is the output folder's previous grading. The remembered options normally come from that folder too,
 * but a new folder takes them from the one that --compare names.
 */
export class SavedOptions<T extends TypedOptions> {
  /**
   * The class's time zone: the one that this command or an earlier one named, or else the settings', or else the
   * machine's.
   */
  readonly zone: Zone;
  private readonly zoneName: string;
  private readonly zoneSource: RememberedOptions["zoneSource"];
  private readonly forgotten: readonly Forgettable[];
  private readonly remembered: Choices;

  /** @throws UsageError */
  constructor(
    private readonly typed: T,
    past: EarlierGrading,
    private readonly listener: Listener,
    private readonly source: FolderOptions = { folder: typed.out, memory: past.memory },
  ) {
    this.forgotten = typed.forget ?? [];

    this.remembered =
      source.memory === undefined ? {} : withShortPaths(reusedChoices(source.memory, typed, this.forgotten));
    for (const name of followedSettings(source.memory)) delete this.remembered[name];
    this.checkFiles();
    [this.zoneName, this.zoneSource] = this.chooseZone();
    if (this.remembered.timeZone !== this.zoneName) delete this.remembered.timeZone;
    this.zone = zoneNamed(this.zoneName);
    this.resolveConflicts();
    this.reportReusedOptions();
    this.warnOfChangedSettings();
  }

  /** The command's options, completed from the folder and the settings. @throws UsageError */
  get options(): T & Defaults {
    return withSettings({ ...this.typed, ...this.remembered, ...mergeMatches([this.remembered, this.typed]) });
  }

  private chooseZone(): [name: string, source: RememberedOptions["zoneSource"]] {
    const saved = this.remembered.timeZone;
    const source = this.source.memory?.zoneSource;
    const named = this.typed.timeZone ?? (source === undefined ? saved : undefined);
    if (named !== undefined) return [named, undefined];
    const { timeZone } = courseSettings(zoneNamed(saved)).grading.late;
    if (timeZone !== undefined) return [timeZone, "settings"];
    return saved === undefined ? [machineZoneName(), "machine"] : [saved, source];
  }

  /** Stops a command that would accidentally drop the folder's roster or bug hunt. @throws UsageError */
  check(): void {
    this.checkUnrecordedFiles();
    if (this.remembered.due !== undefined && this.source.memory!.choices.timeZone === undefined && !this.typed.timeZone)
      warning(this.listener).note(
        `The old grades don't record their time zone. If it wasn't ${this.zoneName}, use --time-zone.`,
      );
  }

  /** Returns the options that the folder should remember from this command. */
  memory(salt: string | undefined, dueMs: number | undefined): RememberedOptions {
    const explicit = { ...this.remembered, ...pickChoices(this.typed), ...mergeMatches([this.remembered, this.typed]) };
    const all = pinDeadline(
      { ...pickChoices(this.options, optionsWithTrait("setting")), ...explicit },
      dueMs,
      this.zone,
      this.zoneName,
    );
    // A bug hunt's key file already names its lab part, so don't store --labs.
    const choices = pickChoices(all.hunt === undefined ? all : { ...all, labs: undefined });
    const fromSettings = optionsWithTrait("setting").filter(
      (name) => name in choices && (explicit[name] === undefined || this.isSavedFromSettings(name)),
    );
    const adjustmentsMemory = this.forgotten.includes("adjustments") ? undefined : this.source.memory;
    const writtenDue = this.remembered.due === undefined ? this.options.due : this.source.memory!.writtenDue;
    return {
      choices,
      fromSettings,
      followsLateRule: !LATE_RULE.some((name) => this.isSavedFromSettings(name)),
      writtenDue,
      zoneSource: this.zoneSource,
      salt,
      carried: adjustmentsMemory?.carried,
      carriedFrom: adjustmentsMemory?.carriedFrom,
      fitted: this.source.memory?.fitted,
    };
  }

  /** The saved options that apply although the command doesn't mention them. */
  get reused(): Choices {
    return this.remembered;
  }

  /**
   * Adapts the saved options to the command's own: a new --match replaces a saved one, and a new time zone or date
   * order reinterprets the saved deadline. @throws UsageError
   */
  private resolveConflicts(): void {
    const { typed, remembered, source } = this;
    if (remembered.hunt !== undefined && typed.labs !== undefined)
      warning(this.listener).note(
        "--labs has no effect, because the saved --hunt names the lab part. To use it, add --forget hunt.",
      );
    const corrected = new ConfirmedMatches(typed.match);
    remembered.match = filterMatches(remembered.match ?? [], (submission) => corrected.of(submission) === undefined);
    if (remembered.match.length === 0) delete remembered.match;
    if (remembered.due === undefined) return;
    const { choices, writtenDue } = source.memory!;
    const { timeZone = this.zoneName, dateOrder = typed.dateOrder } = choices;
    if (timeZone === this.zoneName && dateOrder === (typed.dateOrder ?? dateOrder)) return;
    if (writtenDue === undefined)
      throw new UsageError(
        `${source.folder} has the deadline ${remembered.due}, which another time zone or date order may change: pass --due again.`,
      );
    remembered.due = writtenDue;
  }

  private isSavedFromSettings(name: ChoiceName): boolean {
    return this.remembered[name] !== undefined && this.source.memory!.fromSettings.includes(name);
  }

  private checkUnrecordedFiles(): void {
    const name = this.source.memory?.unnamed?.find(
      (each) => this.typed[each] === undefined && !this.forgotten.includes(each),
    );
    if (name !== undefined) throw this.missingFileError(name, ", but the file wasn't recorded");
  }

  private checkFiles(): void {
    for (const name of optionsWithTrait("file")) {
      const file = this.remembered[name];
      if (file === undefined || (name === "replica" ? existsSync(file) : isFile(file))) continue;
      throw this.missingFileError(name, ` ${file}, but that file no longer exists`);
    }
  }

  private missingFileError(name: string, how: string): UsageError {
    return new UsageError(
      `${this.source.folder} was graded with --${name}${how}: pass --${name} again, or add --forget ${name} to grade without it.`,
    );
  }

  private reportReusedOptions(): void {
    const words = argumentsOf(this.remembered).map((each) =>
      each.map((word) => (/\s/.test(word) ? `"${word}"` : word)).join(" "),
    );
    if (words.length > 0)
      this.listener.note(
        `Reusing the options saved in ${this.source.folder} (--forget clears them): ${words.join(" ")}`,
      );
  }

  /** Warns if the settings have changed, because the folder keeps using the old values. */
  private warnOfChangedSettings(): void {
    const { zone } = this;
    for (const name of optionsWithTrait("setting").filter((each) => this.isSavedFromSettings(each))) {
      const currentSetting = choicesToTexts(
        withSettings(pickChoices({ ...this.remembered, [name]: undefined, ...pickChoices(this.typed) })),
      )[name];
      const isDeadline = name === "due" && typeof currentSetting === "string";
      const forms = isDeadline ? storedFormsOfDeadline(currentSetting, zone) : [];
      const isSame = [currentSetting, ...forms].includes(choicesToTexts(this.remembered)[name]);
      const option = flagNameOf(name);
      if (isSame) continue;
      warning(this.listener).note(
        `The course's settings now give --${option} a different value. To use it, add --forget ${option}.`,
      );
    }
  }
}

/** Returns the saved choices that a grading takes from the settings again: those of the late rule that nobody typed. */
export function followedSettings(memory: RememberedOptions | undefined): ChoiceName[] {
  return memory?.followsLateRule ? LATE_RULE.filter((name) => memory.fromSettings.includes(name)) : [];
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

/** Returns the choices with paths relative to the working directory, where that is shorter. */
function withShortPaths(choices: Choices): Choices {
  const short = { ...choices };
  for (const name of optionsWithTrait("file")) {
    const path = choices[name];
    if (path === undefined || !isAbsolute(path)) continue;
    const near = relative(process.cwd(), path);
    if (near.length < path.length) short[name] = near;
  }
  return short;
}

/** Returns the remembered choices that still apply: those that the command neither sets nor forgets. */
export function reusedChoices(
  { choices, fromSettings }: RememberedOptions,
  typed: Choices,
  forgotten: readonly string[],
): Choices {
  // The settings give each lab part its own deadline, so drop a deadline saved from them if the lab parts have changed.
  const hasOtherLabs =
    forgotten.includes("labs") || (typed.labs !== undefined && typed.labs.join() !== choices.labs?.join());
  const isDropped = (name: ChoiceName): boolean =>
    (typed[name] !== undefined && !OPTIONS[name].traits?.includes("list")) ||
    // Forgetting an option also drops the options that need it.
    forgotten.some((each) => each === name || each === OPTIONS[name].needs) ||
    (hasOtherLabs && fromSettings.includes(name) && (name === "due" || name === "latePenalty"));
  return pickChoices(
    choices,
    CHOICES.filter((name) => !isDropped(name)),
  );
}
