/** Tests `raftlab live torture` and `raftlab live test`, which take real time. */
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { raftlab } from "../command.fixture";
import { eventually, folder, live, REFERENCE, untilNoProcess } from "./live.fixture";

live("torture injects faults with no wrong replies, and the run replays in the simulator", async () => {
  const torture = "live torture --minutes 0.25 --disk lossy".split(" ");
  const args = [...torture, "--impl", REFERENCE, "--data", join(folder, "torture")];
  const { stdout, code } = await raftlab(args);
  expect(stdout).toContain("matches the real run exactly");
  expect(stdout).toMatch(/No law was broken in \d+ events with \d+ crashes/);
  expect(code).toBe(0);
  await untilNoProcess();
});

live("tests also run on real processes, and a buggy program fails both live and simulated", async () => {
  const tested = async (impl: string): Promise<{ stdout: string; code: number | null }> =>
    raftlab(["live", "test", "2a/initial-election", "2a/stale-votes", "--impl", impl]);
  const right = await eventually(
    () => tested(REFERENCE),
    ({ stdout }) => !/machine\s+was\s+busy/.test(stdout),
  );
  expect(right.stdout).toContain("Skipped 1 test");
  expect(right.stdout).toMatch(/initial election +1 of 1 +\d+\.\d s +1 of 1/);
  expect(right.stdout).toContain("The simulator and real processes agree on 1 test.");
  expect(right.code).toBe(0);
  const wrong = join(folder, "wrong");
  cpSync(REFERENCE, wrong, { recursive: true });
  const raft = join(wrong, "raft.ts");
  writeFileSync(raft, readFileSync(raft, "utf8").replace("isLeader: this", "isLeader: true || this"));
  const { stdout, code } = await tested(wrong);
  const [simulated, real] = stdout.split("On real processes:");
  // Uses a safety law, because a missed deadline would be excused on a busy machine.
  for (const said of [simulated, real]) expect(said).toContain("leads term 0, but no majority has elected it");
  expect(real).toMatch(/Replay: +npx raftlab replay \S+2a-initial-election-1\.jsonl/);
  expect(code).toBe(1);
  await untilNoProcess();
});
