/**
 * The laws of the state machine layer. They read only the provided counter's replies, never the layer's log entries.
 *
 * The counter remembers the ids of its requests, so the laws don't depend on how a layer uses its entries. Each attempt
 * has a new id. A retry after `ErrWrongLeader` may therefore count twice, but a layer that submits one attempt twice
 * still shows.
 */
import type { LawFinding } from "raftlab/kit";
import { lawForFailedCheck } from "../failed-check";
import { fieldsOf, lawOnHistory, show, type Answer, type Call, type History, type Line } from "../versioned/history";
import { isCount } from "../versioned/laws";
import { leadersDontRefuse } from "../versioned/refusals";
import { Restores } from "../versioned/restores";

export const SUBMIT = "CounterServer.submit";
const LOOK = "CounterServer.look";

function contradictionToResult({ args }: Call, { server, reply }: Answer, { run }: History): LawFinding | undefined {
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
}

export const ownResults = lawOnHistory(
  "A submit returns the result of its own request",
  (history) => {
    /** The reply that first had each result. */
    const results = new Map<string, Line>();
    return {
      answered(call, answer) {
        if (call.method !== SUBMIT || answer.reply.status === "ErrWrongLeader") return undefined;
        const contradiction = contradictionToResult(call, answer, history);
        if (contradiction !== undefined) return contradiction;
        const { id, count } = fieldsOf(answer.reply.result);
        const sentence = `${history.run.nameOf(answer.server)}'s submit of ${show(id)} returned count ${show(count)}`;
        const key = JSON.stringify([id, count]);
        const earlier = results.get(key);
        const line = { ...answer, text: sentence };
        if (earlier === undefined) return void results.set(key, line);
        return {
          what: `${sentence}, but so did another submit of an identical request.`,
          expected: "each submit is executed separately, and has its own count",
          ...history.evidence([], [earlier, { ...line, text: `${sentence} again, for another submit` }]),
        };
      },
    };
  },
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
  /** How often each request was submitted. */
  private readonly submits = new Map<unknown, number>();
  private readonly byCount = new Map<number, Place>();
  private readonly byId = new Map<unknown, Place[]>();

  constructor(
    private readonly history: History,
    private readonly restores: Restores,
  ) {}

  submit(id: unknown): void {
    this.submits.set(id, (this.submits.get(id) ?? 0) + 1);
  }

  note(id: unknown, count: number, answer: Answer): LawFinding | undefined {
    const there = this.byCount.get(count);
    if (there !== undefined && there.id === id) return undefined;
    const sentence = `${this.history.run.nameOf(answer.server)} executed ${show(id)} as request ${count}`;
    const place = { id, count, line: { ...answer, text: sentence } };
    const submits = this.submits.get(id);
    if (submits === undefined) return { what: `${sentence}, but no client submitted it.` };
    const places = this.byId.get(id) ?? [];
    const other = there ?? (places.length < submits ? undefined : places.at(-1));
    if (other === undefined) {
      this.byCount.set(count, place);
      this.byId.set(id, [...places, place]);
      return;
    }
    const restore = this.restores.since(0, answer.server);
    return {
      what: `${sentence}, but ${show(other.id)} was request ${other.count}.`,
      expected: "each request at most once, and in the same position on every server",
      ...this.history.evidence([other.line, place.line], restore && [restore]),
    };
  }
}

function positionsIn({ method }: Call, { reply }: Answer): [id: unknown, count: number][] {
  if (method === LOOK && Array.isArray(reply.ids)) return reply.ids.map((id, i) => [id, i + 1]);
  const { id, count } = fieldsOf(reply.result);
  return method === SUBMIT && reply.status === "OK" && id !== undefined && isCount(count)
    ? [[id, count as number]]
    : [];
}

export const oneOrder = lawOnHistory(
  "All servers execute the same requests in the same order",
  (history) => {
    const restores = new Restores(history.run);
    const order = new Order(history, restores);
    return {
      ...restores.watcher,
      sent: ({ method, args }) => {
        if (method === SUBMIT) order.submit(args.id);
      },
      answered(call, answer) {
        for (const [id, count] of positionsIn(call, answer)) {
          const finding = order.note(id, count, answer);
          if (finding !== undefined) return finding;
        }
        return undefined;
      },
    };
  },
  { id: "all-servers-carry-out-the-same-requests-in-the-same-order", kind: "wrong result" },
);

export const noSubmitIsRefused = leadersDontRefuse(SUBMIT, {
  id: "a-leader-gives-each-submit-its-result",
  title: "A healthy leader doesn't refuse a submit",
  mustAnswer: true,
});

export const allReturn = lawForFailedCheck({
  id: "a-deposed-leader-ends-its-submits",
  title: "Submits return when their leader is deposed",
  what: "Submits are still waiting at a deposed leader, although a new leader has replaced its entries.",
});
