/** Goals about what a server's log holds around its snapshot. */
import { goal, type EventOf, type NodeId, type RunView } from "raftlab/kit";
import { acceptedIn, replacedIn, snapshotIndexAt, whenApplied } from "./accepted-entries";
import { isWhileSaving } from "./crashes";

/** Whether a server's snapshot covers the last entry that any leader had accepted by event `n`. */
function hasOnlyASnapshot(run: RunView, server: NodeId, n: number): boolean {
  const last = run
    .all("started")
    .filter((each) => each.isLeader && each.n < n)
    .at(-1);
  return last?.index === snapshotIndexAt(run, server, n);
}

export const emptyLogIsAsked = goal("a lagging candidate asks a server whose log ends with its snapshot", (run) =>
  run.deliveries.some(
    ({ from, to, n, sent, sender, before }) =>
      sent.kind === "send" &&
      !sender.isLeader &&
      !before.isLeader &&
      snapshotIndexAt(run, from, n) < snapshotIndexAt(run, to, n) &&
      hasOnlyASnapshot(run, to, n),
  ),
);

export const emptyLogLeads = goal("a server restarts with a log that ends with its snapshot, and is elected", (run) =>
  run
    .all("state")
    .some(
      ({ server, n, isLeader }) =>
        isLeader &&
        hasOnlyASnapshot(run, server, n) &&
        hasOnlyASnapshot(run, server, run.between("boot", server, 0, n).at(-1)?.n ?? 0),
    ),
);

export const snapshotEndsInOlderTerm = goal(
  "a leader takes a snapshot that ends before the entries of its own term",
  (run) => {
    const accepted = acceptedIn(run);
    const terms = new Map(accepted.map(({ index, term }) => [index, term]));
    return run
      .all("snapshot")
      .some(({ server, index, n }) =>
        accepted.some((own) => own.server === server && own.n < n && own.term > (terms.get(index) ?? Infinity)),
      );
  },
);

export const conflictFollowsSnapshot = goal(
  "the entry right after a server's snapshot is replaced by another entry",
  (run) =>
    replacedIn(run).some(
      ({ server, index, n }) =>
        index > 1 &&
        snapshotIndexAt(run, server, n) === index - 1 &&
        run.between("apply", server, n).some((each) => each.index === index),
    ),
);

export const snapshotEndsInOldTail = goal(
  "a server installs a snapshot that ends among its own uncommitted entries",
  (run) => {
    const replaced = new Set(replacedIn(run).map(({ server, index }) => `${server} ${index}`));
    return run
      .all("applySnapshot")
      .some(
        ({ server, index, n }) =>
          replaced.has(`${server} ${index}`) &&
          replaced.has(`${server} ${index + 1}`) &&
          whenApplied(run, server, index) === n,
      );
  },
);

export const snapshotIsPassedOn = goal(
  "a server installs a snapshot, becomes leader, and passes that snapshot on",
  (run) => {
    const installs = run.all("applySnapshot").filter(({ server, index, n }) => whenApplied(run, server, index) === n);
    return installs.some((first) =>
      installs.some(({ index, n }) => index === first.index && n > first.n && run.stateAt(first.server, n).isLeader),
    );
  },
);

export const coveredEntryArrivesAgain = goal("an entry arrives again after a snapshot has covered it", (run) => {
  const accepted = acceptedIn(run);
  return run.deliveries.some(({ to, n, arrived, request, sender, before }) => {
    if (arrived.kind !== "deliver" || arrived.copy === 0 || sender.term !== before.term) return false;
    const covered = snapshotIndexAt(run, to, n);
    return accepted.some(({ index, command }) => index <= covered && request.args.includes(command.slice(1, -1)));
  });
});

/** Returns where the snapshot came from that a server first saved in the event in which it crashed. */
function snapshotSavedAt(run: RunView, crash: EventOf<"crash">): "service" | "peer" | undefined {
  const { server, n, atUs } = crash;
  if (!isWhileSaving(run, crash)) return undefined;
  const saves = run.between("save", server, 0, n).filter(({ snapshot }) => snapshot !== undefined);
  const last = saves.at(-1);
  if (last?.atUs !== atUs || last.snapshot === saves.at(-2)?.snapshot) return undefined;
  return run.between("snapshot", server, 0, n).some(({ snapshot }) => snapshot === last.snapshot) ? "service" : "peer";
}

export const crashesWhileTaking = goal("a server crashes as it saves a snapshot of its own", (run) =>
  run.all("crash").some((crash) => snapshotSavedAt(run, crash) === "service"),
);

export const crashesWhileInstalling = goal("a server crashes as it saves another server's snapshot", (run) =>
  run.all("crash").some((crash) => snapshotSavedAt(run, crash) === "peer"),
);
