/** `raftlab salt`: prints a new salt, or gives a course its salt if it has none. */
import { existsSync } from "node:fs";
import { line, shown, shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { protectSaltFile, saltFile, saveSalt } from "../../grade/course-salt";
import { newSalt } from "../../grade/salt";
import { EXIT } from "../../run/outcome";
import { say } from "../say";

export function salt({ save }: { save?: boolean }): number {
  say(save ? line`The course's salt is in ${shownLine(savedSaltFile())}.` : shown(newSalt()));
  // The shell may have sent that line into salt.txt.
  protectSaltFile();
  return EXIT.pass;
}

function savedSaltFile(): string {
  saveSalt();
  if (!existsSync(saltFile())) throw new UsageError("RAFTLAB_SALT is set, so no salt was saved. Unset it first.");
  return saltFile();
}
