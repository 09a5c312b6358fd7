/** Goals about the moment at which a server crashes, and about what depends on its disk afterward. */
import { goal, SAVED_MS, type Delivery, type EventOf, type NodeId, type RunView } from "raftlab/kit";
import { acceptedIn, replacedIn, whenApplied, type Accepted } from "./accepted-entries";
import { serversIn } from "./history";

type Crash = EventOf<"crash">;

/** Returns the crash of a message's receiver, if it follows within the time that a save may take. */
export function crashRightAfter(run: RunView, { to, n }: Delivery): Crash | undefined {
  return run.between("crash", to, n).find(({ atUs }) => atUs - run.events[n].atUs <= SAVED_MS * 1_000);
}

/** Whether a server crashed in an event in which it saved. */
export function isWhileSaving(run: RunView, { server, n, atUs, kept }: Crash): boolean {
  return kept > 0 && run.between("save", server, 0, n).at(-1)?.atUs === atUs;
}

/**
 * Whether the entry was committed, and the third server then got it from the crashed server, having heard from no
 * other.
 */
function restsOn(run: RunView, crash: Crash, { server: leader, index, n }: Accepted): boolean {
  const [boot] = run.between("boot", crash.server, crash.n);
  if (boot === undefined || whenApplied(run, leader, index) > boot.n) return false;
  const learnsOnlyThere = (third: NodeId): boolean => {
    const learned = whenApplied(run, third, index);
    const heard = [...run.between("deliver", third, n, learned), ...run.between("return", third, n, learned)].filter(
      ({ from }) => from !== third,
    );
    return (
      learned < Infinity && heard.length > 0 && heard.every((each) => each.from === crash.server && each.n > boot.n)
    );
  };
  return serversIn(run).some((id) => id !== leader && learnsOnlyThere(id));
}

function hasSoleHolder(run: RunView, isMeant: (crash: Crash, entry: Accepted) => boolean): boolean {
  // Sorted, because a deposed leader may accept a command after its successor.
  const accepted = acceptedIn(run).sort((a, b) => a.term - b.term);
  return run.all("crash").some((crash) => {
    const entry = accepted.filter(({ n }) => n < crash.n).at(-1);
    return entry !== undefined && isMeant(crash, entry) && restsOn(run, crash, entry);
  });
}

export const followerIsSoleHolder = goal(
  "a follower restarts, and no server that it can reach has its last committed entry",
  (run) => hasSoleHolder(run, (crash, entry) => crash.server !== entry.server),
);

export const leaderIsSoleHolder = goal(
  "a leader restarts, and no server that it can reach has its last committed entry",
  (run) => hasSoleHolder(run, (crash, entry) => crash.server === entry.server),
);

export const replacementHasSoleHolder = goal(
  "a server replaces an entry and restarts, and no server that it can reach has the new one",
  (run) => {
    const replaced = replacedIn(run);
    return hasSoleHolder(run, (crash, entry) =>
      replaced.some(({ server, index }) => server === crash.server && index === entry.index),
    );
  },
);

export const restartsWithOldTail = goal("a leader restarts with an entry that is never committed", (run) =>
  replacedIn(run).some(
    ({ server, n, index }) => run.between("boot", server, n, whenApplied(run, server, index)).length > 0,
  ),
);

export const crashesWithinAnEvent = goal("a server crashes while it handles an event", (run) =>
  run.all("crash").some(({ kept, cut }) => kept + cut > 0),
);

export const followerCrashesWhileSaving = goal("a follower gets an entry, and crashes as it saves", (run) => {
  const accepted = acceptedIn(run);
  return run.deliveries.some((delivery) => {
    const crash = delivery.sender.isLeader ? crashRightAfter(run, delivery) : undefined;
    if (crash === undefined || !isWhileSaving(run, crash)) return false;
    return accepted.some(({ command }) => delivery.request.args.includes(command.slice(1, -1)));
  });
});

export const crashesInLeadersTerm = goal(
  "a server learns of a term from its leader, and crashes before any new command",
  (run) =>
    run.deliveries.some(({ from, to, n, sender, before, after }) => {
      if (!sender.isLeader || after.term <= before.term) return false;
      const [crash] = run.between("crash", to, n);
      return (
        crash !== undefined &&
        run.stateAt(to, crash.n).term === after.term &&
        run.between("start", from, n, crash.n).length === 0
      );
    }),
);

export const crashesAfterACandidate = goal("a follower crashes right after a candidate asks it", (run) =>
  run.deliveries.some(
    (each) =>
      each.sent.kind === "send" &&
      !each.sender.isLeader &&
      !each.before.isLeader &&
      crashRightAfter(run, each) !== undefined,
  ),
);

export const requestOfAFormerLife = goal(
  "a leader's request arrives in a later term, after that leader has restarted",
  (run) =>
    run.deliveries.some(
      ({ from, sent, n, sender, before }) =>
        sender.isLeader && sender.term < before.term && run.between("boot", from, sent.n, n).length > 0,
    ),
);
