/** The steps that many tests share must work with every correct design in the bank. */
import { reliable } from "../../../tester/engine/net/profile";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { runOnce } from "../../../tester/run/run-once";
import { pieces, SNAPSHOT_EVERY, snapshots, twoSnapshots } from "../../../labs/shared/compaction";
import { Duel } from "../../../labs/shared/duel";
import { scenario, type ScenarioContext } from "../../../tester/course/scenario";
import { elect } from "../../../tester/engine/faults/steering";
import { sampleOf } from "../../../tester/dev/sample.fixture";
import { allVariants, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";

const SEEDS = 3;

/** The steps that many tests share. In a simple setting, they must work on every seed. */
const STEPS: Readonly<Record<string, (context: ScenarioContext) => Promise<boolean>>> = {
  "elects the server that is wanted": async ({ cluster, demands }) =>
    elect(cluster, cluster.rng.pick(cluster.except(await demands.leader()))),

  "elects a leader again that hasn't heard of its successor": async ({ cluster, demands }) => {
    const old = await demands.leader();
    cluster.disconnect(old);
    const { term } = cluster.server(await demands.leader());
    cluster.reconnect(old);
    return (await elect(cluster, old)) && cluster.server(old).term > term;
  },

  "lets the first candidate of a duel win, in the term of the second": async ({ cluster, demands }) => {
    const duel = await Duel.begin(cluster, await demands.leader());
    await duel.ask(duel.first, duel.voter);
    return (await duel.win()) && cluster.server(duel.first).term === cluster.server(duel.second).term;
  },

  "recognizes a snapshot and its pieces": async (context) => {
    const { cluster, demands } = context;
    const absent = cluster.rng.pick(cluster.except(await demands.leader()));
    cluster.crash(absent);
    await twoSnapshots(context);
    const counts = [pieces, snapshots].map((selector) => cluster.capture(selector(context, undefined, absent)));
    await cluster.restart(absent);
    await demands.agree("by all");
    return counts.every(({ seen }) => seen.length > 0);
  },
};

const designs = allVariants.filter(({ folder, changes }) => folder !== undefined && changes.length === 0);
const data = { points: 0, shows: [], servers: 3, network: reliable, snapshotEvery: SNAPSHOT_EVERY };

const sample = sampleOf([REFERENCE, ...designs], 9).map((design) => [design.name, design] as const);

test.each(sample)("the shared steps always work with %s", async (_, design) => {
  const program = new LoadedProgram(await buildProgram(design, "raft"));
  const missed: string[] = [];
  for (const [name, step] of Object.entries(STEPS)) {
    const story = scenario(name, data, async (context) => {
      await context.demands.agree("before");
      if (!(await step(context))) missed.push(name);
    });
    for (let seed = 1; seed <= SEEDS; seed++) {
      const { outcome } = await runOnce(program, { ...story, lab: "2d", name: "steering" }, seed, "");
      expect(outcome.violation).toBeUndefined();
    }
  }
  expect(missed).toEqual([]);
});
