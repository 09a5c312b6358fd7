import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { builtPath } from "../../base/outputs";
import { childrenOf } from "../../run/sandbox/usage";
import { ToyFolders, toyRaft } from "../../run/toy.fixture";

const folders = new ToyFolders();
afterAll(() => folders.remove());

/** Passes with a single server. */
const LEADER = toyRaft("").replace("{ term: 0, isLeader: false };", "{ term: 1, isLeader: true };");

test("each save reuses the same processes, and cancels runs of the old code", async () => {
  const impl = folders.add(toyRaft('throw new Error("first");'));
  const args = [builtPath("cli.js"), "test", "2a/lone-server", "--impl", impl, "--watch", "--jobs", "1"];
  const child = spawn(process.execPath, args, { cwd: kitRoot(), env: { ...process.env, SEED: "3", SHRINK: "0" } });
  let text = "";
  child.stdout.setEncoding("utf8").on("data", (part: string) => (text += part));
  const until = async (words: string): Promise<string> => {
    while (!text.includes(words)) await once(child.stdout, "data");
    return text;
  };
  const saved = (source: string, words = "Waiting for a change"): Promise<string> => {
    text = "";
    // Save atomically. A long pause in the middle of a write counts as two saves, and the second would cancel a run.
    writeFileSync(join(impl, "raft.tmp"), source);
    renameSync(join(impl, "raft.tmp"), join(impl, "raft.ts"));
    return until(words);
  };
  try {
    expect(await until("Waiting for a change")).toMatch(/^Lab 2A, step 1 of 4: .*\nFAILED .*seed 3\)[^]*Error: first/);
    const processes = childrenOf(child.pid!);
    expect(await saved(LEADER)).toContain("Passed  a cluster of one");
    expect(await saved(toyRaft('throw new Error("second");'))).toContain("Error: second");
    expect(childrenOf(child.pid!)).toEqual(processes);

    // The type check may reject the code in the middle of a run, which kills the run's process.
    expect(await saved(toyRaft("const x: number = 'a';\n    void x;"))).toMatch(/error\s+TS2322/);
    const ended = processes.filter((pid) => !childrenOf(child.pid!).includes(pid));
    expect(ended.length).toBeLessThanOrEqual(1);

    // A regular expression doesn't count against the step limit, so only the next save stops it quickly.
    void saved(toyRaft('/^(a+)+$/.test("a".repeat(60) + "b");'));
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    expect(await saved(LEADER)).toMatch(/^\n?(Restarting the tests\.\n\n)?Lab 2A .*\nPassed/);
  } finally {
    child.kill();
  }
  expect(await once(child, "exit")).toEqual([130, null]);
});

test("without a terminal, there is no key for the timeline, so the screen names its file", async () => {
  const impl = folders.add(toyRaft('throw new Error("first");'));
  const args = [builtPath("cli.js"), "test", "2a/lone-server", "--impl", impl, "--watch", "--part-by-part"];
  const child = spawn(process.execPath, args, { cwd: kitRoot() });
  let text = "";
  child.stdout.setEncoding("utf8").on("data", (part: string) => (text += part));
  while (!text.includes("Save to rerun")) await once(child.stdout, "data");
  child.kill();
  await once(child, "exit");
  expect(existsSync(join(kitRoot(), /^Timeline: (.*)$/m.exec(text)![1]))).toBe(true);
});
