import { counted } from "../../../base/text/counted";
import { nameOf, type EventOf, type NodeId } from "../../../engine/trace/event";
import type { Majority } from "../../../engine/trace/majority";
import type { HappenedBefore } from "../../../laws/happened-before";
import type { Finding, Law } from "../../../laws/law";

/** How one server came to the term that it shows. */
interface Standing {
  term: number;
  /** Its epoch in which it came to that term: no vote for it in that term was asked for earlier. */
  epoch: number;
}

/** How a server came to a term. */
interface Coming {
  server: NodeId;
  epoch: number;
  /** Nobody had told it of the term, and it hasn't asked anybody since: it is no candidate, either. */
  isSilent: boolean;
}

/** Follows how servers come to terms: by word from others, or as candidates, who ask for votes. */
class Comings {
  private readonly byTerm = new Map<number, Coming[]>();
  private readonly latest = new Map<NodeId, Coming>();
  /** Servers that have shown nothing since they were restarted: a crash may have hidden how they came to their term. */
  private readonly restarted = new Set<NodeId>();
  /** Turns that a crash cut short: others may have learned of any term from them. */
  private readonly cut: Pick<Coming, "server" | "epoch">[] = [];

  constructor(private readonly before: HappenedBefore) {}

  restart(server: NodeId): void {
    this.restarted.add(server);
  }

  crash(server: NodeId, epoch: number): void {
    this.cut.push({ server, epoch });
  }

  ask(server: NodeId): void {
    const coming = this.latest.get(server);
    if (coming !== undefined) coming.isSilent = false;
  }

  /** A server shows that it is in a term. */
  see(server: NodeId, { term, epoch }: Standing): void {
    const isHidden = this.restarted.delete(server);
    if (isHidden) this.forgetAfter(server, term);
    const others = this.byTerm.get(term) ?? [];
    if (others.some((each) => each.server === server)) return;
    const isTold = [...others, ...this.cut].some((each) => {
      return each.server !== server && this.before.reached(server, each.server, each.epoch).includes(server);
    });
    const coming = { server, epoch, isSilent: !isHidden && !isTold && !this.before.isAsking(server) };
    this.byTerm.set(term, [...others, coming]);
    this.latest.set(server, coming);
  }

  /** A candidate may crash before it has saved its term and asked anybody. It is then free to vote in that term. */
  private forgetAfter(server: NodeId, savedTerm: number): void {
    for (const [term, comings] of this.byTerm)
      for (const coming of comings) if (term > savedTerm && coming.server === server) coming.isSilent = false;
  }

  /** Whether this server can have voted in a term. */
  canVote(server: NodeId, term: number): boolean {
    return !this.byTerm.get(term)?.some((each) => each.server === server && each.isSilent);
  }
}

/**
 * A leader has asked, and has heard from a majority, since it raised its term (Raft §5.2; Figure 2, Candidates). How it
 * asked, and how it was answered, is its own affair: by replies, by calls of their own, through others. A term that a
 * server shows again after a crash is the one in which it stood before.
 *
 * A server comes to a term because it hears of it, or because it asks for votes. Where a majority does neither, say because
 * the clock tells the term, nobody was elected. But a correct server may raise its term now and then without a campaign, and
 * then vote in it. So this counts only if it is the rule in a run, and only at the end of a run in which nothing else is wrong.
 */
export const electedByAMajority: Law = {
  name: "elected-by-a-majority",
  title: "A leader is elected by a majority",
  source: "Raft §5.2",
  kinds: ["boot", "send", "state", "crash", "end"],
  fold: ({ servers }, before, majority) => {
    const standings = new Map<NodeId, Standing>();
    /** Epochs of turns that a crash cut short: the term that they ended in was never shown. */
    const cut = new Map<NodeId, number>();
    const comings = new Comings(before);
    /** The terms that had a leader, by whether a majority had heard of the term or campaigned in it. */
    const elected = new Set<number>();
    const unelected = new Map<number, Finding>();
    return (event) => {
      if (event.kind === "send") return void comings.ask(event.server);
      if (event.kind === "end") return isTheRule(unelected.size, elected.size) ? [...unelected.values()][0] : undefined;
      if (event.kind === "boot" && event.incarnation > 1) comings.restart(event.server);
      if (event.kind === "crash" && event.cut > 0) {
        cut.set(event.server, before.epochOf(event.server));
        comings.crash(event.server, before.epochOf(event.server));
      }
      if (event.kind !== "state") return undefined;
      const { server, term, isLeader } = event;
      const epoch = cut.get(server) ?? before.epochOf(server);
      cut.delete(server);
      if (standings.get(server)?.term !== term) standings.set(server, { term, epoch });
      comings.see(server, standings.get(server)!);
      if (!isLeader) return undefined;
      const voters = before.reached(server, server, standings.get(server)!.epoch).filter((id) => id !== server);
      if (!majority.isMadeBy([server, ...voters])) return lonely(event, voters, majority, servers);
      const free = voters.filter((id) => comings.canVote(id, term));
      if (majority.isMadeBy([server, ...free])) elected.add(term);
      else unelected.set(term, clockwork(event, majority, servers));
      return undefined;
    };
  },
};

function isTheRule(times: number, exceptions: number): boolean {
  return times > 1 && times > exceptions;
}

function clockwork({ server, term }: EventOf<"state">, majority: Majority, servers: number): Finding {
  const name = nameOf(server, servers);
  return {
    servers: [server],
    what: `${name} led term ${term}, but the others had come to that term by themselves, and asked nobody for votes.`,
    expected: `at least ${majority.size - 1} of the ${counted(servers - 1, "other server")} that learned of term ${term}, or stood for election in it${majority.weightsNote}`,
    got: "fewer",
  };
}

function lonely(
  { server, term }: EventOf<"state">,
  voters: readonly NodeId[],
  majority: Majority,
  servers: number,
): Finding {
  const name = nameOf(server, servers);
  const others = voters.length === 0 ? "none" : voters.map((id) => nameOf(id, servers)).join(", ");
  return {
    servers: [server],
    what: `${name} leads term ${term}, but nobody has elected it.`,
    expected: `answers from at least ${majority.size - 1} of the ${counted(servers - 1, "other server")} since ${name} entered term ${term}${majority.weightsNote}`,
    got: `answers from ${others}`,
  };
}
