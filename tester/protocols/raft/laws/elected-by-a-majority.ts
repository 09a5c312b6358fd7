/**
 * The law that a leader needs the votes of a majority. The tester can't read a submission's messages, so it checks who
 * the leader can have heard from since it entered its term (laws/happened-before.ts). An epoch is a server's logical
 * time, and `listReached(a, b, epoch)` returns the servers that, as far as `a` can know, have heard from `b` since that
 * epoch. A turn is a server's handling of one input.
 *
 * A candidate must raise its term before it asks for votes. Raising it afterward is safe, but the tester can't tell
 * that from a server that makes itself leader. A candidate that asks itself by message counts as a voter, since it may
 * still vote for another server.
 *
 * A term without an election is reported only at the end of the run, because other laws say more about a double vote.
 */
import { counted } from "../../../base/text/counted";
import { nameIn, type Naming, type EventOf, type NodeId } from "../../../engine/trace/event";
import type { Configurations } from "../../../engine/trace/configurations";
import type { HappenedBefore } from "../../../laws/happened-before";
import type { Law, ViolationDetails } from "../../../laws/law";

interface TermEntry {
  term: number;
  /**
   * The server's logical time (see HappenedBefore) when it entered the term. It can't have requested votes any earlier.
   */
  epoch: number;
  /** The configurations that may have been in force then. */
  electorate: Configurations;
}

/** Names the servers whose votes a candidate needs, with a note on how they count. */
function describeRequiredVotes(electorate: Configurations, run: Naming): { text: string; note: string } {
  const wholeCluster = electorate.wholeClusterMajority(run);
  return {
    text: wholeCluster
      ? `at least ${wholeCluster.size - 1} of the ${counted(run.servers - 1, "other server")}`
      : `a majority of the voters ${electorate.text(run)}`,
    note: wholeCluster?.weightsNote ?? " (its own vote counts only in a set that includes it)",
  };
}

/** How one server entered one term. */
interface TermArrival {
  server: NodeId;
  epoch: number;
  /** True if the server didn't learn of the term from another server, and hasn't sent a request since entering it. */
  isSilent: boolean;
}

/** Tracks how servers enter terms: by learning of them from others, or as candidates that request votes. */
class TermArrivals {
  private readonly byTerm = new Map<number, TermArrival[]>();
  private readonly latest = new Map<NodeId, TermArrival>();
  /**
   * The servers that have reported no state since their restart. The crash may have hidden how they entered their term.
   */
  private readonly restarted = new Set<NodeId>();
  /**
   * The turns that a crash interrupted. The tester never saw their terms, so it assumes that they could have spread any
   * term.
   */
  private readonly interruptedTurns: Pick<TermArrival, "server" | "epoch">[] = [];

  constructor(private readonly causality: HappenedBefore) {}

  /** The first term that any server reported. */
  get firstTerm(): number {
    return [...this.byTerm.keys()].at(0) ?? 0;
  }

  recordRestart(server: NodeId): void {
    this.restarted.add(server);
  }

  crash(server: NodeId, epoch: number): void {
    this.interruptedTurns.push({ server, epoch });
  }

  /** Records that a server has sent a request, so it may be campaigning in its latest term. */
  recordRequest(server: NodeId): void {
    const arrival = this.latest.get(server);
    if (arrival !== undefined) arrival.isSilent = false;
  }

  /** Records how a server entered the term that it reports, unless that is already known. */
  recordTerm(server: NodeId, { term, epoch }: TermEntry): void {
    const isFirstSinceRestart = this.restarted.delete(server);
    if (isFirstSinceRestart) this.excuseUnsavedTerms(server, term);
    const others = this.byTerm.get(term) ?? [];
    if (others.some((each) => each.server === server)) return;
    const hasHeard = [...others, ...this.interruptedTurns].some((each) => {
      return each.server !== server && this.causality.listReached(server, each.server, each.epoch).includes(server);
    });
    const arrival = {
      server,
      epoch,
      isSilent: !isFirstSinceRestart && !hasHeard && !this.causality.hasSentRequest(server),
    };
    this.byTerm.set(term, [...others, arrival]);
    this.latest.set(server, arrival);
  }

  /**
   * Called when a restarted server reports `savedTerm`. It has lost any later term that it had entered, and may still
   * vote for another server in such a term, so those arrivals stop counting as silent.
   */
  private excuseUnsavedTerms(server: NodeId, savedTerm: number): void {
    for (const [term, arrivals] of this.byTerm)
      for (const arrival of arrivals) if (term > savedTerm && arrival.server === server) arrival.isSilent = false;
  }

  /**
   * Whether the server counts as a possible voter in this term. It doesn't if it entered the term silently: on its own,
   * and without asking for votes.
   */
  canVote(server: NodeId, term: number): boolean {
    return !this.byTerm.get(term)?.some((each) => each.server === server && each.isSilent);
  }
}

/**
 * Checks that a leader has exchanged messages with a majority since it entered its term (Raft §5.2; Figure 2,
 * Candidates). Any path counts: replies, separate RPCs, or messages through other servers. If a server restarts in the
 * same term, the time at which it first entered that term still applies.
 *
 * A server normally enters a term by learning of it or by requesting votes. If a majority does neither (for example,
 * because it derives the term from the clock), there was no election. But a correct server may occasionally increase
 * its term without starting an election, and then vote in that term. So this second check fails a run only at the end,
 * and only if several terms, and most of the terms that had a leader, had no election. One such term is enough if it is
 * the run's first and is above 1, because no occasional increase leads there.
 */
export const electedByAMajority: Law = {
  name: "elected-by-a-majority",
  title: "A leader is elected by a majority",
  source: "Raft §5.2",
  endsAtStall: true,
  kind: "other",
  watches: ["boot", "send", "state", "crash", "end"],
  fold: (run, causality, voterHistory) => {
    const termEntries = new Map<NodeId, TermEntry>();
    /**
     * For each server that crashed in the middle of a turn, before it could report its term: the logical time of that
     * turn.
     */
    const interruptedEpochs = new Map<NodeId, number>();
    const arrivals = new TermArrivals(causality);
    /** The terms that had a leader, split by whether a majority had learned of the term or campaigned in it. */
    const elected = new Set<number>();
    const unelected = new Map<number, ViolationDetails>();
    return (event) => {
      const { kind } = event;
      if (kind === "send") {
        arrivals.recordRequest(event.server);
        return;
      }
      if (kind === "end") return findMissingElection(unelected, elected, arrivals.firstTerm);
      if (kind === "boot" && event.incarnation > 1) arrivals.recordRestart(event.server);
      if (kind === "crash" && event.cut > 0) {
        interruptedEpochs.set(event.server, causality.epochOf(event.server));
        arrivals.crash(event.server, causality.epochOf(event.server));
      }
      if (kind !== "state") return undefined;
      const { server, term, isLeader } = event;
      const epoch = interruptedEpochs.get(server) ?? causality.epochOf(server);
      interruptedEpochs.delete(server);
      if (termEntries.get(server)?.term !== term)
        termEntries.set(server, { term, epoch, electorate: voterHistory.possible });
      arrivals.recordTerm(server, termEntries.get(server)!);
      if (!isLeader) return undefined;
      const respondents = causality
        .listReached(server, server, termEntries.get(server)!.epoch)
        .filter((id) => id !== server);
      const { electorate } = termEntries.get(server)!;
      // The first check: a majority must have heard from the leader and answered since it entered the term.
      if (!electorate.mayBeMadeBy([server, ...respondents]))
        return describeTooFewVoters(event, respondents, electorate, run);
      // The second check, which counts only at the end of the run: those servers must also have taken part in an
      // election.
      const eligibleVoters = respondents.filter((id) => arrivals.canVote(id, term));
      if (electorate.mayBeMadeBy([server, ...eligibleVoters])) elected.add(term);
      else unelected.set(term, describeTermWithoutElection(event, electorate, run));
      return undefined;
    };
  },
};

/**
 * Decides at the end of the run whether the terms without an election are a violation: if there are several and they
 * outnumber the others, or if the run's first term is one of them and is above 1.
 */
function findMissingElection(
  unelected: ReadonlyMap<number, ViolationDetails>,
  elected: ReadonlySet<number>,
  firstTerm: number,
): ViolationDetails | undefined {
  if (unelected.size > 1 && unelected.size > elected.size) return [...unelected.values()][0];
  return firstTerm > 1 ? unelected.get(firstTerm) : undefined;
}

function describeTermWithoutElection(
  { server, term }: EventOf<"state">,
  electorate: Configurations,
  run: Naming,
): ViolationDetails {
  const { text, note } = describeRequiredVotes(electorate, run);
  const name = nameIn(run, server);
  return {
    servers: [server],
    what: `${name} led term ${term}, but the other servers had entered that term on their own, without requesting votes.`,
    expected: `${text} to have learned of term ${term} or campaigned in it${note}`,
    got: "fewer",
  };
}

function describeTooFewVoters(
  { server, term }: EventOf<"state">,
  voters: readonly NodeId[],
  electorate: Configurations,
  run: Naming,
): ViolationDetails {
  const { text, note } = describeRequiredVotes(electorate, run);
  const name = nameIn(run, server);
  const others = voters.map((id) => nameIn(run, id)).join(", ");
  return {
    servers: [server],
    what: `${name} leads term ${term}, but no majority has elected it.`,
    expected: `answers from ${text} to ${name}'s messages since it entered term ${term}${note}`,
    got: voters.length === 0 ? "none" : `answers from ${others}`,
  };
}
