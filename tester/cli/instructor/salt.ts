/** The command that prints a salt, and the salts that other commands are given. */
import { readFileUpTo, textIn } from "../../base/platform/text-file";
import { isSalt, keyOf, newSalt, weaknessOf, type Weakness } from "../../grade/salt";
import { shown } from "../../base/text/shown";
import { readTyped } from "../../base/typed-path";
import { say, sayAside } from "../say";
import { readStandardInput } from "../student/standard-input";
import { UsageError } from "../../base/usage-error";

const SALT_FILE_BYTES_MOST = 64 * 1024;

const WARNINGS: Readonly<Record<Weakness, string>> = {
  guessable:
    "Warning: students could guess this salt, and so the hidden seeds. For the next assignment, use what raftlab salt prints.",
  mistyped:
    "Warning: this salt is like one that raftlab salt prints, but fails its check. If it has a typing error, it gives other hidden seeds.",
};

/** `raftlab salt`: prints a new one. */
export function salt(): void {
  say(shown(newSalt()));
}

/** What a salt draws seeds with. */
export interface Salt {
  key?: Buffer;
  /** The salt itself, if `raftlab salt` didn't print it. */
  phrase?: string;
}

/**
 * A salt as typed, or none. Takes a third of a second, and warns of a weak one.
 * @throws UsageError for an empty one
 */
export function saltFrom(text: string | undefined): Salt {
  if (text === undefined) return {};
  // An editor or a mail may add a line end or change the letter case. The check digits show that nothing else changed.
  const plain = text.trim().toLowerCase();
  if (isSalt(plain)) return { key: keyOf(plain) };
  if (plain === "")
    throw new UsageError("The salt is empty, perhaps because a variable isn't set. Use what raftlab salt prints.");
  const weakness = weaknessOf(text);
  if (weakness !== undefined) sayAside(shown(WARNINGS[weakness]));
  return { key: keyOf(text), phrase: text };
}

/** Only the key of {@link saltFrom}. */
export function saltKeyFrom(text: string | undefined): Buffer | undefined {
  return saltFrom(text).key;
}

/** The salt in a file, `-` for standard input. @throws UsageError */
export function saltIn(file: string | undefined): string | undefined {
  if (file === undefined) return undefined;
  return readTyped(() => {
    const bytes = file === "-" ? readStandardInput(SALT_FILE_BYTES_MOST) : readFileUpTo(file, SALT_FILE_BYTES_MOST);
    return textIn(bytes, file).text.trim();
  });
}
