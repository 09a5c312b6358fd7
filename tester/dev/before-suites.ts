/**
 * Jest's global setup. Creates the folder in which the suites share compile and type-check results (see
 * shared-gate.cjs), and makes the kit throw the errors that it hides from users.
 */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { THROW_HIDDEN_ERRORS } from "../base/fault";

export default function beforeSuites(): void {
  process.env[THROW_HIDDEN_ERRORS] = "1";
  // shared-gate.cjs prints a cached result with /bin/cat, so skip the cache on systems that lack it, such as Windows.
  if (!existsSync("/bin/cat")) return;
  const folder = mkdtempSync(join(tmpdir(), "shared-gate-"));
  process.env.SHARED_GATE_FOLDER = folder;
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
}
