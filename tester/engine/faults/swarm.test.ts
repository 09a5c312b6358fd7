import { LoneCluster, followPlans, state } from "../cluster/lone-cluster.fixture";
import { swarm, type SwarmOptions } from "./swarm";

/** Runs a swarm of twelve faults on five servers. One server claims to be leader, but accepts no commands. */
async function faults(
  seed: number,
  { commands = false, crashes }: Partial<SwarmOptions> = {},
  edits = "",
): Promise<{ verbs: string[]; lone: LoneCluster }> {
  const lone = new LoneCluster(followPlans({ 1: [[1, state(1, true)]] }), { seed, servers: 5, edits });
  let owing: number[] | undefined;
  let everyoneIsUp = false;
  await lone.play(async (cluster) => {
    await swarm(cluster, { steps: 12, commands, crashes });
    everyoneIsUp = cluster.servers.every((id) => cluster.server(id).isUp);
    owing = cluster.healthy();
    expect(cluster.isLossy).toBe(false);
  });
  expect(owing?.length).toBeGreaterThanOrEqual(3);
  expect(everyoneIsUp).toBe(true);
  const kinds = lone.trace.events.flatMap((event) =>
    event.kind === "fault" ? [event.verb] : event.kind === "pause" || event.kind === "resume" ? [event.kind] : [],
  );
  return { verbs: kinds, lone };
}

test("a swarm is determined by its seed, and ends with a working majority on a reliable network", async () => {
  const seen = new Set<string>();
  for (let seed = 0; seed < 40; seed++) {
    const { verbs } = await faults(seed);
    for (const verb of verbs) seen.add(verb);
    expect(verbs.filter((verb) => verb === "pause")).toHaveLength(verbs.filter((verb) => verb === "resume").length);
    expect(verbs.filter((verb) => verb === "hold")).toHaveLength(verbs.filter((verb) => verb === "release").length);
  }
  expect([...seen].sort()).toEqual(
    [
      "cut",
      "disconnect",
      "heal",
      "hold",
      "mend",
      "network",
      "partition",
      "pause",
      "reconnect",
      "release",
      "resume",
    ].sort(),
  );
  const one = await faults(3);
  const again = await faults(3);
  expect(again.lone.trace.jsonl()).toBe(one.lone.trace.jsonl());
});

test("when enabled, commands go mostly to servers that claim to be leader and sometimes to others", async () => {
  const { lone } = await faults(8, { commands: true });
  const asked = (server: number): number => lone.events("start", server).length;
  for (const other of [0, 2, 3, 4]) expect(asked(1)).toBeGreaterThan(asked(other));
  expect(lone.events("start").length).toBeGreaterThan(asked(1));
  expect((await faults(8)).lone.events("start")).toEqual([]);
});

test("when crashes are enabled, servers crash singly and all at once, then restart", async () => {
  let crashes = 0;
  let atOnce = 0;
  for (let seed = 0; seed < 40; seed++) {
    const { lone } = await faults(seed, { commands: true, crashes: true });
    const events = lone.events("crash");
    crashes += events.length;
    if (new Set(events.map(({ atUs }) => atUs)).size < events.length) atOnce++;
    expect(lone.events("boot")).toHaveLength(5 + events.length);
  }
  expect(crashes).toBeGreaterThan(40);
  expect(atOnce).toBeGreaterThan(5);
  expect((await faults(3)).lone.events("crash")).toEqual([]);
});

test("an edit regenerates the faults from a given one onward and keeps the earlier ones", async () => {
  const eventsWith = async (edits: string): Promise<string[]> => {
    const { lone } = await faults(3, { commands: true }, edits);
    return lone.trace.events.map((event) => JSON.stringify(event));
  };
  const plain = await eventsWith("");
  const branched = await eventsWith("r6.7");
  const again = await eventsWith("r6.7");
  expect(again).toEqual(branched);
  const parts = plain.findIndex((event, i) => event !== branched[i]);
  const early = (await eventsWith("r2.7")).findIndex((event, i) => event !== plain[i]);
  expect(early).toBeGreaterThan(0);
  expect(parts).toBeGreaterThan(early);
});
