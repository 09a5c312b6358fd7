/**
 * An endless loop and a memory bomb must each name the server, the line and the time. runaways.long.test.ts checks the
 * full output.
 */
import { transcriptOf } from "./golden.fixture";

test("heap-bomb: too many objects", async () => {
  const { expected, got } = await transcriptOf("heap-bomb");
  expect(got).toBe(expected);
});
