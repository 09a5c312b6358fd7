/**
 * The laws of the state machine layer. They read only the provided counter's replies, never the layer's log entries.
 */
import type { LawFinding } from "raftlab/kit";
import { fieldsOf, lawOnHistory, show, type Answer, type Call, type History, type Line } from "../versioned/history";
import { isCount } from "../versioned/laws";
import { lawForFailedCheck } from "../versioned/progress";

export const SUBMIT = "CounterServer.submit";
const LOOK = "CounterServer.look";

export const ownResults = lawOnHistory(
  "A submit returns the result of its own request",
  ({ run }) => ({
    answered({ method, args }, { server, reply }) {
      if (method !== SUBMIT || reply.status === "ErrWrongLeader") return undefined;
      const submit = `${run.nameOf(server)}'s submit of ${show(args.id)}`;
      const { id, count } = fieldsOf(reply.result);
      if (reply.status !== "OK" || id === undefined || !isCount(count))
        return {
          what: `${submit} returned neither a result nor ErrWrongLeader.`,
          expected: '{ status: "OK", result } with the return value of execute, or { status: "ErrWrongLeader" }',
          got: show({ ...reply, countHere: undefined }, 120),
        };
      if (id !== args.id)
        return {
          what: `${submit} returned the result of ${show(id)}.`,
          expected: "its own result, or ErrWrongLeader",
          got: show(reply.result, 120),
        };
      if ((reply.countHere as number) >= (count as number)) return undefined;
      return {
        what: `${submit} returned count ${show(count)}, but that server's own count is only ${show(reply.countHere)}.`,
      };
    },
  }),
  { kind: "wrong result" },
);

/** A request's position in the execution order, and the reply that revealed it. */
interface Place {
  id: unknown;
  count: number;
  line: Line;
}

/** The global order of all requests, as far as replies have revealed it. */
class Order {
  readonly submitted = new Set<unknown>();
  private readonly byCount = new Map<number, Place>();
  private readonly byId = new Map<unknown, Place>();

  constructor(private readonly history: History) {}

  note(id: unknown, count: number, answer: Answer): LawFinding | undefined {
    const there = this.byCount.get(count);
    const elsewhere = this.byId.get(id);
    if (there !== undefined && there === elsewhere) return undefined;
    const says = `${this.history.run.nameOf(answer.server)} executed ${show(id)} as request ${count}`;
    const place = { id, count, line: { ...answer, text: says } };
    if (!this.submitted.has(id))
      return {
        what: `${says}, but no client submitted it.`,
      };
    const other = there ?? elsewhere;
    if (other === undefined) {
      this.byCount.set(count, place);
      this.byId.set(id, place);
      return;
    }
    return {
      what: `${says}, but ${show(other.id)} was request ${other.count}.`,
      expected: "each request at most once, and in the same position on every server",
      ...this.history.evidence([other.line, place.line]),
    };
  }
}

function shownBy({ method }: Call, { reply }: Answer): [id: unknown, count: number][] {
  if (method === LOOK && Array.isArray(reply.ids)) return reply.ids.map((id, i) => [id, i + 1]);
  const { id, count } = fieldsOf(reply.result);
  return method === SUBMIT && reply.status === "OK" && id !== undefined && isCount(count)
    ? [[id, count as number]]
    : [];
}

export const oneOrder = lawOnHistory(
  "All servers execute the same requests in the same order",
  (history) => {
    const order = new Order(history);
    return {
      sent: ({ method, args }) => {
        if (method === SUBMIT) order.submitted.add(args.id);
      },
      answered(call, answer) {
        for (const [id, count] of shownBy(call, answer)) {
          const finding = order.note(id, count, answer);
          if (finding !== undefined) return finding;
        }
        return undefined;
      },
    };
  },
  { id: "all-servers-carry-out-the-same-requests-in-the-same-order", kind: "wrong result" },
);

export const allGetResults = lawForFailedCheck({
  id: "a-leader-gives-each-submit-its-result",
  title: "A leader gives each submit its result",
  what: "A healthy leader rejected submits with ErrWrongLeader.",
});

export const allReturn = lawForFailedCheck({
  id: "a-deposed-leader-ends-its-submits",
  title: "Submits return when their leader is deposed",
  what: "Submits are still waiting at a deposed leader, although a new leader has replaced its entries.",
});
