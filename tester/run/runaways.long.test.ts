/**
 * Each runaway must produce a message that names the server, the line and the time (see bad-submissions.slow.test.ts).
 */
import { transcriptOf } from "./golden.fixture";
import { compile } from "./gate/compile";
import { RUN_CPU_LIMIT_MS } from "./limits";
import { Pool } from "./child/pool";
import { ChildRunner } from "./child/child-runner";
import { ToyFolders, toyRaft } from "./toy.fixture";
import { badSubmission } from "./bad-submissions.fixture";
import { RUNAWAYS } from "./runaways.fixture";

test.each(RUNAWAYS)(
  "%s: %s",
  async (name) => {
    const { expected, got } = await transcriptOf(name);
    expect(got).toBe(expected);
  },
  120_000,
);

test("endless-arrows: after a confirmed runaway, the next run gives the same result in half the CPU time", async () => {
  const compiled = await compile(badSubmission("endless-arrows"), "raft");
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  const pool = new Pool(compiled.program, 1);
  const run = async () => {
    const request = { lab: "2a", scenario: "initial-election", seed: 1, edits: "", trace: "never" as const };
    const { cpuMs, ...outcome } = (await pool.run(request)).outcome;
    return { outcome, limits: Math.round(cpuMs / RUN_CPU_LIMIT_MS) };
  };
  try {
    const first = await run();
    const next = await run();
    expect(first.outcome.violation!.what).toMatch(/^S1 is stuck at \S*raft\.ts:31 and never/);
    expect(next.outcome).toEqual(first.outcome);
    expect([first.limits, next.limits]).toEqual([2, 1]);
  } finally {
    pool.close();
  }
});

test("a run that times out over many short events isn't reported as stuck in one", async () => {
  const folders = new ToyFolders();
  const slow = toyRaft("setInterval(() => { JSON.stringify(new Array(400_000).fill(0)); }, 5);");
  const compiled = await compile(folders.add(slow), "raft");
  folders.remove();
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  const runner = new ChildRunner(compiled.program, "watched");
  const request = { lab: "2a", scenario: "initial-election", seed: 1, edits: "", trace: "never" as const };
  const ending = await runner.run(request);
  expect(ending).toMatchObject({ kind: "cpu", location: { goesOn: true } });
  expect(ending).not.toHaveProperty("location.frames");
});
