/**
 * Goals in which a second candidate asks a server that has already helped another one win the term. For three servers.
 */
import { goal, SAVED_MS, type Delivery, type Goal, type RunView } from "raftlab/kit";
import { isWhileSaving } from "./crashes";
import { elections } from "./history";

/** The vote requests of two candidates of one term. */
interface Rivalry {
  /** The request that made its sender the leader. */
  won: Delivery;
  /** The other candidate's later request, to the same voter or to the winner. */
  rival: Delivery;
}

function rivalriesIn(run: RunView): Rivalry[] {
  const requests = run.deliveries.filter(
    ({ sent, sender, from, to }) => sent.kind === "send" && !sender.isLeader && from !== to,
  );
  return elections(run).flatMap(({ server: winner, term, n: elected }) => {
    const ofTerm = requests.filter(({ sender }) => sender.term === term);
    const won = ofTerm.find(({ from, n }) => from === winner && n < elected);
    if (won === undefined) return [];
    const stillStands = ({ from, sent, n }: Delivery): boolean =>
      sent.n < elected &&
      n > elected &&
      run.stateAt(from, n).term === term &&
      run.between("deliver", from, elected, n).every((each) => each.from !== winner);
    return ofTerm
      .filter((each) => each.from !== winner && each.from !== won.to && stillStands(each))
      .map((rival) => ({ won, rival }));
  });
}

/**
 * Whether the server that the rival asks is still in that term, and had an event of this kind between the two requests.
 */
function follows(run: RunView, { won, rival }: Rivalry, kind: "boot" | "snapshot" | "applySnapshot"): boolean {
  return rival.before.term <= rival.sender.term && run.between(kind, rival.to, won.n, rival.n).length > 0;
}

/** False for a dialect that deals the terms out to the servers in turn, so that no term has two candidates. */
function sharesTerms(run: RunView): boolean {
  const openers = new Map<number, number>();
  for (const { term, server } of run.all("state")) if (term > 0 && !openers.has(term)) openers.set(term, server);
  const offsets = new Set([...openers].map(([term, server]) => (term + run.servers - server) % run.servers));
  return offsets.size > 1 || new Set(openers.values()).size < 2;
}

function voterGoal(did: string, hasDone: (run: RunView, rivalry: Rivalry) => boolean, appliesTo = sharesTerms): Goal {
  return goal(
    `a server ${did}, and another candidate of that term asks it`,
    (run) => rivalriesIn(run).some((each) => each.won.to === each.rival.to && hasDone(run, each)),
    appliesTo,
  );
}

/** Returns the messages that a request's receiver handled shortly before it. */
function justBefore(run: RunView, { to, arrived }: Delivery): Delivery[] {
  return run.deliveries.filter(
    (each) => each.to === to && each.arrived.n < arrived.n && arrived.atUs - each.arrived.atUs <= SAVED_MS * 1_000,
  );
}

function knewTheTerm({ before, sender }: Delivery): boolean {
  return before.term === sender.term;
}

function followsALeader(run: RunView, request: Delivery): boolean {
  return justBefore(run, request).some(({ sender, after }) => sender.isLeader && sender.term === after.term);
}

/**
 * Whether a server ignored a candidate's later term because it had just heard from a leader (Ongaro's thesis §4.2.3).
 */
function hasLoyalVoters(run: RunView): boolean {
  return run.deliveries.some(
    (each) => !each.sender.isLeader && each.sender.term > each.after.term && followsALeader(run, each),
  );
}

export const voteInNewTerm = voterGoal(
  "votes in a new term, restarts",
  (run, each) => follows(run, each, "boot") && !knewTheTerm(each.won),
);

export const voteInKnownTerm = voterGoal(
  "votes in a term that it already knows, restarts",
  (run, each) => follows(run, each, "boot") && knewTheTerm(each.won),
);

export const voteAfterEntries = voterGoal(
  "votes right after a leader's message, restarts",
  (run, each) => follows(run, each, "boot") && followsALeader(run, each.won),
  (run) => sharesTerms(run) && !hasLoyalVoters(run),
);

export const voteBeforeInterruptedSave = voterGoal(
  "votes in a term, crashes during a later save",
  (run, { won, rival }) => run.between("crash", won.to, won.n, rival.n).some((crash) => isWhileSaving(run, crash)),
);

export const voteBeforeOwnSnapshot = voterGoal(
  "votes in a term, takes a snapshot, restarts",
  (run, each) => follows(run, each, "snapshot") && follows(run, each, "boot"),
);

export const voteBeforeInstalledSnapshot = voterGoal("votes in a term, installs a snapshot", (run, each) =>
  follows(run, each, "applySnapshot"),
);

export const winnerIsAsked = goal(
  "a server wins a term, restarts, and another candidate of that term asks it",
  (run) => rivalriesIn(run).some((each) => each.rival.to === each.won.from && follows(run, each, "boot")),
  sharesTerms,
);
