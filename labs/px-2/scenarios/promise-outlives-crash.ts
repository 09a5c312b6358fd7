import {
  ARRIVAL_MS,
  beforeSave,
  goal,
  LEADER_WITHIN_MS,
  scenario,
  SETTLE_MS,
  type Cluster,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { drawRoles, healAndAgree, reboot, submit, untilDown, untilSeen } from "../../shared/cluster-steps";
import { nextElection } from "../../shared/goals/history";
import { lateProposals } from "../../shared/goals/proposals";
import { propose } from "../../shared/propose";

/** Time to decide a command on healthy links. It is well below an acceptor's election timeout. */
const DECIDED_WITHIN_MS = 50;

const proposalAfterRestart = goal(
  "an acceptor promises a ballot, restarts, and gets a proposal with a lower one",
  (run) =>
    lateProposals(run).some(({ to, n, sent, sender }) =>
      run.between("crash", to, sent.n, n).some((crash) => run.stateAt(to, crash.n).term > sender.term),
    ),
);

const leadsAfterCrash = goal("a leader crashes while it proposes a command, and is the next leader", (run) =>
  run.all("crash").some(({ server, n, cut }) => cut > 0 && nextElection(run, n)?.server === server),
);

/**
 * An acceptor promises a new leader's ballot, crashes, and restarts. Then it gets a delayed proposal from the former
 * leader. It must keep its promise, because the new leader is about to decide the same slot (Paxos Made Simple §2.5).
 * Then a leader crashes while it proposes a command, and leads again.
 */
export default scenario(
  "a promise survives a crash",
  {
    plan: "deliver an old proposal to an acceptor that has restarted after a promise, and then restart a leader.",
    points: 4,
    goals: ["recovery", "succession", proposalAfterRestart, leadsAfterCrash],
    servers: 3,
    faults: ["disconnect", "hold", "crash", "restart", "crash within", "pause"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const former = await demands.leader();
    const late = cluster.hold({ from: former, part: "request" });
    await propose(context, former, cluster.except(former));
    late.close();
    cluster.disconnect(former);

    // At the instant the new leader is elected, its acceptor has promised that ballot but hasn't accepted any proposal
    // with it.
    const leader = await demands.leader();
    const [acceptor] = cluster.except(former, leader);
    cluster.disconnect(leader);
    await reboot(cluster, acceptor);

    cluster.reconnect(former);
    cluster.release(late);
    await cluster.sleep(DECIDED_WITHIN_MS);
    cluster.disconnect(former);
    cluster.reconnect(leader);
    await submit(context, leader, "set c");
    await demands.agree("set d");
    await healAndAgree(context, "set e");
    await leaderRestarts(context);
  },
);

/**
 * A leader crashes just before it saves a command. Anything that it has sent by then reaches one acceptor, the witness.
 * The leader restarts, and decides another command with the third server. The witness learns of that decision last.
 */
async function leaderRestarts(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const [leader, witness, other] = await drawRoles(context);
  cluster.disconnect(other);
  cluster.crashWithin(leader, beforeSave);
  await submit(context, leader, "set f");
  await untilDown(cluster, "the leader crashes before it saves", leader, SETTLE_MS);
  cluster.callOffCrashes();
  await cluster.sleep(ARRIVAL_MS);

  // The pause keeps the witness from choosing a ballot of its own.
  cluster.pause(witness);
  cluster.disconnect(witness);
  cluster.reconnect(other);
  cluster.pause(other);
  await cluster.restart(leader);
  await resumeWhenAsked(cluster, other, leader);
  await demands.agree("set g");
  cluster.reconnect(witness);
  await resumeWhenAsked(cluster, witness, await demands.leader());
  await demands.agree("set h");
}

/** Resumes a server once a request from `sender` waits for it. It handles that request before its own timeout. */
async function resumeWhenAsked(cluster: Cluster, paused: NodeId, sender: NodeId): Promise<void> {
  const asked = cluster.capture({ from: sender, to: paused, part: "request" });
  await untilSeen(cluster, "a request is sent to the paused server", asked, LEADER_WITHIN_MS);
  asked.close();
  await cluster.sleep(ARRIVAL_MS);
  cluster.resume(paused);
}
