/** Type-checks programs of the bank as submissions. */
import { join } from "node:path";
import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import { kitRoot } from "../../tester/base/kit-root";
import { formatProblem } from "../../tester/submission/compiler/problem";
import { interfaceOf } from "../../tester/run/gate/compile";
import { findTypeErrors } from "../../tester/submission/type-check/type-errors";
import { writeProgram } from "./build";
import type { Changed } from "./change";
import { labsOfProgram } from "./references";
import { labPart } from "../../tester/course/registry";
import { roleInterface } from "../../tester/course/roles";

/** Returns the type errors that a student would see in these programs. It takes about a second per program. */
export function typeErrorsOf(programs: readonly Changed[]): Promise<{ name: string; text: string }[]> {
  return inScratchFolder((folder) =>
    programs.flatMap((changed) => {
      const own = join(folder, changed.name);
      writeProgram(own, changed);
      // Checking server.ts also checks raft.ts, which it imports.
      const roles = changed.elective ? new Set(labsOfProgram(changed).map((lab) => labPart(lab).role)) : ["kv"];
      const found = [...roles].map((role) =>
        findTypeErrors(own, roleInterface(role), interfaceOf(changed.protocol).replica, kitRoot()),
      );
      return found
        .flatMap(({ diagnostics, contract }) => [...diagnostics, ...contract])
        .map((problem) => ({ name: changed.name, text: formatProblem(problem) }));
    }),
  );
}
