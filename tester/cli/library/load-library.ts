/**
 * Loads the code of `run`, `checkHistory` and `gradeClass` on demand. It is a separate 3 MB bundle that few scripts
 * need.
 */
import { createRequire } from "node:module";
import { join } from "node:path";
import { builtPath } from "../../base/outputs";
import { kitRoot } from "../../base/kit-root";
import { useLibrary } from "../../run/library";

useLibrary(() => {
  const built = join(kitRoot(), builtPath("library.js"));
  return (createRequire(built)(built) as typeof import("./library")).library;
});
