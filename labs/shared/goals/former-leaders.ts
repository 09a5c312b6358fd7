/** Goals about leaders that have been replaced, and their messages. */
import { goal, type Delivery, type EventOf, type RunView } from "raftlab/kit";
import { elections } from "./history";

/** Less than the shortest timer. */
const AT_ONCE_US = 1_000;

function isFromFormerLeader({ sent, sender, before }: Delivery): boolean {
  return sent.kind === "send" && sender.isLeader && before.term > sender.term;
}

/** Returns the events in which a paused leader resumes after a later term has had a leader. */
function lateResumes(run: RunView): EventOf<"resume">[] {
  const wins = elections(run);
  return run.all("resume").filter(({ server, n }) => {
    const { isLeader, term } = run.stateAt(server, n);
    return isLeader && wins.some((win) => win.n < n && win.term > term);
  });
}

export const resumesReplaced = goal(
  "a paused leader resumes after it has been replaced",
  (run) => lateResumes(run).length > 0,
);

export const formerLeaderRepeats = goal("the messages of two former leaders arrive again", (run) => {
  const copies = run.deliveries.filter(({ arrived }) => arrived.kind === "deliver" && arrived.copy > 0);
  return new Set(copies.filter(isFromFormerLeader).map(({ from }) => from)).size > 1;
});

export const oldRequestOfNewLeader = goal(
  "a request from a leader's earlier term arrives while it leads again",
  (run) =>
    run.deliveries.filter(isFromFormerLeader).some(({ from, n, sender }) => {
      const now = run.stateAt(from, n);
      return now.isLeader && now.term > sender.term;
    }),
);

export const oldReplyToNewLeader = goal("a re-elected leader gets a reply from its earlier term", (run) =>
  run.deliveries.some(({ to, sent, before }) => {
    const then = run.stateAt(to, sent.n);
    return before.isLeader && then.isLeader && then.term < before.term;
  }),
);

export const twoLeadersHeard = goal("a follower gets messages from two leaders at once", (run) =>
  run.deliveries
    .filter(({ sender }) => sender.isLeader)
    .some(({ n, from }, i, all) => i > 0 && all[i - 1].n === n && all[i - 1].from !== from),
);

export const deposedWhileAccepting = goal(
  "a leader hears of a later term right after it accepts a command",
  (run) =>
    run.deliveries.some(({ to, n, arrived, sender, before }) => {
      if (!before.isLeader || sender.term <= before.term) return false;
      const last = run.between("started", to, 0, n).at(-1);
      return last?.isLeader === true && arrived.atUs - last.atUs < AT_ONCE_US;
    }),
  // A leader whose lease runs on the clock steps down by itself before it can hear of a successor.
  (run) =>
    !lateResumes(run).some(({ server, n }) => run.between("state", server, n)[0]?.term === run.stateAt(server, n).term),
);
