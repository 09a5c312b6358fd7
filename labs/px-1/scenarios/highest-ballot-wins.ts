import {
  committed,
  elect,
  goal,
  hasReached,
  reliable,
  scenario,
  type RunView,
  type ScenarioContext,
} from "raftlab/kit";
import { drawRoles, healAndAgree, submit } from "../../shared/cluster-steps";
import { conflictsIn, hasProposal, type Conflict } from "../../shared/goals/proposals";
import { propose } from "../../shared/propose";

/** Time for a leader to decide and apply a command: two heartbeats of a slow program. */
const DECIDED_WITHIN_MS = 2_000;

/** A link that is slow enough to make its promise the last to arrive. */
const SLOW = { ...reliable, minUs: 6_000, maxUs: 7_000 };

/**
 * How the next leader learns of the newer command: it has accepted it itself, or the first or the last promise reports
 * it.
 */
const SOURCES = ["its own state", "the first promise", "the last promise"] as const;
type Source = (typeof SOURCES)[number];

function sourceOf(run: RunView, { older, newer, election }: Conflict): Source | undefined {
  const { server, n } = election;
  const { from } = run.deliveries.findLast((each) => each.to === server && each.n < n)!;
  if (hasProposal(run, server, newer, n)) return hasProposal(run, from, older, n) ? "its own state" : undefined;
  if (!hasProposal(run, server, older, n)) return undefined;
  return hasProposal(run, from, newer, n) ? "the last promise" : "the first promise";
}

const GOALS = SOURCES.map((source) =>
  goal(`a new leader finds two commands for a slot, the decided one in ${source}`, (run) =>
    conflictsIn(run).some((conflict) => sourceOf(run, conflict) === source),
  ),
);

/**
 * For the same slot, two servers have a command from an old leader, and one has a decided command from a later leader.
 * The next leader learns of both, and must choose the command with the highest ballot. It must not prefer the command
 * that it accepted itself, the more frequent one, or the last to arrive (Paxos Made Simple §2.2, P2c).
 */
export default scenario(
  "the command with the highest ballot wins",
  {
    plan: "let two leaders propose different commands for one slot, and let a third leader hear of both.",
    points: 6,
    goals: ["succession", ...GOALS],
    servers: 5,
    faults: ["partition", "disconnect", "pause", "delay"],
  },
  async (context) => {
    await context.demands.agree("set a");
    for (const [i, source] of SOURCES.entries()) {
      await chooseBetweenCommands(context, source);
      if (!hasReached(context.cluster, GOALS[i])) await chooseBetweenCommands(context, source);
    }
  },
);

async function chooseBetweenCommands(context: ScenarioContext, source: Source): Promise<void> {
  const { cluster, demands } = context;
  const [old, mate, ...others] = await drawRoles(context);
  cluster.partition([old, mate], others);
  await propose(context, old, [mate], 3);

  cluster.disconnect(old, mate);
  const leader = await demands.leader();
  await submit(context, leader, "set c");
  await committed(cluster, leader, await submit(context, leader, "set c"), DECIDED_WITHIN_MS);

  // Cut off the leader that knows the decision, and one of its two acceptors. The other acceptor then forms a majority
  // with the two servers that have the old command.
  const [witness, gone] = cluster.rng.shuffle(others.filter((id) => id !== leader));
  const next = source === "its own state" ? witness : mate;
  const last = source === "the last promise" ? witness : old;
  cluster.heal();
  cluster.disconnect(leader, gone);
  cluster.become({ ...reliable, name: "slow for one server", links: { [`${last}>${next}`]: SLOW } });
  await elect(cluster, next);
  cluster.become(reliable);
  await demands.agree("set d");
  await healAndAgree(context, "set e");
}
