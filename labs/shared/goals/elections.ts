/** Goals about candidates and their voters. */
import { goal, SAVED_MS, SETTLE_MS, type Delivery, type NodeId, type RunView } from "raftlab/kit";
import { elections } from "./history";

/** Returns the time in µs at which a server became a candidate in a term, or undefined if it didn't. */
type Candidacies = (server: NodeId, term: number) => number | undefined;

/** A server is a candidate in a term if it enters that term before any message tells it of the term. */
function candidaciesIn(run: RunView): Candidacies {
  const known: number[] = [];
  const since = new Map<string, number>();
  let next = 0;
  for (const { server, term, n, atUs } of run.all("state")) {
    for (; next < run.deliveries.length && run.deliveries[next].n < n; next++) {
      const { to, sender, after } = run.deliveries[next];
      if (after.term >= sender.term) known[to] = Math.max(known[to] ?? 0, sender.term);
    }
    if (term <= (known[server] ?? 0)) continue;
    since.set(`${server} ${term}`, atUs);
    known[server] = term;
  }
  return (server, term) => since.get(`${server} ${term}`);
}

/** Returns the requests that servers sent on becoming candidates. Pre-votes aren't among them. */
function voteRequestsIn(run: RunView): Delivery[] {
  const stoodAtUs = candidaciesIn(run);
  return run.deliveries.filter(
    ({ from, to, sent, sender }) =>
      sent.kind === "send" &&
      from !== to &&
      !sender.isLeader &&
      sent.atUs - (stoodAtUs(from, sender.term) ?? -Infinity) <= SAVED_MS * 1_000,
  );
}

/** Returns the messages that a candidate got from the voters of its term, however late. */
function answersToCandidates(run: RunView): Delivery[] {
  const stoodAtUs = candidaciesIn(run);
  return run.deliveries.filter(
    ({ from, to, sender }) =>
      !sender.isLeader && stoodAtUs(to, sender.term) !== undefined && stoodAtUs(from, sender.term) === undefined,
  );
}

/** Whether a server got these messages from at least `count` senders in one term. */
function comeFrom(count: number, deliveries: readonly Delivery[]): boolean {
  const senders = new Map<string, Set<NodeId>>();
  return deliveries.some(({ from, to, sender }) => {
    const key = `${to} ${sender.term}`;
    senders.set(key, (senders.get(key) ?? new Set<NodeId>()).add(from));
    return senders.get(key)!.size >= count;
  });
}

/**
 * Returns the vote requests that arrive after another server has won their term, while their sender is still in that
 * term.
 */
function lateVoteRequests(run: RunView): Delivery[] {
  const wins = new Map(run.all("state").flatMap((state) => (state.isLeader ? [[state.term, state] as const] : [])));
  return voteRequestsIn(run).filter(({ from, n, sender: { term } }) => {
    const win = wins.get(term);
    return win !== undefined && win.n < n && win.server !== from && run.stateAt(from, n).term === term;
  });
}

/**
 * Whether two candidates can have the same term. If each server owns its terms, as in Paxos, candidates take uneven
 * steps.
 */
function sharesTerms(run: RunView): boolean {
  const stoodAtUs = candidaciesIn(run);
  const steps = run
    .all("state")
    .filter(({ server, term, atUs }) => stoodAtUs(server, term) === atUs)
    .map(({ server, term, n }) => term - run.stateAt(server, n - 1).term);
  return new Set(steps.filter((step) => step > 0)).size <= 1;
}

const isCurrent = ({ sender, after }: Delivery): boolean => after.term === sender.term;
const delayMs = ({ sent, arrived }: Delivery): number => (arrived.atUs - sent.atUs) / 1_000;

export const askedByTwo = goal(
  "two candidates of one term ask the same server for its vote",
  (run) => comeFrom(2, voteRequestsIn(run).filter(isCurrent)),
  sharesTerms,
);

export const loserHearsWinner = goal(
  "a candidate hears from the winner of its term",
  (run) => {
    const stoodAtUs = candidaciesIn(run);
    return run.deliveries.some(
      ({ from, to, sender, before }) =>
        from !== to && sender.isLeader && before.term === sender.term && stoodAtUs(to, sender.term) !== undefined,
    );
  },
  sharesTerms,
);

/** The leader's vote can decide only if the request was held, and no server can tell the candidate of a later term. */
export const leaderIsAsked = goal(
  "a delayed vote request reaches the current leader of its term",
  (run) => {
    const held = new Set(run.all("held").map(({ call }) => call));
    const isLatest = ({ n, sender }: Delivery): boolean =>
      run.all("state").every((each) => each.n > n || each.term <= sender.term);
    return lateVoteRequests(run).some((each) => each.before.isLeader && held.has(each.request.call) && isLatest(each));
  },
  sharesTerms,
);

export const askedInLaterTerm = goal("a vote request arrives after its term has ended", (run) =>
  voteRequestsIn(run).some(
    ({ from, n, sender, before }) => before.term > sender.term && run.stateAt(from, n).term === sender.term,
  ),
);

export const askedLongAfter = goal(
  "a vote request arrives long after another server has won its term",
  (run) => lateVoteRequests(run).some((each) => delayMs(each) > 2 * SETTLE_MS),
  sharesTerms,
);

export const followerIsAsked = goal(
  "a delayed vote request reaches a follower of its term's winner",
  (run) =>
    lateVoteRequests(run).some(
      (each) => !each.before.isLeader && each.before.term === each.sender.term && delayMs(each) > SETTLE_MS,
    ),
  sharesTerms,
);

export const answerOutlivesTerm = goal("a delayed reply reaches a server that has moved to a later term", (run) =>
  run.deliveries.some(
    (each) => !each.sender.isLeader && each.before.term > each.sender.term && delayMs(each) > SAVED_MS,
  ),
);

export const oldMajorityArrives = goal("a majority's votes reach a candidate during its next election", (run) => {
  const stoodAtUs = candidaciesIn(run);
  const isStale = ({ to, sender, before }: Delivery): boolean =>
    before.term > sender.term && !before.isLeader && stoodAtUs(to, before.term) !== undefined;
  return comeFrom(Math.floor(run.servers / 2), answersToCandidates(run).filter(isStale));
});

export const winsTooLate = goal("a candidate gets its votes after a later term has a leader", (run) => {
  const wins = elections(run);
  return answersToCandidates(run).some(
    ({ n, sender, before }) =>
      !before.isLeader && before.term === sender.term && wins.some((win) => win.n < n && win.term > before.term),
  );
});

export const termsApart = goal("servers that are several terms apart meet while neither leads", (run) =>
  run.deliveries.some(
    ({ sender, before }) => !sender.isLeader && !before.isLeader && Math.abs(sender.term - before.term) > 1,
  ),
);

export const higherTermReturns = goal(
  "a server returns with a term far above the others'",
  (run) => run.deliveries.some(({ sender, before }) => sender.term > before.term + 2),
  // With PreVote, a server raises its term only after it has heard from another.
  (run) => run.all("state").some(({ term, n }) => term > 0 && n < (run.deliveries[0]?.n ?? 0)),
);
