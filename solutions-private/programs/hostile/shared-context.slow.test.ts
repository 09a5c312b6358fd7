/** Tests that a program that exceeds a limit only in a shared context loses nothing by it. */
import { withPool } from "../../../tester/run/child/with-pool";
import { buildProgram } from "../build";

test("a correct Raft that is stopped in shared realms passes in fresh ones", async () => {
  const hangs = `if (Object.isFrozen(Object)) /(a+)+$/.test("a".repeat(60) + "b");`;
  const changes = [{ find: "export class Raft {", replace: `${hangs}\nexport class Raft {` }];
  const program = await buildProgram({ name: "hangs", changes }, "raft");
  const request = { lab: "2a", scenario: "re-election", seed: 1, edits: "", trace: "never", followsUp: true } as const;
  const { outcome } = await withPool(program, { jobs: 1, signal: new AbortController().signal }, (run) => run(request));
  expect(outcome.verdict).toBe("pass");
  expect(outcome.followUps).toBeGreaterThan(0);
});
