/** Settings for the kit's own suites that jest's configuration can't hold. */
import { setFlagsFromString } from "node:v8";

// jest has one `testTimeout` for all projects, and the students' tests need a shorter one.
jest.setTimeout(600_000);

// Each suite loads its modules anew, so optimizing them early wastes a fifth of the CPU time. Only Node 20 has this
// option. The others are in the npm script `jest:kit`.
if (process.versions.node.startsWith("20.")) setFlagsFromString("--interrupt-budget=1000000");
