/** A leader gets several commands at once, and must commit all of them (Raft §5.3). */
import { scenario, SETTLE_MS, type ScenarioContext, type ScenarioDefinition } from "raftlab/kit";
import { anotherLeaderCommits, makeCommands } from "../../shared/cluster-steps";
import { lawForFailedCheck } from "../../shared/failed-check";

const COMMANDS = 6;

export const leadersAcceptCommands = lawForFailedCheck({
  id: "a-healthy-leader-accepts-commands",
  title: "A healthy leader accepts commands",
  what: "A leader refused commands while earlier ones were waiting to be committed.",
});

async function startAtOnce(context: ScenarioContext, refusals: "allowed" | "forbidden"): Promise<void> {
  const { cluster, demands } = context;
  await demands.agree("set a");
  const leader = await demands.calm(SETTLE_MS);
  const { term } = cluster.server(leader);
  const commands = makeCommands(cluster, "set b", COMMANDS);
  const answers = await Promise.all(commands.map((command) => demands.tryAt(leader, command)));
  if (refusals === "forbidden" && cluster.server(leader).isLeader && cluster.server(leader).term === term) {
    const refused = answers.filter((answer) => answer === undefined).length;
    const expected = `${cluster.name(leader)}'s start accepts all ${COMMANDS} commands, because it leads term ${term}`;
    demands.that(refused === 0, expected, `isLeader: false for ${refused} of them`, leadersAcceptCommands);
  }
  await demands.applied(Math.max(...answers.map((answer) => answer?.index ?? 0)));
  for (const [i, answer] of answers.entries()) {
    // The next leader may drop the commands of a leader that stepped down.
    if (answer?.term === cluster.server(leader).term) demands.holds(answer.index, commands[i]);
  }
  await anotherLeaderCommits(context);
}

const concurrentStarts = scenario(
  "concurrent start()s",
  {
    plan: "give the leader six commands at once, and then commit another under a new leader.",
    points: 3,
    goals: ["succession"],
    servers: 3,
    classic: true,
    faults: ["disconnect"],
  },
  (context) => startAtOnce(context, "forbidden"),
);

export default concurrentStarts;

/** The test for other protocols, whose leaders may refuse a command. */
export const concurrentStartsWithRefusals: ScenarioDefinition = {
  ...concurrentStarts,
  body: (context) => startAtOnce(context, "allowed"),
};
