import { setTimeout as sleep } from "node:timers/promises";
import type { Program } from "../../engine/runtime/program";
import { compile } from "../gate/compile";
import { GivenUp, KitError } from "../../base/fault";
import type { RunRequest } from "./child-messages";
import { ChildRunner } from "./child-runner";
import { Pool } from "./pool";
import { FAILED, outcomeWith } from "../result.fixture";
import { ToyFolders, LONE, THREE, toyRaft } from "../toy.fixture";

const folders = new ToyFolders();
afterAll(() => folders.remove());

const REQUEST: RunRequest = { lab: LONE.lab, scenario: LONE.name, seed: 3, edits: "", trace: "never" };

async function programOf(statements: string): Promise<Program> {
  const compiled = await compile(folders.add(toyRaft(statements)), "raft");
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  return compiled.program;
}

async function withPool<T>(program: Program, use: (pool: Pool) => Promise<T>): Promise<T> {
  const pool = new Pool(program, 2);
  try {
    return await use(pool);
  } finally {
    pool.close();
  }
}

test("a run has the same trace hash in every child process", async () => {
  const hashes = await withPool(await programOf(""), (pool) =>
    Promise.all(Array.from({ length: 6 }, async () => (await pool.run(REQUEST)).outcome.traceHash)),
  );
  expect(new Set(hashes).size).toBe(1);
});

test("a pool tells which run it waits for, and that it floods", async () => {
  const flood =
    'for (let i = 0; i < 3e5; i++) if (i < 0) throw new Error(); void peers[1].call("Raft.requestVote", {})';
  await withPool(await programOf(`if (me === 0) setInterval(() => { ${flood}; }, 1);`), async (pool) => {
    const beside = pool.beside();
    const running = beside.run({ ...REQUEST, scenario: THREE.name }).catch(() => undefined);
    while (pool.waits.at(0)?.busy === undefined) await sleep(20);
    expect(pool.waits).toMatchObject([
      { scenario: THREE.name, stage: "ordinary run", busy: { kind: "flood", node: 0 } },
    ]);
    beside.close();
    await running;
  });
});

test("a failing run returns its trace only if requested", async () => {
  const program = await programOf(`throw new Error("no");`);
  await withPool(program, async (pool) => {
    expect((await pool.run(REQUEST)).trace).toBeUndefined();
    expect((await pool.run({ ...REQUEST, trace: "unless passed" })).trace).toContain('"kind":"throw"');
    expect((await pool.run({ ...REQUEST, trace: "always" })).trace).toContain('"kind":"run"');
  });
});

test("an exception in the kit rejects with KitError instead of giving a verdict", async () => {
  const run = withPool(await programOf(""), (pool) => pool.run({ ...REQUEST, scenario: "not-there" }));
  await expect(run).rejects.toThrow(KitError);
});

test("a script that V8 rejects fails the submission", async () => {
  const broken = { ...(await programOf("")), script: "this is no script" };
  const { outcome } = await withPool(broken, (pool) => pool.run(REQUEST));
  expect(outcome).toMatchObject({ verdict: "fail", violation: { law: "submission" } });
  expect(outcome.violation!.what).toContain("SyntaxError");
});

test("closing the pool cancels active and queued runs", async () => {
  const pool = new Pool(await programOf(""), 1);
  const pending = Array.from({ length: 3 }, () => pool.run(REQUEST));
  pool.close();
  for (const each of pending) await expect(each).rejects.toThrow(GivenUp);
});

test("a sibling pool waits its turn and can be closed independently", async () => {
  const pool = new Pool(await programOf(""), 1);
  const beside = pool.beside();
  const begun: string[] = [];
  const first = pool.run(REQUEST, () => begun.push("first"));
  const givenUp = beside.run(REQUEST, () => begun.push("beside"));
  beside.close();
  await expect(givenUp).rejects.toThrow(GivenUp);
  expect((await first).outcome.verdict).toBe("fail");
  expect((await pool.run(REQUEST)).outcome.verdict).toBe("fail");
  expect(begun).toEqual(["first"]);
  pool.close();
});

describe("shared realms", () => {
  test.each([
    ["stay if a run fails in the same way in fresh ones", "Object.isFrozen({})", true],
    ["end if a run fails in another way in fresh ones", "Object.isFrozen(Object)", false],
  ])("%s", async (_, isFrozen, isShared) => {
    await withPool(await programOf(`throw new Error("frozen: " + ${isFrozen});`), async (pool) => {
      const { outcome } = await pool.run(REQUEST);
      expect(outcome.violation!.what).toContain("frozen: false");
      expect(pool.isShared).toBe(isShared);
    });
  });

  test.each([
    ["stay if a run exceeds a limit in fresh ones too", { kind: "memory", cpuMs: 0 }, true],
    [
      "end if a run exceeds a limit, but breaks a law in fresh ones",
      { kind: "reply", reply: { outcome: FAILED } },
      false,
    ],
  ])("%s", async (_, fresh, isShared) => {
    await withPool(await programOf(""), async (pool) => {
      const attempt = async (request: RunRequest) => (request.isShared ? { kind: "memory", cpuMs: 0 } : fresh);
      Object.assign(pool, { attempt, runInNewChild: attempt });
      expect((await pool.run(REQUEST)).outcome.verdict).toBe("fail");
      expect(pool.isShared).toBe(isShared);
    });
  });
});

const UNCHECKED_RUN: object = { verdict: "fail", breaksSafety: true, failedFamilies: ["unchecked laws"] };

test("a run that exceeds a limit once, and then breaks only unchecked laws, has no verdict", async () => {
  const { outcome } = await withPool(await programOf(""), (pool) => {
    const runInNewChild = async () => ({ kind: "reply", reply: { outcome: outcomeWith(UNCHECKED_RUN) } });
    Object.assign(pool, { attempt: async () => ({ kind: "memory", cpuMs: 0 }), runInNewChild });
    return pool.run(REQUEST);
  });
  expect([outcome.verdict, outcome.breaksSafety, outcome.failedFamilies]).toEqual(["unknown", undefined, undefined]);
});

describe("an audit that is killed", () => {
  const earlier = { verdict: "fail", followUps: 1, failedFamilies: ["crashes"] };
  const both = ["crashes", "random faults"];

  async function outcomeAfter(kind: string, before: object, repeated: object) {
    const killed = { kind, cpuMs: 0, how: "a signal", followUp: { edits: "g3.1", number: 2 } };
    const attempt = async ({ followUpPlan }: RunRequest) =>
      followUpPlan?.stopsBefore === 2 ? { kind: "reply", reply: { outcome: outcomeWith(before) } } : killed;
    const { outcome } = await withPool(await programOf(""), (pool) => {
      Object.assign(pool, {
        attempt,
        runInNewChild: attempt,
        canRunControl: async () => true,
        runMonitored: async () => ({ outcome: outcomeWith({ verdict: "fail", ...repeated }) }),
      });
      return pool.run({ ...REQUEST, followUpPlan: { audits: "all", walks: "quick" } });
    });
    return outcome;
  }

  test.each(["memory", "died"])("doesn't hide an earlier one's failure: %s", async (kind) => {
    const outcome = await outcomeAfter(kind, { ...earlier, breaksSafety: true }, {});
    expect(outcome).toMatchObject({ breaksSafety: true, failedFamilies: both });
  });

  test("is shown instead of an unchecked violation, whose charges stay", async () => {
    const outcome = await outcomeAfter("memory", UNCHECKED_RUN, { token: "audit" });
    const failedFamilies = ["unchecked laws", "random faults"];
    expect(outcome).toMatchObject({ token: "audit", breaksSafety: true, failedFamilies });
  });

  test("keeps its own safety violation", async () => {
    const outcome = await outcomeAfter("memory", earlier, { breaksSafety: true });
    expect(outcome).toMatchObject({ breaksSafety: true, failedFamilies: both });
  });

  test("leaves the score open if an earlier one has no verdict", async () => {
    expect(await outcomeAfter("memory", { verdict: "unknown" }, {})).toMatchObject({ verdict: "unknown" });
  });
});

test("a run that ran out of memory is blamed for that, even if its repeat ran out of CPU time first", async () => {
  const run = jest.spyOn(ChildRunner.prototype, "run");
  for (const kind of ["memory", "cpu"] as const) run.mockResolvedValueOnce({ kind, location: undefined, cpuMs: 1 });
  const { outcome } = await withPool(await programOf(""), (pool) => pool.run(REQUEST));
  run.mockRestore();
  expect(outcome.violation?.what).toBe("The run exceeded the memory limit.");
});
