/**
 * Each runaway must produce a message that names the server, the line and the time (see bad-submissions.slow.test.ts).
 */
import { transcriptOf } from "./golden.fixture";
import { RUNAWAYS } from "./runaways.fixture";

test.each(RUNAWAYS)(
  "%s: %s",
  async (name) => {
    const { expected, got } = await transcriptOf(name);
    expect(got).toBe(expected);
  },
  120_000,
);
