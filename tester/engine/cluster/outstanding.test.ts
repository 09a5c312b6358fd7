import { operationWithinMs } from "./clients";
import { apply, followPlans, playExactly, state } from "./lone-cluster.fixture";

const upTo = (index: number) => [[1, ...Array.from({ length: index }, (_, i) => apply(i + 1, i))]] as const;

test.each([
  ["all members are up to date", [800, 800, 800], [0, 1, 2], 17_000 + 20 * 250],
  ["a member lacks 600 entries", [800, 800, 200], [0, 1, 2], 17_000 + 620 * 250],
  ["only a server outside the majority lacks entries", [800, 800, 0], [0, 1], 24_000 + 20 * 250],
  ["the log is short", [4, 4, 4], [0, 1, 2], 17_000 + 4 * 250],
])("the limit for an answer, if %s", async (_, applied, members, limitMs) => {
  const { cluster } = await playExactly(followPlans({ ...applied.map(upTo) }), (each) => each.sleep(5));
  expect(operationWithinMs(cluster, cluster.servers, members)).toBe(limitMs);
});

test("a server counts its saves as a leader since it last applied an entry", async () => {
  const save = ["save", "log"];
  const plans = {
    0: [
      [1, save, state(1, true)],
      [2, save, apply(1, "a"), save, save],
    ],
    1: [[1, save]],
  } as const;
  const { cluster } = await playExactly(followPlans(plans as never), (each) => each.sleep(5));
  expect([0, 1].map((id) => cluster.server(id).uncommitted)).toEqual([2, 0]);
});
