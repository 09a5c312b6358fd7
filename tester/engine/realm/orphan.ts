import { writeSync } from "node:fs";

/**
 * Exits if the parent process is already gone. A child process must call this first, because the sandbox's kill-with-parent
 * setting only takes effect during startup. The check writes a blank line to standard error, which fails if there is no reader.
 */
export function endIfOrphaned(): void {
  try {
    writeSync(2, "\n");
  } catch {
    process.exit();
  }
}
