/** The goals of each continuation. Only what happens while the continuation plays counts toward them. */
import type { ContinuationName, ContinuationAudit } from "../../engine/trace/edit";
import type { EventOf, TraceEvent } from "../../engine/trace/event";
import { goal, resultsOfGoals, type Goal, type GoalResult } from "../../laws/goals/goal";
import { IndexedRun, type RunView } from "../../laws/goals/run-view";
import { ABSENCE_MS } from "./absence";
import { startsIn } from "./continuations";
import * as pair from "./pairs/goals";

/** An outage is long if it outlasts any election timeout. */
const OUTAGE_MIN_MS = 2_000;

const both = (change: string, hasChanged: pair.HasChanged): Goal[] => [
  pair.repeatedAfter(change, hasChanged),
  pair.lateAfter(change, hasChanged),
];

const repeatedByClient = goal(
  "a client's request reaches a leader again",
  (run) => run.deliveries.some((each) => each.from >= run.servers && each.before.isLeader && pair.isCopy(each)),
  // The network refuses to repeat a request that the handout says is never duplicated.
  (run) => !run.all("fault").some(({ verb }) => verb === "echo") || run.deliveries.some(pair.isCopy),
);

/** A loss and a silence have no goal, because their demands always apply. Stalls depend on a program's threads. */
const GOALS: Readonly<Partial<Record<ContinuationName, readonly Goal[]>>> = {
  "stale-growth": both("has applied more entries", pair.hasApplied),
  "stale-compaction": both("has compacted its log", pair.hasCompacted),
  "stale-installation": [pair.repeatedAfter("has installed a snapshot", pair.hasInstalled)],
  "stale-overtaking": [pair.lateAfter("has installed a snapshot", pair.hasInstalled)],
  "stale-restart": [pair.repeatedAfter("has restarted", pair.hasRestarted)],
  "stale-campaign": both("has entered a new term", pair.hasNewTerm),
  "stale-deposal": both("has been deposed", pair.wasDeposed),
  "stale-reelection": both("has become leader again", pair.leadsAgain),
  "lost-growth": [pair.lostAcross("has applied more entries", pair.hasApplied)],
  "lost-compaction": [pair.lostAcross("has compacted its log", pair.hasCompacted)],
  "lost-installation": [pair.lostSince("has installed a snapshot", pair.hasInstalled)],
  "lost-overtaking": [pair.lostAcross("has installed a snapshot", pair.hasInstalled)],
  "lost-restart": [pair.lostSince("has restarted", pair.hasRestarted)],
  "lost-campaign": [pair.lostAcross("has entered a new term", pair.hasNewTerm)],
  "lost-deposal": [pair.lostAcross("has been deposed", pair.wasDeposed)],
  "lost-reelection": [pair.lostAcross("has become leader again", pair.leadsAgain)],
  "lost-messages": [goal("a new leader's request is lost, and so is an answer", losesBothWays)],
  "lost-requests": [goal("a client's request is lost, and so is a reply", losesBothWays)],
  "doubled-messages": [
    goal("a new leader's request arrives twice", (run) =>
      run.deliveries.some((each) => each.sender.isLeader && pair.isCopy(each)),
    ),
  ],
  "late-replies": [
    goal("a reply reaches a client late", (run) => pair.lateIn(run).some(({ to }) => to >= run.servers)),
  ],
  "late-answers": [goal("an answer reaches a server late", (run) => pair.lateIn(run).length > 0)],
  "late-rival": [
    goal("a losing candidate's request arrives late", (run) =>
      pair.lateIn(run).some(({ sender, before }) => !sender.isLeader && sender.term <= before.term),
    ),
  ],
  "echoed-requests": [repeatedByClient],
  "old-requests": [repeatedByClient],
  "second-reign": [goal("the leader changes twice in a row", (run) => electionsIn(run).length >= 2)],
  "second-candidacy": [goal("two more elections follow a lost one", (run) => electionsIn(run).length >= 2)],
  "caught-up": [goal("a server becomes leader after it was cut off", leadsAfterAbsence)],
  "returning-leader": [goal("a leader leads again after it was cut off", leadsAfterAbsence)],
  "half-caught-up": [goal("a server hears from a leader after it was cut off", hearsAfterAbsence)],
  "slow-service": [goal("entries are applied while a service is slow", (run) => run.all("apply").length > 0)],
  "absent-follower": [
    goal("a follower stays away for long", (run) =>
      pausesOf(run, ABSENCE_MS).some(({ server, n }) => !run.stateAt(server, n).isLeader),
    ),
  ],
  "absent-leader": [
    goal("a leader stays away for long", (run) =>
      pausesOf(run, ABSENCE_MS).some(({ server, n }) => run.stateAt(server, n).isLeader),
    ),
  ],
  "long-outage": [goal("a majority stays away for long", (run) => pausesOf(run, OUTAGE_MIN_MS).length > 1)],
  "bare-snapshot": [goal("a server installs a snapshot from an earlier term, and then campaigns", campaignsOnSnapshot)],
  reboot: [goal("servers restart", (run) => run.all("boot").some(({ incarnation }) => incarnation > 1))],
};

/** Returns the goals of each continuation of an audit, in the order of its names. One that never began has missed its goals. */
export function goalsOfAudit(events: readonly TraceEvent[], audit: ContinuationAudit): GoalResult[][] {
  const run = new IndexedRun(events);
  const starts = startsIn(events, audit);
  return audit.names.map((name, i) =>
    resultsOfGoals(GOALS[name] ?? [], during(run, starts[i] ?? Infinity, starts[i + 1] ?? Infinity)),
  );
}

/** Narrows a view to some of its events. `between` and `stateAt` still see the whole run. */
function during(run: RunView, first: number, last: number): RunView {
  const isWithin = ({ n }: { n: number }): boolean => n >= first && n <= last;
  return {
    events: run.events.slice(first, last + 1),
    servers: run.servers,
    marks: [],
    get deliveries() {
      return run.deliveries.filter(isWithin);
    },
    all: (kind) => run.all(kind).filter(isWithin),
    between: (...range) => run.between(...range),
    stateAt: (server, n) => run.stateAt(server, n),
  };
}

function losesBothWays(run: RunView): boolean {
  const lost = run.all("lose").filter(({ why }) => why === "lost");
  const links = new Set(lost.map(({ from, to }) => `${from} ${to}`));
  return lost.some(({ from, to }) => links.has(`${to} ${from}`));
}

/** Whether a server installs a snapshot in a later term than its last entry's, and then asks a server that has applied more. */
function campaignsOnSnapshot(run: RunView): boolean {
  return run.all("applySnapshot").some(({ server, index, n }) => {
    const last = run.all("started").find((each) => each.isLeader && each.index === index);
    if (last === undefined || last.term >= run.stateAt(server, n).term) return false;
    const isAhead = (id: number, at: number): boolean =>
      run.between("apply", id, 0, at).some((each) => each.index > index);
    return run.deliveries.some(
      ({ from, to, sent, before }) =>
        from === server &&
        sent.kind === "send" &&
        sent.n > n &&
        !before.isLeader &&
        isAhead(to, sent.n) &&
        !isAhead(from, sent.n),
    );
  });
}

function electionsIn(run: RunView): EventOf<"state">[] {
  return run.all("state").filter(({ isLeader }) => isLeader);
}

function isAfterAbsence(run: RunView): (server: number, n: number) => boolean {
  const cut = run.all("fault").find((fault) => fault.verb === "disconnect");
  return (server, n) => cut?.verb === "disconnect" && cut.nodes.includes(server) && n > cut.n;
}

function leadsAfterAbsence(run: RunView): boolean {
  const isBack = isAfterAbsence(run);
  return electionsIn(run).some(({ server, n }) => isBack(server, n));
}

function hearsAfterAbsence(run: RunView): boolean {
  const isBack = isAfterAbsence(run);
  return run.deliveries.some(({ to, sent, sender }) => sender.isLeader && isBack(to, sent.n));
}

/** Returns the pauses that last at least this long. */
function pausesOf(run: RunView, minMs: number): EventOf<"pause">[] {
  return run.all("pause").filter(({ server, n, atUs }) => {
    const end = run.between("resume", server, n)[0] ?? run.events.at(-1)!;
    return end.atUs - atUs >= minMs * 1_000;
  });
}
