/** A leader sends the voters of its snapshot, not its newest ones, which may never be committed. */
import { ARRIVAL_MS, goal, scenario } from "raftlab/kit";
import { SNAPSHOT_EVERY, snapshots, twoSnapshots, untilInstalled } from "../../shared/compaction";
import { offer, otherVoters, readyLeader, shrinkTo, toggled } from "../../shared/members/changes";
import { electAtOnce, ELECTION_FAULTS, leadsAtOnce } from "../../shared/members/next-leader";
import { mustLead, overwrite, overwritten, twoVotersGoOn } from "../../shared/members/probes";

const installs = goal("a leader with an open change sends a snapshot");

export default scenario(
  "a snapshot is sent while a change is open",
  {
    plan: "let a server get a snapshot but not the open change after it, overwrite the change, and make that server lead.",
    points: 13,
    goals: ["compaction", installs, overwritten, leadsAtOnce],
    servers: 5,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: [...ELECTION_FAULTS, "disconnect", "snapshot"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await shrinkTo(context, 3);
    const [laggard] = otherVoters(cluster, await demands.leader());
    // Held requests can be made to fail at once, so the leader won't wait for their timeouts.
    const calls = cluster.hold({ to: laggard, part: "request" });
    cluster.crash(laggard);
    await twoSnapshots(context);
    const leader = await readyLeader(context);
    const [other] = otherVoters(cluster, leader, laggard);
    const accepted = await offer(context, leader, toggled(cluster.voters, other));
    // The leader may refuse, since the new voters have no healthy majority.
    if (accepted === undefined) {
      calls.drop();
      await cluster.restart(laggard);
      return twoVotersGoOn(context);
    }
    cluster.disconnect(other);
    const isSnapshot = snapshots(context).where!;
    const entries = cluster.hold({
      to: laggard,
      where: (message) => message.text.includes(`${accepted.change.id}`) && !isSnapshot(message),
    });
    // A snapshot from before the change may still be on its way.
    await cluster.sleep(ARRIVAL_MS);
    await cluster.restart(laggard);
    calls.drop();
    cluster.mark(installs.name, await untilInstalled(cluster, laggard));
    cluster.disconnect(leader);
    entries.drop();
    if (!(await overwrite(context, accepted))) return twoVotersGoOn(context);
    await electAtOnce(context, laggard);
    await mustLead(context, laggard, other);
  },
);
