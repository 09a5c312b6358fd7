/**
 * Chooses the salt for a command. A course keeps its salt in salt.txt, which git ignores, and the salt's fingerprint in
 * a file that git takes. So a copy of the course that lacks the salt, or has another one, stops instead of grading with
 * other seeds. A clone of the kit keeps a salt.txt too, but no fingerprint, which would be committed to the kit.
 *
 * A salt is one that raftlab generated. Students could guess any other text, and it may be a slip, such as a file's
 * name.
 *
 * The files are found from the kit's location. In the current folder, a submission could bring its own salt.
 *
 * Only `init` and `salt --save` create a course's salt. If a grading did, two copies of a new course would each get
 * their own. A clone has no `init`, so its first grading does. `RAFTLAB_SALT` must match the course's fingerprint,
 * because a shell may still export last term's. `--salt` needn't, as it is typed. The kit's own suites set
 * `RAFTLAB_SALT=none`, so that they are repeatable and leave no salt in the checkout.
 */
import { chmodSync, existsSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { basename, join } from "node:path";
import { closeToOthers } from "../base/close-to-others";
import { courseFolder, projectRoot } from "../base/kit-root";
import { ignoreMachineErrors, systemCode } from "../base/machine-error";
import { decodeTextFile, readFileUpTo, type STANDARD_INPUT } from "../base/platform/text-file";
import { keepOutOfGit } from "../base/private-files";
import { UsageError } from "../base/usage-error";
import { writeIfPossible } from "../base/whole-file";
import type { Listener } from "./listener";
import { fingerprintOfSalt, isSalt, newSalt } from "./salt";
import { findSpareCopy, keepSpareCopy } from "./salt-store";

/** In place of a salt, this word requests the public seeds. */
export const NO_SALT = "none";

const SALT_FILE = "salt.txt";
const RECORD_FILE = "salt.fingerprint";
const SALT_FILE_BYTES_MAX = 64 * 1024;
/** Only its owner can read the salt's file, and a shell's `>` can't overwrite it, unless the user is root. */
const READ_ONLY = 0o400;
const WRITABLE = 0o222;

/** A salt, and where it came from. */
export interface Salt {
  /** Undefined if the public seeds were requested. */
  text: string | undefined;
  /** The option, the variable or the file, as a message names it. */
  source: string;
}

export function saltFile(root = projectRoot()): string {
  return join(root, SALT_FILE);
}

/** Reads a salt, or the word `none`, from a file or from standard input. @throws UsageError */
export function readSalt(file: string | typeof STANDARD_INPUT): string {
  const name = typeof file === "string" ? file : "Standard input";
  const text = decodeTextFile(readFileUpTo(file, SALT_FILE_BYTES_MAX), name).text.trim();
  if (text === "") throw new UsageError(`${name} is empty, but should hold the salt. Restore it from a copy.`);
  return saltFrom(name, text).text ?? NO_SALT;
}

/** @throws UsageError if the text is neither a salt nor `none`. The message doesn't repeat it, as it may be secret. */
function saltFrom(source: string, text: string): Salt {
  if (text.trim() === NO_SALT) return { text: undefined, source };
  if (isSalt(text)) return { text, source };
  if (text.trim() === "")
    throw new UsageError("The salt is empty, perhaps because a variable isn't set. Pass the text of salt.txt.");
  const remedy =
    basename(source) === SALT_FILE
      ? `Restore it. Or move it away, delete any ${RECORD_FILE}, and run npx raftlab salt --save.`
      : `Pass the text of ${SALT_FILE}, not its name, or make a salt with npx raftlab salt.`;
  throw new UsageError(
    `${source} doesn't hold a salt that raftlab generated. ${remedy} To change a graded folder's salt, regrade it with --forget salt.`,
  );
}

/** Returns the salt of `--salt`, or else that of the environment, or else the course's. It creates none. */
export function findSalt(typed?: string): Salt | undefined {
  if (typed !== undefined) return saltFrom("--salt", typed);
  if (process.env.RAFTLAB_SALT !== undefined) return saltFrom("RAFTLAB_SALT", process.env.RAFTLAB_SALT);
  if (!existsSync(saltFile())) return restoreSalt();
  const text = readSalt(saltFile());
  protectSaltFile();
  return saltFrom(saltFile(), text);
}

/** Puts back a salt.txt that has been deleted, if the user has a spare copy of the recorded salt. */
function restoreSalt(): Salt | undefined {
  const recorded = readRecord();
  const text = recorded && findSpareCopy(recorded.fingerprint);
  if (text === undefined) return undefined;
  keepOutOfGit(saltFile());
  writeIfPossible(saltFile(), `${text}\n`, READ_ONLY);
  return saltFrom(saltFile(), text);
}

/** Makes a salt.txt read-only and private that somebody has copied or written by hand. */
export function protectSaltFile(): void {
  closeToOthers(saltFile());
  ignoreMachineErrors(() => {
    const { mode, size } = statSync(saltFile());
    if (size > 0 && (mode & WRITABLE) !== 0) chmodSync(saltFile(), mode & ~WRITABLE);
  });
}

/**
 * Returns the salt for new work, or undefined for the public seeds. Unless one was typed, it is the course's. Only a
 * clone gets one here.
 *
 * @throws UsageError if the course's salt is missing, or if another one was found
 */
export function findOrCreateSalt(typed: string | undefined, listener: Listener): string | undefined {
  return findCourseSalt(typed, () => {
    if (courseFolder() !== undefined)
      throw new UsageError(
        `This course has no salt, the secret behind its hidden seeds. If a colleague's copy has a ${SALT_FILE}, copy that here. Otherwise, run npx raftlab salt --save, and commit ${RECORD_FILE}.`,
      );
    const created = createSalt();
    listener.note(
      `Created ${created.source}, the secret behind the hidden seeds. Keep a copy, because git leaves it out.`,
    );
    return created;
  });
}

/** Gives the course its salt, unless it has one. @throws UsageError */
export function saveSalt(): void {
  findCourseSalt(undefined, createSalt);
}

/** Gives a new course its salt, or records the one that its folder has. Returns the new files. @throws UsageError */
export function giveSaltTo(course: string): string[] {
  if (existsSync(join(course, RECORD_FILE))) return [];
  const isBrought = existsSync(saltFile(course));
  writeRecord(course, createSalt(course).text);
  return isBrought ? [RECORD_FILE] : [SALT_FILE, RECORD_FILE];
}

/** Like {@link findOrCreateSalt}, for a command that runs on many machines, each of which would create another salt. */
export function requireSalt(typed: string | undefined, command: string): string | undefined {
  return findCourseSalt(typed, () => {
    throw new UsageError(
      `${command} never creates a salt, because every grader needs the same one. Create it with raftlab salt --save, or set RAFTLAB_SALT. For the seeds that students know, add --salt ${NO_SALT}.`,
    );
  });
}

function findCourseSalt(typed: string | undefined, onNone: () => Salt): string | undefined {
  if (typed !== undefined) return findSalt(typed)!.text;
  // Read the record first: a command that runs at the same time writes it after the salt.
  const recorded = readRecord();
  const found = findSalt();
  if (found === undefined && recorded !== undefined)
    throw new UsageError(
      `This copy of the course lacks its secret salt, which git leaves out. Copy ${SALT_FILE} from the course on ${recorded.machine} to ${saltFile()}, or set RAFTLAB_SALT. If it is lost, delete ${RECORD_FILE}, and run npx raftlab salt --save.`,
    );
  const { text, source } = found ?? onNone();
  if (text === undefined && source !== saltFile()) return undefined;
  const { fingerprint, machine } = (text === undefined ? recorded : adoptSalt(text)) ?? {};
  if (fingerprint === undefined || fingerprint === fingerprintOfSalt(text ?? NO_SALT)) return text;
  const advice = source === saltFile() ? "Restore" : "Unset the variable, or set it to";
  throw new UsageError(
    `${source} doesn't hold this course's salt. ${advice} the ${SALT_FILE} of the course on ${machine}. To change the course's salt, put the new one into ${SALT_FILE} and delete ${RECORD_FILE}.`,
  );
}

/** Creates salt.txt, unless another command has just done so. @throws UsageError if the folder can't be written */
function createSalt(root = projectRoot()): Salt & { text: string } {
  const file = saltFile(root);
  keepOutOfGit(file);
  try {
    writeFileSync(file, `${newSalt()}\n`, { flag: "wx", mode: READ_ONLY, flush: true });
  } catch (error) {
    const code = systemCode(error);
    if (code === undefined) throw error;
    if (code !== "EEXIST") {
      ignoreMachineErrors(() => rmSync(file, { force: true }));
      throw new UsageError(
        `The salt can't be saved in ${file} (${code}). Fix that, or set RAFTLAB_SALT to a salt from raftlab salt.`,
      );
    }
  }
  return { text: readSalt(file), source: file };
}

/** What a course records about its salt. */
interface SaltRecord {
  fingerprint: string;
  /** The name of the machine on which the salt was first used. */
  machine: string;
}

/** @throws UsageError if the record is damaged, as by a merge of two courses that each created a salt */
function readRecord(): SaltRecord | undefined {
  const file = join(projectRoot(), RECORD_FILE);
  if (courseFolder() === undefined || !existsSync(file)) return undefined;
  const records = [...readFileSync(file, "utf8").matchAll(/^([0-9a-f]{16}) (\S+)/gm)];
  if (records.length === 1) return { fingerprint: records[0][1], machine: records[0][2] };
  throw new UsageError(
    `${file} must name exactly one salt. Restore it, or delete it in the copy of the course that has the right ${SALT_FILE}.`,
  );
}

/**
 * Records the course's salt, unless that has been done. It is the one in salt.txt, or else `used`. Returns undefined
 * outside a course.
 */
export function adoptSalt(used: string): SaltRecord | undefined {
  const course = courseFolder();
  if (course === undefined) return undefined;
  const recorded = readRecord();
  if (recorded === undefined) {
    keepOutOfGit(saltFile());
    return writeRecord(course, existsSync(saltFile()) ? readSalt(saltFile()) : used);
  }
  if (existsSync(saltFile()) && fingerprintOfSalt(used) === recorded.fingerprint)
    keepSpareCopy(used, recorded.fingerprint);
  return recorded;
}

/** A salt that comes only from the environment, as in CI, is written nowhere. */
function writeRecord(course: string, salt: string): SaltRecord {
  const record = { fingerprint: fingerprintOfSalt(salt), machine: hostname() || "unknown" };
  const comment = `# Identifies the salt in ${SALT_FILE} without revealing it. Commit this file.`;
  if (existsSync(saltFile(course))) keepSpareCopy(salt, record.fingerprint);
  // A course on a read-only disk can still grade.
  ignoreMachineErrors(() => chmodSync(saltFile(course), READ_ONLY));
  const text = `${comment}\n${record.fingerprint} ${record.machine}\n`;
  writeIfPossible(join(course, RECORD_FILE), text);
  return record;
}
