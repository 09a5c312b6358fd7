/** Settings for the kit's own suites that jest's configuration can't hold. */
import { optimizeLate } from "../base/platform/optimize-late";

// jest has one `testTimeout` for all projects, and the students' tests need a shorter one.
jest.setTimeout(600_000);

// Each suite loads its modules anew. V8's other options are in the npm script `jest:kit`.
optimizeLate();
