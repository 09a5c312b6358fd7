import { eventually, live, PENDING, processes, StartedCluster } from "./live.fixture";

const ROUNDS = 20;
const CLIENTS = 4;

/** Appends numbers to a key until the cluster stops replying. Collects the acknowledged numbers. */
async function appendUntilDeath(
  cluster: StartedCluster,
  key: string,
  round: number,
  acknowledged: string[],
): Promise<void> {
  for (let i = 0; ; i++) {
    const body = `${round}.${i} `;
    const said = await cluster.fetch(`/kv/${key}/append`, { method: "POST", body }).catch(() => undefined);
    if (said === "ok\n") acknowledged.push(body);
    else if (said === undefined || !PENDING.test(said)) return;
  }
}

live("no acknowledged write is lost when all processes are repeatedly killed under load", async () => {
  const keys = Array.from({ length: CLIENTS }, (_, i) => `x${i}`);
  const acknowledged = new Map(keys.map((key) => [key, [] as string[]]));
  const count = (): number => [...acknowledged.values()].flat().length;
  for (let round = 0; round <= ROUNDS; round++) {
    // With a lossy disk, killing a process loses its unsynced writes.
    const cluster = new StartedCluster("kills", ["--disk", "lossy"]);
    for (const [key, all] of acknowledged) {
      const stored = await cluster.retry(`/kv/${key}`);
      expect(all.filter((each) => !stored.includes(each))).toEqual([]);
    }
    if (round === ROUNDS) {
      cluster.signal("SIGINT");
      await cluster.ended;
      break;
    }
    const wanted = count() + CLIENTS * (10 + round);
    const working = Promise.all(keys.map((key) => appendUntilDeath(cluster, key, round, acknowledged.get(key)!)));
    await Promise.race([working, eventually(count, (now) => now >= wanted)]);
    for (const pid of processes()) process.kill(Number(pid), "SIGKILL");
    await cluster.ended;
    await working;
    expect(count()).toBeGreaterThanOrEqual(wanted);
  }
});
