/** Recognizes errors from system calls. */

interface SystemError extends Error {
  code: string;
  errno: number;
  syscall: string;
  path?: string;
  dest?: string;
}

export function isSystemError(error: unknown): error is SystemError {
  if (typeof error !== "object" || error === null) return false;
  const { code, errno, syscall } = error as Partial<SystemError>;
  return typeof code === "string" && typeof errno === "number" && typeof syscall === "string";
}

/** Returns the code of a system error, such as `ENOSPC`. Returns undefined for any other error. */
export function systemCode(error: unknown): string | undefined {
  return isSystemError(error) ? error.code : undefined;
}

/** Runs `work`, and adds the path to any system error that it throws. A failed write wouldn't name the file otherwise. */
export function withFile<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (isSystemError(error)) error.path = path;
    throw error;
  }
}
