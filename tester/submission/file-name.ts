/** Checks that submitted file names work on every operating system, and formats them for display. */
import { shownLine, type Shown } from "../base/text/shown";

/** The maximum length of a file's relative path. Windows limits a full path to 260 characters. */
const NAME_CHARS_MAX = 100;

/** Names that Windows reserves for devices, with any extension. */
const DEVICE = /^(con|prn|aux|nul|com\d|lpt\d) *(\.|$)/i;
/** Matches names that Windows forbids, terminal control characters, and the replacement character for invalid UTF-8. */
const FORBIDDEN_NAME = /[<>:"|?*\\\p{C}\p{Zl}\p{Zp}\ufffd]|[. ]$|^$/u;
const SIMPLE = /^[A-Za-z0-9_][A-Za-z0-9_.-]*$/;

/** Whether every operating system can store a file under this slash-separated path. */
export function isPortable(path: string): boolean {
  return (
    path.length <= NAME_CHARS_MAX && path.split("/").every((name) => !FORBIDDEN_NAME.test(name) && !DEVICE.test(name))
  );
}

/**
 * Whether a name has only ASCII letters, digits, `_`, `-` and dots. This excludes automatic copies such as `raft
 * (1).ts`.
 */
export function isSimpleName(name: string): boolean {
  return SIMPLE.test(name);
}

/** Normalizes a name for comparison. Windows and macOS ignore case, and macOS also ignores how accents are encoded. */
export function foldName(name: string): string {
  return name.normalize("NFC").toLowerCase();
}

/** Whether a name is a metadata file that an operating system adds to folders or archives. */
export function isSystemFile(name: string): boolean {
  return /^(__MACOSX|\.DS_Store|\._.*|Thumbs\.db|desktop\.ini)$/i.test(name);
}

/** Letters, digits and symbols of any script, separated by single spaces. */
const PLAIN = /^[\p{L}\p{M}\p{N}\p{P}\p{S}]+( [\p{L}\p{M}\p{N}\p{P}\p{S}]+)*$/u;

/** Formats a name for display. Quotes a name with unusual characters, and truncates a very long one. */
export function showName(name: string): Shown {
  const short = name.length > NAME_CHARS_MAX ? `${name.slice(0, NAME_CHARS_MAX)}…` : name;
  return shownLine(PLAIN.test(short) ? short : JSON.stringify(short));
}

const ARCHIVE = /(\.tar)?\.(zip|tar|tgz|gz|bz2|xz|zst|tbz2?|txz|zipx|7z|rar)$/i;

/** Returns the extension of an archive, such as `.zip` or `.tar.gz`, or undefined for any other name. */
export function archiveEnding(name: string): string | undefined {
  return ARCHIVE.exec(name)?.[0];
}

export function withoutArchiveEnding(name: string): string {
  return name.replace(ARCHIVE, "");
}

export function isZip(name: string): boolean {
  return /\.zip$/i.test(name);
}

/** Whether a name is that of a zip or of a tarball that the grader can read. */
export function isReadableArchive(name: string): boolean {
  return /\.(zip|tar|tgz|gz)$/i.test(name);
}

const DOCUMENT =
  /\.(pdf|docx?|od[tsp]|rtf|pages|pptx?|xlsx?|[ct]sv|md|tex|bib|sh|py|ipynb|toml|lock|txt|log|out|html?|jsonl?|ya?ml|xml|png|jpe?g|gif|svg|heic|webp|mp4|mov)$|^(readme|license|makefile)(-\d)?$/i;

/**
 * Whether a file is plainly not a lab's code, such as a report or a script. `raft.txt` and `lab.zip.txt` may be code.
 */
export function isDocument(name: string): boolean {
  const plain = name.replace(/\.gz$/, "");
  return DOCUMENT.test(plain) && !/(^raft|^replica|[._](ts|go|zip|gz))[-\d ()]*\.(txt|rtf)$/i.test(plain);
}

/** Whether a name marks a draft or a backup. */
export function isDraft(name: string): boolean {
  return /(^|[^a-z])(back-?ups?|bak|old|copy|drafts?|archived?|orig|original|skeleton|te?mp|unused)([^a-z]|$)/i.test(
    name,
  );
}

/** The folder for a student's own tests, next to `starter/`. */
export const OWN_FOLDER = "my-tests";

/** The prefix of a student's own test. It keeps tokens for these tests distinct from those for the course's tests. */
export const OWN_PREFIX = "my-";

/** Whether a file is a jest test. Tests are not part of a submission. */
export function isTestFile(name: string): boolean {
  return /\.(test|spec)\.ts$/i.test(name);
}
