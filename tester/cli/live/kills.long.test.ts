import { setTimeout as sleep } from "node:timers/promises";
import { live, processes, Running } from "./live.fixture";

const ROUNDS = 20;
const CLIENTS = 4;

/** Appends numbers to a key until the cluster stops replying. Returns the acknowledged numbers. */
async function appendUntilDeath(cluster: Running, key: string, round: number): Promise<string[]> {
  const acknowledged: string[] = [];
  for (let i = 0; ; i++) {
    const body = `${round}.${i} `;
    const said = await cluster.fetch(`/kv/${key}/append`, { method: "POST", body }).catch(() => undefined);
    if (said !== "ok\n") return acknowledged;
    acknowledged.push(body);
  }
}

live("no acknowledged write is lost when all processes are repeatedly killed under load", async () => {
  const keys = Array.from({ length: CLIENTS }, (_, i) => `x${i}`);
  const acknowledged = new Map(keys.map((key) => [key, [] as string[]]));
  for (let round = 0; round <= ROUNDS; round++) {
    // With a lossy disk, killing a process loses its unsynced writes.
    const cluster = new Running("kills", ["--disk", "lossy"]);
    for (const [key, all] of acknowledged) {
      const stored = await cluster.fetch(`/kv/${key}`);
      expect(all.filter((each) => !stored.includes(each))).toEqual([]);
    }
    if (round === ROUNDS) {
      cluster.signal("SIGINT");
      await cluster.ended;
      break;
    }
    const working = Promise.all(keys.map((key) => appendUntilDeath(cluster, key, round)));
    await sleep(500 + 50 * round);
    for (const pid of processes()) process.kill(Number(pid), "SIGKILL");
    await cluster.ended;
    for (const [i, fresh] of (await working).entries()) acknowledged.get(keys[i])!.push(...fresh);
  }
  const count = [...acknowledged.values()].flat().length;
  process.stdout.write(`${count} appends were acknowledged before ${ROUNDS} kills.\n`);
  expect(count).toBeGreaterThan(ROUNDS * CLIENTS);
});
