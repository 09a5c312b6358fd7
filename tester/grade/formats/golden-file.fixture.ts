/** For tests: reads the golden file with a format's expected output. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** Set GOLDEN=write to regenerate the files. Review them before you commit. */
const isWriting = process.env.GOLDEN === "write";

/** Returns the contents of `golden/NAME`. With GOLDEN=write, it first writes `text` there. */
export function golden(name: string, text: string): string {
  const file = join(__dirname, "golden", name);
  if (isWriting) writeFileSync(file, text);
  return existsSync(file) ? readFileSync(file, "utf8") : "";
}
