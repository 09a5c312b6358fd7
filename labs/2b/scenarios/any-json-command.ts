import { scenario } from "raftlab/kit";
import { anotherLeaderCommits } from "../../shared/cluster-steps";

/** A command can be any JSON value, including null, false, 0 and the empty string (docs/students/interface.md#data). */
export default scenario(
  "commands of every JSON type",
  {
    plan: "commit commands of every JSON type, including null, false, 0 and the empty string.",
    points: 2,
    goals: ["succession"],
    servers: 3,
    faults: ["disconnect"],
  },
  async (context) => {
    const { demands } = context;
    const commands = [
      null,
      false,
      0,
      "",
      '\t\n\\"',
      [],
      {},
      { term: 9, index: -1, b: [1, { a: null }] },
      "\u2028 é 😀",
      1e21,
    ];
    for (const command of commands) await demands.agree("set a", { command });
    await anotherLeaderCommits(context);
  },
);
