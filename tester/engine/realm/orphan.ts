import { writeSync } from "node:fs";

/**
 * The first thing that a child does. Until here nobody ends it when its parent is gone: a sandbox ties the two together on
 * its way. So it looks for itself: a blank line to whoever reads its standard error fails where that is nobody.
 */
export function endIfOrphaned(): void {
  try {
    writeSync(2, "\n");
  } catch {
    process.exit();
  }
}
