import { writeSync } from "node:fs";

/**
 * Exits if the parent process is already gone. A child must call this first, because the parent may have died before the sandbox
 * arranged for the child to die with it. It writes a blank line to standard error, which fails if there is no reader.
 */
export function endIfOrphaned(): void {
  try {
    writeSync(2, "\n");
  } catch {
    process.exit();
  }
}
