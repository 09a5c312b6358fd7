import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { ToyFolders, toyRaft } from "../../run/toy.fixture";
import { runNode } from "../command.fixture";

const folders = new ToyFolders();
afterAll(() => folders.remove());

test("a result is labeled as older code after a code change, but not after adding a comment", async () => {
  const impl = folders.add(toyRaft(""));
  const raftlab = async (...args: string[]) => (await runNode([".raftlab/cli.js", ...args, "--impl", impl])).stdout;
  await raftlab("test", "2a/lone-server", "--seed", "1", "--no-shrink");
  appendFileSync(join(impl, "raft.ts"), "// A comment.\n");
  expect(await raftlab("progress")).toMatch(/^2A .*: 0 of \d+ passed, 1 test failed$/m);
  appendFileSync(join(impl, "raft.ts"), "export const more = 1;\n");
  expect(await raftlab("progress")).toMatch(/^2A .*: 0 of \d+ passed, 1 test failed,\s+older\s+code$/m);
});
