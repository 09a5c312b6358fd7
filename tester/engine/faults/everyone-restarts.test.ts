import { Demands } from "../cluster/demands";
import { apply, playExactly, started, state, type Behaviour } from "../cluster/lone-cluster.fixture";
import { everyoneRestarts } from "./everyone-restarts";

/** A lone leader that applies each command at once, and after a restart applies its saved command again. */
function leader(isSaving: boolean): Behaviour {
  return ({ state: saved }) =>
    ({ kind, fields }) => {
      if (kind === "boot") return [...(saved ? [apply(1, JSON.parse(saved))] : []), state(1, true)];
      const index = saved ? 2 : 1;
      return [["save", isSaving ? fields[0] : "", undefined], ["apply", index, fields[0]], started(index, 1)];
    };
}

test.each([
  [true, []],
  [false, [{ expected: '"set before_end 1" at index 1, where start accepted it', got: 'S0 has "set next 2" there' }]],
])("a committed command must survive a restart of all servers (saved: %p)", async (isSaving, unmet) => {
  const lone = await playExactly(
    leader(isSaving),
    (cluster) => everyoneRestarts({ cluster, demands: new Demands(cluster) }),
    { servers: 1 },
  );
  expect(lone.events("unmet")).toMatchObject(unmet);
});
