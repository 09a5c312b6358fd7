/** The machine's own errors in words: the one place where what the system refused becomes a sentence that says what to do. */
import { isSystemError } from "./platform/system-error";

export { systemCode, withFile } from "./platform/system-error";

const AGAIN = "and type the same command again";

/** `at` is the file or folder, or a word for it where it isn't known. */
const SENTENCES: Readonly<Record<string, (at: string) => string>> = {
  ENOSPC: (at) => `There is no space left on the disk for ${at}: free some, ${AGAIN}.`,
  EDQUOT: (at) => `Your share of the disk is used up, and there is no space for ${at}: free some, ${AGAIN}.`,
  EROFS: (at) => `${at} can't be written, as its file system is read-only: name a folder on another one, ${AGAIN}.`,
  EFBIG: (at) =>
    `${at} can't be written, as a file may not become that large here: raise the limit (ulimit -f), ${AGAIN}.`,
  EACCES: (at) => `${at} can't be read or written, as its permissions forbid it: change them, ${AGAIN}.`,
  EPERM: (at) => `${at} can't be read or written, as the system forbids it: change its permissions, ${AGAIN}.`,
  ENOTDIR: (at) => `${at} can't be reached, as a file stands where a folder must be: move that file away, ${AGAIN}.`,
  EISDIR: (at) => `${at} is a folder where a file must be: move it away, ${AGAIN}.`,
  EEXIST: (at) => `${at} is in the way, a file where a folder must be: move it away, ${AGAIN}.`,
  ENOENT: (at) => `${at} isn't there, or was removed while the command ran: put it back if it is yours, ${AGAIN}.`,
  ENOTEMPTY: (at) =>
    `${at} was written to by somebody else while it was being removed: end whoever does that, ${AGAIN}.`,
  EBUSY: (at) => `${at} is being used by somebody else: wait for that to end, ${AGAIN}.`,
  EMFILE: (at) => `${at} can't be opened, as too many files are open: raise the limit (ulimit -n), ${AGAIN}.`,
  ENFILE: (at) => `${at} can't be opened, as too many files are open on this machine: end other programs, ${AGAIN}.`,
  ENAMETOOLONG: (at) => `${at} is too long a path for this system: name a folder nearer to the top, ${AGAIN}.`,
  ELOOP: (at) => `${at} can't be reached, as links on the way lead round in a circle: remove them, ${AGAIN}.`,
  ENOMEM: () => `The machine has no memory left: end other programs or take fewer --jobs, ${AGAIN}.`,
  EAGAIN: () => `The machine can start no further process: end other programs or take fewer --jobs, ${AGAIN}.`,
  EIO: (at) => `${at} can't be read or written, as its disk reports an error: check the disk, ${AGAIN}.`,
  ESTALE: (at) => `${at} lies on a network drive that has changed: connect it anew, ${AGAIN}.`,
};

/** What is said of it where the system doesn't say which file: standard output, for example. */
const UNNAMED = "what is written";

/** What the machine refused, in one sentence that says what to do; `undefined` for an error that isn't the machine's. */
export function machineSentence(error: unknown): string | undefined {
  // By its name, because each bundle has a class of its own.
  if (error instanceof Error && error.name === "MachineFault") return error.message;
  if (!isSystemError(error)) return undefined;
  const at = (error.syscall === "rename" ? error.dest : error.path) ?? UNNAMED;
  const sentence = SENTENCES[error.code]?.(at);
  return capital(sentence ?? `${at} can't be used (${error.syscall}: ${error.code}): mend that, ${AGAIN}.`);
}

/** Does work that a command can do without, such as keeping results. A full disk then changes no verdict. */
export function unlessRefused<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (machineSentence(error) === undefined) throw error;
    return undefined;
  }
}

function capital(sentence: string): string {
  return sentence.startsWith(UNNAMED) ? `W${sentence.slice(1)}` : sentence;
}
