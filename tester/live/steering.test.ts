import { Links } from "../engine/net/links";
import type { LiveCluster } from "./live-cluster";
import { steer } from "./steering";

test("servers that are cut off one after another each stay alone, and clients still reach them", async () => {
  const links = new Links();
  const cluster = {
    servers: [0, 1, 2, 3].map((id) => ({ id })),
    name: (id: number) => `S${id}`,
    isOpen: (from: number, to: number) => links.isOpen(from, to),
    partition: (...sides: number[][]) => links.apply({ verb: "partition", sides }),
  };
  for (const name of ["S0", "S1"]) await steer(cluster as unknown as LiveCluster, "cut", [name]);
  const CLERK = 4;
  const reachedBy = (id: number) => [0, 1, 2, 3].filter((other) => links.isOpen(id, other));
  expect([0, 1, 2, CLERK].map(reachedBy)).toEqual([[0], [1], [2, 3], [0, 1, 2, 3]]);
});
