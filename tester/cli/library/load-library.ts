/**
 * Loads the code of `run`, `checkHistory` and `gradeClass` on demand. It is a separate 3 MB bundle that few scripts
 * need.
 */
import { createRequire } from "node:module";
import { join } from "node:path";
import { builtPath, kitRoot } from "../../base/index";
import { useLibrary } from "../../run/index";

useLibrary(() => {
  const built = join(kitRoot(), builtPath("library.js"));
  return (createRequire(built)(built) as typeof import("./library")).library;
});
