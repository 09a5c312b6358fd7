import { playExactly, state, type Behaviour } from "../cluster/lone-cluster.fixture";
import { elect } from "./steering";

/** S0 leads forever, and no server raises its term, as with refused pre-votes. */
function stickyLeader(saved: string): Behaviour {
  return ({ me }) =>
    ({ kind }) =>
      kind === "boot" ? [["save", saved, undefined], state(1, me === 0)] : [];
}

test.each([
  ["returns for the vote", "term 1", [4], true],
  ["stays down if it has saved nothing", "", [4], false],
  ["stays down if the candidate is in a minority", "term 1", [2, 3, 4], false],
])("when a leader blocks an election, a crashed server %s", async (_, saved, crashed, returns) => {
  const lone = await playExactly(
    stickyLeader(saved),
    (cluster) => {
      for (const id of crashed) cluster.crash(id);
      return elect(cluster, 1);
    },
    { servers: 5 },
  );
  expect(lone.events("boot", 4).length > 1).toBe(returns);
  expect(lone.cluster.isUp(4)).toBe(false);
});
