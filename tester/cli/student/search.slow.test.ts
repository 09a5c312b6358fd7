/** Tests the output of `raftlab search` for programs that stop before the first random fault, and its exit codes. */
import { builtPath } from "../../base/outputs";
import { raftlab, runNode } from "../command.fixture";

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

/**
 * Presses Ctrl-C as soon as the command listens for it. A piped search prints nothing that a test could wait for. A
 * listener that lasts only for the write of a file doesn't count.
 */
const CTRL_C = [
  `const press = (listener) => process.listeners("SIGINT").includes(listener) && process.emit("SIGINT");`,
  `process.on("newListener", (name, listener) => name === "SIGINT" && setImmediate(press, listener));`,
].join("");

test("an interrupted search prints its summary, and doesn't count as a pass", async () => {
  const args = ["search", "2b/basic-agreement", "--impl", "solutions-private/reference", "--fresh"];
  const { code, stdout } = await runNode([`--import=data:text/javascript,${CTRL_C}`, builtPath("cli.js"), ...args]);
  expect({ code, stdout }).toEqual({ code: 2, stdout: expect.stringContaining("No violation in") });
});
