/** Fills in the options of `raftlab grade` from those that the folder remembers, and reports them. */
import { existsSync } from "node:fs";
import { isAbsolute, relative } from "node:path";
import type { Zone } from "luxon";
import { CHOICES, choicesAmong, textsOf, argumentsOf } from "./choice-texts";
import {
  choicesIn,
  FILE_CHOICES,
  LIST_CHOICES,
  namesIn,
  optionOf,
  reusedChoices,
  saltObjection,
  SOME_SALT,
  type ChoiceName,
  type Choices,
  type Forgettable,
  type RememberedOptions,
} from "./choices";
import { hasOtherHiddenSeeds, areHiddenSeedsUnknown } from "./inferred-memory";
import { latestOf } from "../roster/match/confirmed";
import { deadlineFrom, momentFrom, instantOf } from "../time/parse-date";
import { machineZoneName, zoneNamed } from "../time/zone";
import type { GradingPlan } from "../plan";
import { line, shownLine } from "../../base/text/shown";
import type { EarlierGrading } from "./graded-folder";
import { withSettings, type Defaults } from "../settings";
import { UsageError } from "../../base/usage-error";
import type { Listener } from "../listener";
import { isFile } from "./unlisted-outputs";
import { pinned, RULES_IN_SETTINGS } from "../rules";

export interface MemoryAsked extends Choices {
  out: string;
  forget?: readonly Forgettable[];
  salt?: string | undefined;
  only?: string[];
}

/** Saved options, and the folder that they come from. */
export interface FolderOptions {
  folder: string;
  memory: RememberedOptions | undefined;
}

const SALT = "salt";
const COLUMNS = 80;

/**
 * Resolves a command's options. Command-line options override remembered ones, which override the course's settings.
 */
export class SavedOptions<T extends MemoryAsked> {
  options: T & Defaults;
  /** The class's time zone: from the command line, or else the remembered one, or else the machine's. */
  readonly zone: Zone;
  private readonly zoneName: string;
  private readonly forgotten: readonly Forgettable[];
  private readonly remembered: Choices;

  /** @throws UsageError */
  constructor(
    private readonly typed: T,
    private readonly past: EarlierGrading,
    private readonly listener: Listener,
    private readonly saved: FolderOptions = { folder: typed.out, memory: past.memory },
  ) {
    this.forgotten = typed.forget ?? [];
    const dropped = CHOICES.filter((name) => this.forgotten.includes(name));
    this.remembered =
      saved.memory === undefined ? {} : withShortPaths(reusedChoices(saved.memory, choicesAmong(typed), dropped));
    this.checkFiles();
    this.tell();
    this.zoneName = typed.timeZone ?? this.remembered.timeZone ?? machineZoneName();
    this.zone = zoneNamed(this.zoneName);
    this.options = withSettings({ ...typed, ...this.remembered, ...this.lists() }, this.zone);
    this.tellOtherSettings();
  }

  /** Stops a command that would accidentally drop the folder's salt, roster or hunt. @throws UsageError */
  check(plan: GradingPlan): void {
    this.checkSalt(plan);
    this.checkUnnamed();
    if (this.remembered.due !== undefined && this.saved.memory!.choices.timeZone === undefined && !this.typed.timeZone)
      this.listener.note(
        line`The old grades don't record their time zone. If it wasn't ${shownLine(this.zoneName)}, use --time-zone.`,
      );
  }

  private checkSalt(plan: GradingPlan): void {
    const { typed, past } = this;
    const fingerprint = plan.salt;
    if (past.memory === undefined) return this.tellOtherSalt(fingerprint);
    const isForgotten = this.forgotten.includes(SALT);
    const given = { fingerprint, isTyped: typed.salt !== undefined, isForSome: typed.only !== undefined };
    const mayBeSame =
      past.memory.salt === SOME_SALT && past.before !== undefined && !hasOtherHiddenSeeds(past.before, plan);
    const objection =
      isForgotten || (mayBeSame && fingerprint !== undefined) ? undefined : saltObjection(past.memory.salt, given);
    if (objection !== undefined) throw new UsageError(`${typed.out} ${objection}`);
    if (fingerprint === undefined && !isForgotten && past.before !== undefined && areHiddenSeedsUnknown(past.before))
      this.listener.note(
        line`The old grades don't record whether they used hidden seeds. This command has no salt, so it uses none.`,
      );
    if (this.remembered.showHiddenRuns && fingerprint !== past.memory.salt) {
      delete this.remembered.showHiddenRuns;
      this.options = withSettings({ ...typed, ...this.remembered, ...this.lists() }, this.zone);
      this.listener.note(line`--show-hidden-runs no longer applies, because the salt has changed.`);
    }
  }

  /** A salt is never stored, so --compare can't take it over. */
  private tellOtherSalt(fingerprint: string | undefined): void {
    if (this.saved.memory?.salt === undefined || fingerprint !== undefined) return;
    const folder = shownLine(this.saved.folder);
    this.listener.note(
      line`${folder} was graded with a salt. Without it, totals may change: set RAFTLAB_SALT or use --salt.`,
    );
  }

  /** Returns the options that the folder should remember from this command. */
  memory(salt: string | undefined, dueMs: number | undefined): RememberedOptions {
    const named = { ...this.remembered, ...choicesAmong(this.typed), ...this.lists() };
    const all = pinned({ ...choicesAmong(this.options, RULES_IN_SETTINGS), ...named }, dueMs, this.zone, this.zoneName);
    // A hunt's key already names its lab part, so don't store --labs.
    const choices = choicesIn({ ...all, ...(all.hunt === undefined ? {} : { labs: undefined }) });
    const fromSettings = namesIn(choices).filter(
      (name) =>
        RULES_IN_SETTINGS.some((each) => each === name) && (named[name] === undefined || this.isOldSetting(name)),
    );
    const carried = this.forgotten.includes("adjustments") ? undefined : this.saved.memory?.carried;
    return { choices, fromSettings, salt, carried };
  }

  /** The saved options that apply although the command doesn't mention them. */
  get reused(): Choices {
    const repeated = LIST_CHOICES.filter((name) =>
      this.lists()[name]?.every((text) => this.typed[name]?.includes(text)),
    );
    return choicesIn({ ...this.remembered, ...Object.fromEntries(repeated.map((name) => [name, undefined])) });
  }

  /** Returns the values of --match and --gradebook-match: the remembered ones plus those from the command line. */
  private lists(): Choices {
    const lists = LIST_CHOICES.map(
      (name) => [name, latestOf([this.remembered[name] ?? [], this.typed[name] ?? []].flat())] as const,
    );
    return Object.fromEntries(lists.filter(([, texts]) => texts.length > 0));
  }

  private isOldSetting(name: ChoiceName): boolean {
    return this.remembered[name] !== undefined && this.saved.memory!.fromSettings.includes(name);
  }

  private checkUnnamed(): void {
    const name = this.saved.memory?.unnamed?.find(
      (each) => this.typed[each] === undefined && !this.forgotten.includes(each),
    );
    if (name === undefined) return;
    throw new UsageError(
      `${this.saved.folder} was graded with --${name}, but the file wasn't recorded: pass --${name} again, or add --forget ${name} to grade without it.`,
    );
  }

  private checkFiles(): void {
    for (const name of FILE_CHOICES) {
      const file = this.remembered[name];
      if (file === undefined || (name === "replica" ? existsSync(file) : isFile(file))) continue;
      throw new UsageError(
        `${this.saved.folder} was graded with --${name} ${file}, but that file no longer exists: pass --${name} again, or add --forget ${name} to grade without it.`,
      );
    }
  }

  private tell(): void {
    const words = argumentsOf(this.remembered).map((each) =>
      each.map((word) => (/\s/.test(word) ? `"${word}"` : word)).join(" "),
    );
    if (words.length === 0) return;
    this.listener.note(line`Reusing the options saved in ${shownLine(this.saved.folder)} (--forget clears them):`);
    for (const each of inLines(words, COLUMNS - 2)) this.listener.note(line`  ${shownLine(each)}`);
  }

  /** Warns if the settings have changed, because the folder keeps using the old values. */
  private tellOtherSettings(): void {
    const { zone } = this;
    for (const name of RULES_IN_SETTINGS.filter((each) => this.isOldSetting(each))) {
      const others = { ...this.remembered, [name]: undefined };
      const set = textsOf(withSettings({ ...choicesIn(others), ...choicesAmong(this.typed) }, zone))[name];
      // Older versions stored a deadline of 23:59 as 23:59:00 instead of 23:59:59, so treat both as unchanged.
      const forms =
        name === "due" && typeof set === "string"
          ? [deadlineFrom, momentFrom].map((read) => instantOf(read(set, { zone })!, zone))
          : [set];
      const isSame = forms.includes(textsOf(this.remembered)[name]);
      const option = shownLine(optionOf(name));
      if (isSame) continue;
      const change =
        name === "safetyCap" && this.remembered[name] === "none"
          ? line`The folder was graded without a safety cap, but the course's settings now have one.`
          : line`The course's settings now give --${option} a different value.`;
      this.listener.note(line`${change} To use it, add --forget ${option}.`);
    }
  }
}

/** Returns the choices with paths relative to the working directory, where that is shorter. */
function withShortPaths(choices: Choices): Choices {
  const paths = FILE_CHOICES.flatMap((name) => {
    const path = choices[name];
    const near = path !== undefined && isAbsolute(path) ? relative(process.cwd(), path) : undefined;
    return near !== undefined && near.length < path!.length ? [[name, near]] : [];
  });
  return { ...choices, ...(Object.fromEntries(paths) as Choices) };
}

/** Wraps words into lines of at most `width` characters. A longer word gets its own line. */
function inLines(words: readonly string[], width: number): string[] {
  const lines: string[] = [];
  for (const word of words) {
    if (lines.length > 0 && `${lines.at(-1)} ${word}`.length <= width) lines.push(`${lines.pop()} ${word}`);
    else lines.push(word);
  }
  return lines;
}
