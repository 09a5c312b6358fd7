/** Which terms a server has told other servers: read from answers that arrived, whatever these look like. */
import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";

/** The terms that a field must have named before it counts as one: a constant is equal to the first term, too. */
const TERMS_MIN = 2;

interface Answer {
  server: NodeId;
  call: number;
  atUs: number;
  reply: string;
  /** The term that its server showed after the turn in which it answered. */
  shown: number;
}

/**
 * Of the numbers in answers, a field tells a term if it has always been the one that its server showed, in every answer
 * to that method by anybody, and in more than one term. Nothing is parsed before somebody asks.
 */
export class ToldTerms {
  private readonly methods: string[] = [];
  private readonly answers: Answer[] = [];
  private readonly arrived = new Set<number>();
  private readonly shown = new Map<NodeId, number>();

  constructor(private readonly servers: number) {}

  see(event: TraceEvent): void {
    if (event.kind === "send") this.methods[event.call] = event.method;
    if (event.kind === "answer") this.answer(event);
    if (event.kind === "return") this.arrived.add(event.call);
    if (event.kind === "state") {
      this.shown.set(event.server, event.term);
      for (const answer of this.ofTurn(event)) answer.shown = event.term;
    }
    // What the rest of the turn would have shown is unknown: NaN is no number that an answer can have.
    if (event.kind === "crash" && event.cut > 0) for (const answer of this.ofTurn(event)) answer.shown = NaN;
  }

  /** The highest term that a server has told another one in an answer that arrived; 0 for none. */
  highest(server: NodeId): number {
    const told = this.answers.map((answer) => ({ answer, numbers: this.numbersOf(answer) }));
    const terms = new Map<string, Set<number>>();
    const others = new Set<string>();
    for (const { answer, numbers } of told) {
      for (const [field, number] of numbers) {
        if (number !== answer.shown) others.add(field);
        else terms.set(field, (terms.get(field) ?? new Set()).add(number));
      }
    }
    const isTerm = (field: string): boolean => !others.has(field) && (terms.get(field)?.size ?? 0) >= TERMS_MIN;
    return told
      .filter(({ answer }) => answer.server === server && this.arrived.has(answer.call))
      .flatMap(({ numbers }) => numbers)
      .reduce((highest, [field, number]) => (isTerm(field) ? Math.max(highest, number) : highest), 0);
  }

  private answer({ server, to, call, atUs, reply }: EventOf<"answer">): void {
    if (to === server || to >= this.servers) return;
    this.answers.push({ server, call, atUs, reply, shown: this.shown.get(server) ?? NaN });
  }

  /** What a server has answered in its present turn, or at least at this very instant. */
  private ofTurn({ server, atUs }: { server: NodeId; atUs: number }): Answer[] {
    let begin = this.answers.length;
    while (begin > 0 && this.answers[begin - 1].atUs === atUs) begin--;
    return this.answers.slice(begin).filter((answer) => answer.server === server);
  }

  private numbersOf({ call, reply }: Answer): [field: string, number: number][] {
    return numbersIn(JSON.parse(reply), this.methods[call]!);
  }
}

/** The numbers of a JSON value, each with its way from the root. */
function numbersIn(value: unknown, way: string): [string, number][] {
  if (typeof value === "number") return [[way, value]];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([name, member]) => numbersIn(member, `${way}.${name}`));
}
