/**
 * Finds the terms that a server has revealed to other servers. It reads the replies that arrived, regardless of their
 * format.
 */
import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";

/** A field must match this many different terms to count as the term field. A constant could match a single term. */
const TERMS_MIN = 2;

interface RevealingReply {
  server: NodeId;
  call: number;
  atUs: number;
  reply: string;
  /** The term that the server reported after it handled the request, or NaN if that is unknown. */
  reportedTerm: number;
}

/**
 * Infers which numeric field of a reply is the term. That field must equal the sender's term in every reply of the same
 * RPC method, and must take more than one value. Replies are parsed only on demand.
 */
export class RevealedTerms {
  private readonly methods: string[] = [];
  private readonly answers: RevealingReply[] = [];
  private readonly arrived = new Set<number>();
  private readonly reportedTerms = new Map<NodeId, number>();

  constructor(private readonly servers: number) {}

  see(event: TraceEvent): void {
    const { kind } = event;
    if (kind === "send") this.methods[event.call] = event.method;
    if (kind === "answer") this.answer(event);
    if (kind === "return") this.arrived.add(event.call);
    if (kind === "state") {
      this.reportedTerms.set(event.server, event.term);
      for (const answer of this.repliesInTurn(event)) answer.reportedTerm = event.term;
    }
    // The server crashed partway through an event, before it could report its term. So use NaN, which matches no number
    // in a reply.
    if (kind === "crash" && event.cut > 0) for (const answer of this.repliesInTurn(event)) answer.reportedTerm = NaN;
  }

  /** Returns the highest term that a server has sent in a reply that arrived, or 0. */
  highest(server: NodeId): number {
    const parsed = this.answers.map((answer) => ({ answer, numbers: this.numbersOf(answer) }));
    const matchedTermsByField = new Map<string, Set<number>>();
    const nonTermFields = new Set<string>();
    for (const { answer, numbers } of parsed) {
      for (const [field, number] of numbers) {
        if (number !== answer.reportedTerm) nonTermFields.add(field);
        else matchedTermsByField.set(field, (matchedTermsByField.get(field) ?? new Set()).add(number));
      }
    }
    const isTerm = (field: string): boolean =>
      !nonTermFields.has(field) && (matchedTermsByField.get(field)?.size ?? 0) >= TERMS_MIN;
    return parsed
      .filter(({ answer }) => answer.server === server && this.arrived.has(answer.call))
      .flatMap(({ numbers }) => numbers)
      .reduce((highest, [field, number]) => (isTerm(field) ? Math.max(highest, number) : highest), 0);
  }

  private answer({ server, to, call, atUs, reply }: EventOf<"answer">): void {
    if (to === server || to >= this.servers) return;
    this.answers.push({ server, call, atUs, reply, reportedTerm: this.reportedTerms.get(server) ?? NaN });
  }

  /** Returns the replies that the server sent at `atUs`. They include all the replies of its current turn. */
  private repliesInTurn({ server, atUs }: { server: NodeId; atUs: number }): RevealingReply[] {
    let begin = this.answers.length;
    while (begin > 0 && this.answers[begin - 1].atUs === atUs) begin--;
    return this.answers.slice(begin).filter((answer) => answer.server === server);
  }

  /** Returns each number in a reply, with its path under the RPC's method, such as `["Raft.requestVote.term", 3]`. */
  private numbersOf({ call, reply }: RevealingReply): [field: string, number: number][] {
    return collectNumbers(JSON.parse(reply), this.methods[call]!);
  }
}

function collectNumbers(value: unknown, path: string): [string, number][] {
  if (typeof value === "number") return [[path, value]];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([name, member]) => collectNumbers(member, `${path}.${name}`));
}
