/** Course folders for tests. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

const scratch = realpathSync(mkdtempSync(join(tmpdir(), "course-")));
afterAll(() => rmSync(scratch, { recursive: true }));

/** Writes files, keyed by path, into the given folder or a new one. Returns the folder. */
export function folderWith(files: Record<string, string>, folder = mkdtempSync(join(scratch, "f"))): string {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}
