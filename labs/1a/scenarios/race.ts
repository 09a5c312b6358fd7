import { scenario } from "raftlab/kit";
import { putsRace } from "../../shared/goals/versioned-puts";
import { readBack, withTraffic } from "../../shared/versioned/traffic";

/** When several puts specify the same version, exactly one succeeds. Corresponds to MIT's TestPutConcurrentReliable. */
export default scenario(
  "ten clerks race for one key",
  {
    plan: "let ten clerks read and write one key at the same time.",
    points: 12,
    goals: ["service", putsRace],
    servers: 1,
    classic: true,
  },
  async (context) => {
    const [clerk, keys] = await withTraffic(context, { clerks: 10, rounds: 8, keys: 1, thinkMs: 5 });
    await readBack(context, clerk, keys);
  },
);
