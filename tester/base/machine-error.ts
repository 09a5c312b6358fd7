/** Recognizes operating system errors, and turns them into sentences that say what to do. */

interface SystemError extends Error {
  code: string;
  errno: number;
  syscall: string;
  path?: string;
  dest?: string;
}

function isSystemError(error: unknown): error is SystemError {
  if (typeof error !== "object" || error === null) return false;
  const { code, errno, syscall } = error as Partial<SystemError>;
  return typeof code === "string" && typeof errno === "number" && typeof syscall === "string";
}

/** Returns the code of a system error, such as `ENOSPC`. Returns undefined for any other error. */
export function systemCode(error: unknown): string | undefined {
  return isSystemError(error) ? error.code : undefined;
}

/**
 * Runs `work`, and adds `path` to any system error that it throws. Node's error for a failed write doesn't name the
 * file.
 */
export function withFile<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (isSystemError(error)) error.path = path;
    throw error;
  }
}

const AGAIN = "and run the command again";

/** The message for each error code. `at` is the path, or a placeholder if the path is unknown. */
const SENTENCES: Readonly<Record<string, (at: string) => string>> = {
  ENOSPC: (at) => `There is no space left on the disk for ${at}: free some space, ${AGAIN}.`,
  EDQUOT: (at) => `Your disk quota is used up, so there is no space for ${at}: free some space, ${AGAIN}.`,
  EROFS: (at) => `${at} can't be written, because its file system is read-only: choose another folder, ${AGAIN}.`,
  EFBIG: (at) =>
    `${at} can't be written, because it would exceed the file size limit: raise the limit (ulimit -f), ${AGAIN}.`,
  EACCES: (at) => `${at} can't be read or written, because its permissions forbid it: change them, ${AGAIN}.`,
  EPERM: (at) => `${at} can't be read or written, because the system forbids it: change its permissions, ${AGAIN}.`,
  ENOTDIR: (at) =>
    `${at} can't be reached, because part of its path is a file, not a folder: move that file, ${AGAIN}.`,
  EISDIR: (at) => `${at} is a folder, but must be a file: move it, ${AGAIN}.`,
  EEXIST: (at) => `${at} is a file, but must be a folder: move it, ${AGAIN}.`,
  ENOENT: (at) => `${at} doesn't exist, or was deleted while the command ran: restore it if it is yours, ${AGAIN}.`,
  ENOTEMPTY: (at) => `${at} was written to while it was being deleted: stop the program that writes to it, ${AGAIN}.`,
  EBUSY: (at) => `${at} is in use by another program: wait for it to finish, ${AGAIN}.`,
  EMFILE: (at) => `${at} can't be opened, because too many files are open: raise the limit (ulimit -n), ${AGAIN}.`,
  ENFILE: (at) =>
    `${at} can't be opened, because too many files are open on this machine: close other programs, ${AGAIN}.`,
  ENAMETOOLONG: (at) => `${at} can't be reached, because its path is too long: choose a shorter one, ${AGAIN}.`,
  ELOOP: (at) => `${at} can't be reached, because its path has a loop of symbolic links: remove them, ${AGAIN}.`,
  ENOMEM: () => `The machine is out of memory: close other programs or use fewer --jobs, ${AGAIN}.`,
  EAGAIN: () => `The machine can't start another process: close other programs or use fewer --jobs, ${AGAIN}.`,
  EIO: (at) => `${at} can't be read or written, because its disk reports an error: check the disk, ${AGAIN}.`,
  ESTALE: (at) => `${at} can't be reached on its network drive (stale file handle): reconnect the drive, ${AGAIN}.`,
};

/** The placeholder for an error without a path, such as one on standard output. */
const UNNAMED = "the output";

/** Returns one sentence that describes a machine error and says what to do. Returns undefined for any other error. */
export function describeMachineError(error: unknown): string | undefined {
  // `instanceof MachineError` would fail, because each bundle has its own copy of the class.
  if (error instanceof Error && error.name === "MachineError") return error.message;
  if (!isSystemError(error)) return undefined;
  const path = error.syscall === "rename" ? error.dest : error.path;
  const at = path ?? UNNAMED;
  const general = `${at} can't be used (${error.syscall}: ${error.code}): fix the problem, ${AGAIN}.`;
  const sentence = SENTENCES[error.code]?.(at) ?? general;
  // A sentence may start with the path, which must keep its case.
  return path === undefined ? sentence[0].toUpperCase() + sentence.slice(1) : sentence;
}

/**
 * Runs optional work, such as caching results, and ignores machine errors, so that a full disk can't change a verdict.
 */
export function ignoreMachineErrors<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (describeMachineError(error) === undefined) throw error;
    return undefined;
  }
}
