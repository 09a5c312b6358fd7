import { writeSync } from "node:fs";

/**
 * Exits if the parent process is gone, which we detect by writing a blank line to standard error. A child must call
 * this first: the sandbox kills a child when its parent dies, but the parent may have died before the sandbox was set
 * up.
 */
export function endIfOrphaned(): void {
  try {
    writeSync(2, "\n");
  } catch {
    process.exit();
  }
}
