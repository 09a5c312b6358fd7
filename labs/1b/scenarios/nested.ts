import { scenario } from "raftlab/kit";
import { keepsOthersOut, lockUsers } from "../../shared/lock/steps";
import { ODD_TEXTS } from "../../shared/versioned/traffic";

/**
 * Two clients hold many locks with unusual names at once, and release them in random order. Then each acquires the
 * locks that the other held. Corresponds to MIT's TestReliableNested.
 */
export default scenario(
  "locks with different names",
  {
    plan: "let two clients hold many locks with unusual names at once, release them, and swap them.",
    points: 10,
    goals: ["service"],
    servers: 1,
    classic: true,
  },
  async (context) => {
    const { cluster, clients } = context;
    const users = await lockUsers(context, 2);
    for (const shift of [0, 1]) {
      const held = ODD_TEXTS.map((name, i) => ({ name, user: users[(i + shift) % 2] }));
      for (const { name, user } of held) await clients.ask(user, "acquire", name);
      for (const { name, user } of cluster.rng.shuffle(held)) await clients.ask(user, "release", name);
    }
    await keepsOthersOut(context, users);
  },
);
