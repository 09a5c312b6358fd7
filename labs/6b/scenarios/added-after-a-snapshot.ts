/** A new voter first gets a snapshot that doesn't list it. Copies of that snapshot arrive again later. */
import { goal, SAVED_MS, scenario } from "raftlab/kit";
import { BEYOND_A_TAIL, pieces, SNAPSHOT_EVERY, upToASnapshot } from "../../shared/compaction";
import { addServer, otherVoters, shrinkTo } from "../../shared/members/changes";
import { electAtOnce, ELECTION_FAULTS, leadsAtOnce } from "../../shared/members/next-leader";
import { mustLead, nobodyGoesOnAlone } from "../../shared/members/probes";

const installs = goal("a new voter gets a snapshot from before its addition");

export default scenario(
  "a server returns after the log was trimmed",
  {
    plan: "trim the logs, add a server, repeat its snapshot, and make it lead.",
    points: 12,
    goals: ["compaction", installs, leadsAtOnce],
    servers: 5,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: [...ELECTION_FAULTS, "disconnect", "echo", "duplicate", "snapshot"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await shrinkTo(context, 2);
    const trimmed = await upToASnapshot(context, BEYOND_A_TAIL);
    const added = cluster.rng.pick(cluster.except(...cluster.voters));
    const sent = cluster.capture(pieces(context, undefined, added));
    await addServer(context, added);
    sent.close();
    cluster.mark(installs.name, sent.seen.length > 0 && cluster.server(added).restored === trimmed);
    await cluster.deliverAgain(sent.seen, { thenWaitMs: SAVED_MS });
    // A stale snapshot must do no harm either once the addition has left the log.
    await upToASnapshot(context, BEYOND_A_TAIL);
    await cluster.deliverAgain(sent.seen, { thenWaitMs: SAVED_MS });
    // The next entry makes some programs go by wrong voters, and repairs those of others.
    await demands.agree("set a");
    await cluster.deliverAgain(sent.seen, { thenWaitMs: SAVED_MS });
    await electAtOnce(context, added);
    await mustLead(context, added, otherVoters(cluster, added)[0]);
    await nobodyGoesOnAlone(context);
  },
);
