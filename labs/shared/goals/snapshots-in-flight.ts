/** Goals about when a message with a snapshot, or with a piece of one, arrives. */
import { goal, type Delivery, type Goal, type RunView } from "raftlab/kit";
import { acceptedIn, snapshotIndexAt, whenApplied } from "./accepted-entries";
import { crashRightAfter } from "./crashes";

/** The tester's snapshots start with this text, and long ones repeat it. */
const SNAPSHOT_TEXT = "entries 1";

/** They end with hex digits. This many identify a last piece. */
const END_CHARS = 5;

function payloadOf({ sent }: Delivery): string {
  return sent.kind === "send" ? sent.args : sent.reply;
}

/** Returns the delivered snapshots and pieces. */
function piecesIn(run: RunView): Delivery[] {
  const ends = new Set(run.all("snapshot").map(({ snapshot }) => `${snapshot.slice(-END_CHARS)}"`));
  const piece = new RegExp([SNAPSHOT_TEXT, ...ends].join("|"));
  return run.deliveries.filter((each) => piece.test(payloadOf(each)));
}

/** False if a snapshot was installed although no message shows one, because the program encodes them. */
function isReadable(run: RunView): boolean {
  return run.all("applySnapshot").length === 0 || piecesIn(run).length > 0;
}

function sendsPieces(run: RunView): boolean {
  const [first] = run.all("snapshot");
  return first !== undefined && piecesIn(run).some((each) => payloadOf(each).length < first.snapshot.length);
}

/** @param isMeant gets the message, and the index of its sender's snapshot */
function arrivalGoal(
  name: string,
  isMeant: (run: RunView, piece: Delivery, index: number) => boolean,
  appliesTo = isReadable,
): Goal {
  return goal(
    name,
    (run) => piecesIn(run).some((each) => isMeant(run, each, snapshotIndexAt(run, each.from, each.sent.n))),
    appliesTo,
  );
}

function isOfItsTerm({ sender, before }: Delivery): boolean {
  return sender.term === before.term;
}

/** Whether the sender's entry at `index` reached the receiver before the snapshot did. */
function followsEntry(run: RunView, { from, to, arrived }: Delivery, index: number): boolean {
  const entry = acceptedIn(run).find((each) => each.server === from && each.index === index && each.n < arrived.n);
  const text = entry?.command.slice(1);
  return (
    text !== undefined &&
    run.deliveries.some((each) => each.to === to && each.arrived.n < arrived.n && payloadOf(each).includes(text))
  );
}

export const snapshotOfStoredEntries = arrivalGoal(
  "a snapshot reaches a server that has received its entries and later ones, but hasn't applied them",
  (run, piece, index) =>
    isOfItsTerm(piece) &&
    whenApplied(run, piece.to, index) > piece.n &&
    followsEntry(run, piece, index) &&
    followsEntry(run, piece, index + 1),
);

export const snapshotOfAppliedEntries = arrivalGoal(
  "a snapshot reaches a server that has applied its entries, but has no such snapshot yet",
  (run, piece, index) => {
    const { to, n } = piece;
    // A paused server handles the entries and the snapshot in one event.
    const hasApplied = run
      .between("apply", to, 0)
      .some((each) => each.index === index && each.atUs <= run.events[n].atUs);
    return isOfItsTerm(piece) && hasApplied && snapshotIndexAt(run, to, n) < index;
  },
);

export const outdatedSnapshot = arrivalGoal(
  "a snapshot reaches a server that has a newer one",
  (run, piece, index) => isOfItsTerm(piece) && snapshotIndexAt(run, piece.to, piece.n) > index,
);

export const snapshotOfFormerLeader = arrivalGoal(
  "a snapshot arrives after its receiver has moved to a later term",
  (_, { sender, before }) => sender.term < before.term,
);

export const crashesAfterSnapshot = arrivalGoal(
  "a server crashes right after a snapshot reaches it",
  (run, piece) => crashRightAfter(run, piece) !== undefined,
);

export const pieceOfAnOlderSnapshot = arrivalGoal(
  "a piece of an older snapshot arrives while a newer one is being sent",
  (run, piece, index) => {
    const { from, to, n, arrived } = piece;
    if (arrived.kind !== "deliver" || arrived.copy === 0 || !isOfItsTerm(piece)) return false;
    return snapshotIndexAt(run, from, n) > index && whenApplied(run, to, index) > n;
  },
  sendsPieces,
);

export const answerAfterNextSnapshot = goal(
  "a server installs a snapshot, and its answer arrives after the leader's next one",
  (run) =>
    run.all("applySnapshot").some(({ server, index, n }) => {
      const next = run.deliveries.find((each) => each.from === server && each.n > n);
      return (
        next !== undefined &&
        next.before.isLeader &&
        snapshotIndexAt(run, next.to, next.sent.n) === index &&
        snapshotIndexAt(run, next.to, next.n) > index
      );
    }),
);
