/** Settings for the kit's own suites that jest's configuration can't hold. */
import { setImmediate } from "node:timers/promises";
import { optimizeLate } from "../base/platform/optimize-late";

// jest has one `testTimeout` for all projects, and the students' tests need a shorter one.
jest.setTimeout(600_000);

// A test that returns early, or loops over nothing, has checked nothing.
beforeEach(expect.hasAssertions);

// A callback that is still queued may load a module, which jest refuses once the suite has ended.
afterAll(() => setImmediate());

// Each suite loads its modules anew. V8's other options are in the npm script `jest:kit`.
optimizeLate();

// No result may depend on chance.
jest.doMock("fast-check", () => {
  const fc = jest.requireActual<typeof import("fast-check")>("fast-check");
  fc.configureGlobal({ seed: 1 });
  return fc;
});
