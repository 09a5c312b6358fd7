import { scenario, type ScenarioContext } from "../course/scenario";
import { LoneCluster, followPlans, silent, state, type Behaviour } from "../engine/cluster/lone-cluster.fixture";
import { reliable } from "../engine/net/profile";
import { driveScenario } from "./drive-scenario";
import { COMPLETION_MARK } from "./scenario-error";

type Body = (context: ScenarioContext) => Promise<unknown>;

/** Returns the text of the step with which the run ended early. */
async function lastStep(behaviour: Behaviour, body: Body, forgets?: string): Promise<string | undefined> {
  const lone = new LoneCluster(behaviour, { differences: { forgets } });
  const definition = scenario("a test", { points: 0, shows: [], servers: 3, network: reliable }, async (context) => {
    await body(context);
  });
  const record = (): void => void lone.trace.record(lone.cluster.nowUs, { kind: "end" });
  await driveScenario(lone.cluster, { ...definition, lab: "2a", name: "story" }, record, () => false);
  expect(lone.cluster.marks.all.at(-1)).toEqual({ name: COMPLETION_MARK, reached: 0, missed: 1 });
  expect(lone.events("end")).toHaveLength(1);
  return lone.events("step").at(-1)?.text;
}

const leading = followPlans({ 0: [[1, state(1, true)]] });

test("a scenario ends early if it relies on a situation that the program didn't reach", async () => {
  const step = await lastStep(silent, async ({ cluster }) => {
    const hold = cluster.hold({});
    await cluster.reach("a vote is held", () => hold.caught.length > 0, 100);
    await cluster.sleep(10);
    cluster.crash(hold.caught[0].from);
  });
  expect(step).toMatch(/^the test ends early after it missed "a vote is held": .*undefined/);
});

test.each<[string, Body]>([
  ["a leader", async ({ cluster }) => cluster.crash(cluster.claimant()!)],
  ["a taken command", async ({ demands }) => (await demands.tryAt(0, "x"))!.index],
  ["the end of a wait", ({ cluster }) => cluster.waitUpTo(5, () => false).then(() => cluster.rng.pick([]))],
])("a scenario ends early if it relies on %s", async (_, body) => {
  expect(await lastStep(silent, body)).toMatch(/^the test ends early: /);
});

test("a scenario ends early if it demands progress from a server that hasn't recovered", async () => {
  const body: Body = async ({ cluster, demands }) => {
    cluster.disconnect(2);
    cluster.crash(1);
    await cluster.restart(1);
    await cluster.sleep(1);
    await demands.leader();
  };
  expect(await lastStep(leading, body, "in this test")).toContain("too few healthy servers remember the log");
});

test("a scenario ends early if it waits forever after a missed mark", async () => {
  const step = await lastStep(silent, async ({ cluster }) => {
    cluster.mark("somebody leads", false);
    await cluster.sleep(4_000_000);
  });
  expect(step).toContain("doesn't end within an hour");
});

test("an exception is a scenario bug if the program met all expectations", async () => {
  const body: Body = async ({ cluster, demands }) => {
    await demands.leader();
    cluster.crash(7);
  };
  await expect(lastStep(leading, body)).rejects.toThrow("No server or clerk has the number 7.");
});
