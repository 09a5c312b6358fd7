/** Edits never make a correct program fail: if an edit removes a step, the checks that depend on it are skipped. */
import pLimit from "p-limit";
import { Pool } from "../../../tester/run/child/pool";
import { SpareChildren } from "../../../tester/run/child/spare-children";
import { UNCONFINED } from "../../../tester/run/sandbox/sandbox";
import { defaultProtocol, labPart, labNames, labsAbout, scenariosOf } from "../../../tester/course/registry";
import { Randomness } from "../../../tester/engine/sim/random";
import { allVariants, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";
import { drawEdits } from "./edited-runs.fixture";

/** The reference runs every scenario, and each variant runs a random sample. */
const PROGRAMS = [REFERENCE, ...allVariants];
const OF_A_VARIANT = 3;

const ALL = labNames()
  .filter((lab) => !labPart(lab).isElective)
  .flatMap((lab) => scenariosOf(lab));

// All programs share their child processes, because a new one takes longer to warm up than a variant's runs take.
const children = new SpareChildren(UNCONFINED);
afterAll(() => children.close());

async function poolsFor(program: Changed): Promise<Record<string, Pool>> {
  const limit = pLimit(1);
  const poolFor = async (role: string) =>
    new Pool(await buildProgram(program, role), limit, UNCONFINED, undefined, children);
  return { raft: await poolFor("raft"), kv: await poolFor("kv") };
}

test.each(PROGRAMS.map((program, i) => ({ program, i })))(
  "$program.name passes randomly edited runs",
  async ({ program, i }) => {
    const pools = await poolsFor(program);
    const failed: string[] = [];
    const judge = async ({ lab, name, servers }: (typeof ALL)[number], at: number): Promise<void> => {
      const edits = drawEdits(1_000 * (i + 1) + at, servers);
      const run = { lab, scenario: name, seed: i + 1, edits };
      const { outcome } = await pools[labPart(lab).role].run({ ...run, trace: "never" });
      if (outcome.verdict !== "pass") failed.push(`${outcome.token}: ${outcome.violation?.what}`);
    };
    try {
      await Promise.all((i === 0 ? ALL : new Randomness(i).stream("edits").sample(ALL, OF_A_VARIANT)).map(judge));
    } finally {
      pools.raft.close();
      pools.kv.close();
    }
    expect(failed).toEqual([]);
  },
  600_000,
);

/** The number of a scenario's faults to remove, one at a time. */
const FAULTS = 8;
/** Each test tries only one in this many of them, and the tests take turns. */
const ONE_IN = 3;

test("the reference passes each Raft test with a single fault skipped", async () => {
  const pools = await poolsFor(REFERENCE);
  const runs = labsAbout(defaultProtocol())
    .flatMap((lab) => scenariosOf(lab))
    .flatMap(({ lab, name }) =>
      Array.from({ length: FAULTS }, (_, i) => ({ lab, scenario: name, seed: 1, edits: `f${i + 1}` })),
    )
    .filter((_, i) => i % ONE_IN === 0);
  const replies = await Promise.all(runs.map((run) => pools[labPart(run.lab).role].run({ ...run, trace: "never" })));
  pools.raft.close();
  pools.kv.close();
  const failed = replies.filter(({ outcome }) => outcome.verdict === "fail");
  expect(failed.map(({ outcome }) => `${outcome.token}: ${outcome.violation?.what}`)).toEqual([]);
}, 600_000);
