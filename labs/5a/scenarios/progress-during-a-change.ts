import { scenario, type ScenarioContext } from "raftlab/kit";
import { Deployment, getsAreFast, hangingChange, keyIn, withGroups } from "../../shared/sharded/index";

/** The keys of the two shards that stay, one at G1 and one at G2. */
const STAYING = [keyIn(0), keyIn(1)];

async function useDuringChange(context: ScenarioContext): Promise<Deployment> {
  const store = await Deployment.start(context, [0, 1, 2, 3]);
  await store.change(store.moving({ 1: "G2" }));
  await hangingChange(store, store.moving({ 2: "G2", 3: "G3" }), "G3");
  const clerk = await context.clients.clerk();
  for (const key of [...STAYING, ...STAYING]) {
    await store.write(key);
    await store.read(key, clerk);
  }
  await store.ask(await context.clients.other("controller"), "query");
  await timeGets(store);
  await store.switchOn("G3");
  await store.awaitAnswers(store.controller);
  await store.readAll();
  return store;
}

/** Times gets while two other shards keep moving between the same groups. */
async function timeDuringMoves(store: Deployment): Promise<void> {
  let isOver = false;
  const move = async (): Promise<void> => {
    for (let changes = 0; changes < 5 && !isOver; changes++) await store.change(store.shuffling([2, 3]));
  };
  await Promise.all([move(), timeGets(store).then(() => (isOver = true))]);
}

function timeGets(store: Deployment): Promise<void> {
  return getsAreFast(store, STAYING, 20, "these are gets from shards that aren't moving");
}

/**
 * A configuration change is stuck halfway, because one of the new owners is down. The other groups in the change must
 * keep serving the shards that don't move, even to a new clerk. Corresponds to MIT's TestProgressJoin5A.
 */
export default scenario(
  "shards that don't move are served during a change",
  {
    plan: "time gets of the shards that stay in place, while a change waits for a group and while other shards move.",
    points: 4,
    goals: ["service"],
    classic: true,
    ...withGroups(3),
    faults: ["crash", "restart"],
    measuresSpeed: true,
  },
  async (context) => timeDuringMoves(await useDuringChange(context)),
);
