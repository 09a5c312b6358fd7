import { join } from "node:path";
import { projectRoot } from "../../base/kit-root";
import { BUILT } from "../../base/outputs";

/** Returns the folder that caches the results of the user's own type checks. */
export function checksFolder(): string {
  return join(projectRoot(), BUILT, "typecheck");
}
