/** Implements `raftlab salt`, and reads the salt file for `grade-one`. */
import { readFileUpTo, STANDARD_INPUT, textIn } from "../../base/platform/text-file";
import { newSalt } from "../../grade/salt";
import { shown } from "../../base/text/shown";
import { say } from "../say";

const SALT_FILE_BYTES_MOST = 64 * 1024;

/** Prints a new salt. */
export function salt(): void {
  say(shown(newSalt()));
}

/** Reads the salt from a file, or from standard input for `-`. @throws UsageError */
export function saltIn(file: string | undefined): string | undefined {
  if (file === undefined) return undefined;
  const bytes = readFileUpTo(file === "-" ? STANDARD_INPUT : file, SALT_FILE_BYTES_MOST);
  return textIn(bytes, file).text.trim();
}
