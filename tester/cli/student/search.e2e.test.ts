/** Tests the output of `raftlab search` for programs that stop before the first random fault. */
import { raftlab } from "../command.fixture";

const search = (...args: string[]): ReturnType<typeof raftlab> =>
  raftlab(["search", ...args, "--minutes", "0.01", "--fresh"]);

test("search reports the first stub of an unfinished program", async () => {
  const { code, stdout } = await search("2a", "--impl", "starter");
  expect(code).toBe(1);
  expect(stdout).toContain("you still have to write the constructor of Raft");
});

test("a test without random faults is searched on further seeds", async () => {
  const { code, stdout } = await search("2b/basic-agreement", "--impl", "solutions-private/reference");
  expect({ code, stdout }).toEqual({ code: 0, stdout: expect.stringContaining("No violation in") });
});
