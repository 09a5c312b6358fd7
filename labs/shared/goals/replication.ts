/** Goals about logs that differ, and about the messages that carry entries. */
import { goal, SAVED_MS, type Delivery, type EventOf, type NodeId, type RunView } from "raftlab/kit";
import { acceptedIn, type Accepted } from "./accepted-entries";
import { appliedAt, serversIn } from "./history";

/** Returns the event in which a server applies an entry, if it does so in the entry's own term. */
function appliedInTerm(run: RunView, server: NodeId, { n, index, term }: Accepted): EventOf<"apply"> | undefined {
  const apply = run.between("apply", server, n).find((each) => each.index === index);
  return apply && run.stateAt(server, apply.n).term === term ? apply : undefined;
}

/**
 * Returns the messages whose sender lacks an entry that the receiver has applied: no leader has reached it since then.
 */
function fromOutdatedServers(run: RunView): Delivery[] {
  const acceptedAt = new Map(acceptedIn(run).map((each) => [each.index, each]));
  const heardUpTo: number[] = [];
  return run.deliveries.filter(({ from, to, n, sent, sender, before }) => {
    if (sender.isLeader && sender.term >= before.term && from !== to) heardUpTo[to] = sent.n;
    if (sender.isLeader) return false;
    const since = heardUpTo[from] ?? 0;
    const entry = acceptedAt.get(run.between("apply", to, since, n).at(-1)?.index ?? 0);
    return entry !== undefined && entry.n > since && entry.server !== from;
  });
}

/**
 * Returns the requests for votes or pre-votes from outdated servers. A request right after the receiver's own is an
 * answer.
 */
function outdatedCandidates(run: RunView): Delivery[] {
  return fromOutdatedServers(run).filter(({ from, to, sent, before }) => {
    if (sent.kind !== "send" || before.isLeader) return false;
    const asked = run.between("deliver", from, 0, sent.n).at(-1);
    return asked?.from !== to || sent.atUs - asked.atUs > SAVED_MS * 1_000;
  });
}

/** Returns the pairs of commands that two leaders accepted at the same index, the earlier one first. */
function conflictsIn(run: RunView): [Accepted, Accepted][] {
  const latest = new Map<number, Accepted>();
  return acceptedIn(run).flatMap((entry): [Accepted, Accepted][] => {
    const earlier = latest.get(entry.index);
    latest.set(entry.index, entry);
    return earlier !== undefined && earlier.term < entry.term ? [[earlier, entry]] : [];
  });
}

/** Returns the messages that arrive after one that was sent later on the same link. */
function overtakenIn(run: RunView): Delivery[] {
  const newest: number[] = [];
  return run.deliveries.filter(({ from, to, sent }) => {
    const link = from * run.servers + to;
    newest[link] = Math.max(newest[link] ?? 0, sent.n);
    return sent.n < newest[link];
  });
}

/**
 * Returns the messages that were lost before a server applied an entry in its own term, with no later command to prompt
 * it.
 */
function lostBeforeApply(run: RunView, server: NodeId, entry: Accepted): EventOf<"lose">[] {
  const apply = appliedInTerm(run, server, entry);
  if (apply === undefined || run.between("started", entry.server, entry.n, apply.n).length > 0) return [];
  return run.events.slice(entry.n, apply.n).filter((event) => event.kind === "lose");
}

export const outdatedAsks = goal(
  "a server that lacks a committed entry asks for a vote",
  (run) => outdatedCandidates(run).length > 0,
);

export const formerLeaderAsks = goal(
  "a former leader that accepted many commands, but lacks a committed one, asks for a vote",
  (run) =>
    outdatedCandidates(run).some(({ from, to, n }) =>
      run.between("started", from, 0, n).some(({ isLeader, index }) => isLeader && index > appliedAt(run, to, n)),
    ),
);

export const outdatedReturns = goal(
  "a server that missed entries, but no term, returns while there is no leader",
  (run) => fromOutdatedServers(run).some(({ sender, before }) => !before.isLeader && sender.term >= before.term),
);

export const entryReplaced = goal("a former leader's entry is replaced", (run) =>
  conflictsIn(run).some(([old]) => appliedAt(run, old.server, Infinity) >= old.index),
);

export const tailReplacedByOne = goal("a follower's uncommitted entries are replaced by fewer", (run) =>
  conflictsIn(run).some(([old, entry]) => {
    const last = run.between("started", old.server, old.n, entry.n).at(-1);
    if (last === undefined) return false;
    const isTail = ({ from, to, sent, before }: Delivery): boolean =>
      from === old.server && sent.n > old.n && before.term === old.term && appliedInTerm(run, to, entry) !== undefined;
    return run.deliveries.some(isTail);
  }),
);

export const figure8 = goal(
  "two entries compete for an index through two more changes of leader",
  (run) =>
    conflictsIn(run).some(([, { server, index, n }]) => {
      const decided = run.all("apply").find((each) => each.index === index)?.n ?? 0;
      const leaders = run.all("state").filter((state) => state.isLeader && state.n > n && state.n < decided);
      return leaders.some((each) => each.server !== server) && leaders.at(-1)!.server === server;
    }),
  // A leader that adds an entry of its own settles the older ones at once.
  (run) => {
    const indexes = new Set(acceptedIn(run).map(({ index }) => index));
    return run.all("apply").every(({ index }) => indexes.has(index));
  },
);

export const reversedBurst = goal("delayed messages arrive in reverse order", (run) =>
  overtakenIn(run).some(({ sent, arrived }) => arrived.atUs - sent.atUs > SAVED_MS * 1_000),
);

export const overtakenByCommit = goal("a leader's request arrives after it has committed later entries", (run) =>
  overtakenIn(run).some(
    ({ from, n, sent, sender, before }) =>
      sender.isLeader &&
      before.term === sender.term &&
      run
        .between("started", from, sent.n, n)
        .some(({ index, atUs }) => atUs > sent.atUs && index <= appliedAt(run, from, n)),
  ),
);

export const overtakenBySuccessor = goal(
  "a leader's request arrives after its successor has committed an entry",
  (run) =>
    run.deliveries.some(
      ({ to, n, sent, sender, before }) =>
        sender.isLeader && before.term > sender.term && run.between("apply", to, sent.n, n).length > 0,
    ),
);

export const lastRepliesLost = goal("all replies to the last entry are lost, and the leader stays", (run) =>
  acceptedIn(run).some((entry) => {
    const lost = lostBeforeApply(run, entry.server, entry).filter(({ to }) => to === entry.server);
    return new Set(lost.map(({ from }) => from)).size === run.servers - 1;
  }),
);

export const lastEntryLost = goal("a follower misses a message about the last entry, and the leader stays", (run) =>
  acceptedIn(run).some((entry) =>
    serversIn(run).some((id) =>
      lostBeforeApply(run, id, entry).some(({ from, to }) => from === entry.server && to === id),
    ),
  ),
);
