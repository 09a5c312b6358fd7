import { setImmediate } from "node:timers/promises";
import { LogClient } from "./clients";
import type { LiveCluster } from "./live-cluster";

test("an append ends if a new leader accepts another command at its index", async () => {
  const cluster = { leader: { id: 0, applied: 0 }, startCommand: () => Promise.resolve({ isLeader: true, index: 1 }) };
  const client = new LogClient(cluster as unknown as LiveCluster);
  const first = client.append("old");
  cluster.leader = { id: 1, applied: 0 };
  const second = client.append("new");
  await setImmediate();
  client.handleEffect(1, ["apply", 1, '"new"']);
  expect(await Promise.race([Promise.all([first, second]), setImmediate("still waiting")])).toEqual([undefined, 1]);
});
