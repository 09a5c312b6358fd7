/**
 * The history of a run: the clients' operations, and the requests that they sent. All laws of a run share one history.
 */
import { argumentsOf, law, resultOf } from "raftlab/kit";
import type { EventOf, Json, LawContext, LawData, LawFinding, LawHandlers, NodeId, TraceEvent } from "raftlab/kit";

/** The fields of a message. A buggy program may have put anything in them. */
export type Fields = Readonly<Record<string, Json | undefined>>;

/** An event's number and time. */
type Moment = Pick<TraceEvent, "n" | "atUs">;

/** One line of evidence in a failure report. */
export interface Line extends Moment {
  text: string;
}

export interface Operation {
  began: Moment;
  client: NodeId;
  op: string;
  args: readonly Json[];
  calls: Call[];
  ended?: Moment;
  result?: Json;
}

/** A client's request to a server. */
export interface Call {
  sent: Moment;
  client: NodeId;
  to: NodeId;
  method: string;
  args: Fields;
  /** The operation that the client was running when it sent the request. */
  operation: Operation | undefined;
  /** The deliveries that the server hasn't replied to yet. A duplicate may arrive long after the original. */
  delivered: (Moment & { isCopy: boolean })[];
  answers: Answer[];
  /** Whether a reply has reached the client. */
  isReturned: boolean;
  /** When that reply arrived. */
  returnedUs?: number;
  /** The latest reason why a reply hasn't reached the client. */
  replyFate?: "lost" | "held";
}

export interface Answer extends Moment {
  server: NodeId;
  reply: Fields;
  /** The earliest delivery of the request that this reply could be answering. */
  delivered: Moment;
  /** Whether this reply is known to answer a network duplicate rather than the client's original request. */
  isToCopy: boolean;
}

/** The events that a law on the history may also watch directly. */
type PassedOn = "unmet" | "apply" | "applySnapshot" | "boot" | "crash" | "save" | "fault" | "pause";

/** A law's callbacks. The history already includes the event when a callback runs. */
export interface Watcher extends Pick<LawHandlers, PassedOn> {
  began?(operation: Operation): LawFinding | undefined;
  ended?(operation: Operation): LawFinding | undefined;
  sent?(call: Call): LawFinding | undefined;
  answered?(call: Call, answer: Answer): LawFinding | undefined;
}

/** The maximum number of evidence lines, so that a failure fits on one screen. */
const LINES_MAX = 7;
const TEXT_MAX = 24;

export function fieldsOf(value: unknown): Fields {
  return typeof value === "object" && value !== null ? (value as Fields) : {};
}

/**
 * Returns a value as JSON, shortened to `max` characters. It cuts from the middle, because IDs often differ only at one
 * end.
 */
export function show(value: unknown, max = TEXT_MAX): string {
  // A string that contains JSON is easier to read without its escapes.
  const text = typeof value === "string" && /^\{"[ -~]*\}$/.test(value) ? value : (JSON.stringify(value) ?? "nothing");
  const half = Math.floor((max - 1) / 2);
  return text.length <= max ? text : `${text.slice(0, half)}…${text.slice(-half)}`;
}

/** Describes a result or a reply: `OK`, or `"a" at version 2`. */
export function showResult(result: unknown): string {
  const { status = result, value, version } = fieldsOf(result);
  if (status === "OK" && version !== undefined) return `${show(value)} at version ${show(version)}`;
  return typeof status === "string" && /^\w{1,20}$/.test(status) ? status : show(result, 60);
}

/** Describes a request as `put("x", "a", 1)`, or by its method name alone if it has no key. */
function showRequest({ method, args: { key, value, version } }: Call): string {
  const name = method.slice(method.indexOf(".") + 1);
  const args = [key, value, version].filter((each) => each !== undefined);
  return key === undefined ? name : `${name}(${args.map((each) => show(each, 18)).join(", ")})`;
}

/** Describes the outcome of a request, as the server saw it. */
function showOutcome({ answers, delivered }: Call): string {
  if (answers.length > 0) return showResult(answers.at(-1)!.reply);
  return delivered.length > 0 ? "no reply" : "never arrived";
}

/** Groups items by key. The groups are ordered by the position of their last item. */
function groupItems<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[][] {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key) ?? [];
    group.push(item);
    groups.delete(key);
    groups.set(key, group);
  }
  return [...groups.values()];
}

function addRepeatCount(line: Line, times: number): Line {
  return times === 1 ? line : { ...line, text: `${line.text} (${times} times)` };
}

export class History {
  readonly operations: Operation[] = [];
  /** All client requests, in the order in which they were sent. */
  readonly sent: Call[] = [];
  /** Each client's pending operation. */
  readonly open = new Map<NodeId, Operation>();
  private readonly numbered = new Map<number, Operation>();
  private readonly calls = new Map<number, Call>();

  constructor(readonly run: LawContext) {}

  /** Describes an operation, for example `C0's put("x", "a", 1)`. */
  tell({ client, op, args }: Operation): string {
    return `${this.run.nameOf(client)}'s ${op}(${args.map((each) => show(each)).join(", ")})`;
  }

  /** Returns the evidence line for an operation's return, or for its start if it is still pending. */
  lineOf(operation: Operation): Line {
    const { began, ended, result } = operation;
    const returns = (result ?? null) === null ? "returns" : `→ ${showResult(result)}`;
    const end = ended === undefined ? "starts" : returns;
    return { ...(ended ?? began), text: `${this.tell(operation)} ${end}` };
  }

  /** Returns the evidence line for a request and its last reply. */
  lineOfCall(call: Call, servers: readonly NodeId[] = [call.to]): Line {
    const { nameOf } = this.run;
    const { sent, client, method, operation, answers, isReturned, replyFate } = call;
    const answer = answers.at(-1);
    const request = showRequest(call);
    const outcome = showOutcome(call);
    if (answer?.isToCopy) {
      const copy = `a copy of ${nameOf(client)}'s ${request} reaches ${nameOf(answer.server)}`;
      return { ...answer, text: `net: ${copy}: ${outcome}` };
    }
    const purpose =
      method.endsWith(".put") && operation !== undefined && operation.op !== "put" ? ` in ${operation.op}` : "";
    const place = method.startsWith("Store.") ? "" : ` at ${servers.map(nameOf).join(", ")}`;
    const lost = replyFate === undefined || isReturned ? "" : `, reply ${replyFate}`;
    const text = `${nameOf(client)}${purpose}: ${request}${place} → ${outcome}${lost}`;
    return { ...(answer ?? sent), text };
  }

  /** Returns evidence lines for requests. Those with the same client, arguments and outcome share a line. */
  linesOfCalls(calls: readonly Call[]): Line[] {
    const keyOf = (call: Call): string =>
      JSON.stringify([call.client, showRequest(call), call.args.value, showOutcome(call)]);
    return groupItems(calls, keyOf).map((same) => {
      const servers = [...new Set(same.map(({ to }) => to))].sort((a, b) => a - b);
      const last = same.filter(({ isReturned }) => isReturned).at(-1) ?? same.at(-1)!;
      return addRepeatCount(this.lineOfCall(last, servers), same.length);
    });
  }

  /**
   * Returns a finding's evidence: all of `requiredLines`, and as many of the latest other lines as fit. Identical lines
   * are merged.
   */
  evidence(lines: readonly Line[], requiredLines: readonly Line[] = []): Pick<LawFinding, "evidence" | "evidenceAt"> {
    const inOrder = (some: readonly Line[]): Line[] =>
      [...new Map(some.map((line) => [line.n, line])).values()].sort((a, b) => a.n - b.n);
    const sure = inOrder(requiredLines).slice(-LINES_MAX);
    const others = inOrder(lines.filter(({ n }) => !sure.some((each) => each.n === n)));
    // Don't merge identical lines from before and after a required line, because they mean different things on either
    // side of it.
    const groups = groupItems(others, ({ n, text }) => `${sure.findIndex((each) => each.n > n)} ${text}`);
    const folded = groups.map((same) => addRepeatCount(same.at(-1)!, same.length));
    const evidenceLines = inOrder([...sure, ...folded.slice(Math.max(0, folded.length + sure.length - LINES_MAX))]);
    const evidence = evidenceLines.map(({ atUs, text }) => `${(atUs / 1e6).toFixed(3)} s  ${text}`);
    return { evidence, evidenceAt: evidenceLines.map(({ n }) => n) };
  }

  // Several laws call the methods below with the same event. Each method records an event only once, and returns the
  // operation or request that the event belongs to.

  invoke(event: EventOf<"invoke">): Operation {
    const { n, atUs, server: client, operation: number, op } = event;
    if (this.numbered.has(number)) return this.numbered.get(number)!;
    const operation = { began: { n, atUs }, client, op, args: argumentsOf(event), calls: [] };
    this.numbered.set(number, operation);
    this.operations.push(operation);
    this.open.set(client, operation);
    return operation;
  }

  ok(event: EventOf<"ok">): Operation {
    const operation = this.numbered.get(event.operation)!;
    operation.ended ??= { n: event.n, atUs: event.atUs };
    operation.result ??= resultOf(event);
    this.open.delete(event.server);
    return operation;
  }

  send({ n, atUs, server: client, to, call: number, method, args }: EventOf<"send">): Call | undefined {
    if (client < this.run.servers) return undefined;
    if (this.calls.has(number)) return this.calls.get(number);
    const operation = this.open.get(client);
    const call: Call = {
      sent: { n, atUs },
      client,
      to,
      method,
      args: fieldsOf(JSON.parse(args)),
      operation,
      delivered: [],
      answers: [],
      isReturned: false,
    };
    this.calls.set(number, call);
    this.sent.push(call);
    operation?.calls.push(call);
    return call;
  }

  deliver({ n, atUs, call, copy }: EventOf<"deliver">): undefined {
    const delivered = this.calls.get(call)?.delivered;
    if (delivered !== undefined && delivered.at(-1)?.n !== n) delivered.push({ n, atUs, isCopy: copy > 0 });
  }

  answer({ n, atUs, server, call: number, reply }: EventOf<"answer">): Call | undefined {
    const call = this.calls.get(number);
    if (call === undefined || call.answers.at(-1)?.n === n) return call;
    // A reply may answer any of the copies. So assume the earliest delivery, and keep it in the list until all copies
    // have a reply.
    const isToCopy = call.delivered.every(({ isCopy }) => isCopy);
    call.answers.push({ n, atUs, server, reply: fieldsOf(JSON.parse(reply)), delivered: call.delivered[0], isToCopy });
    call.delivered.pop();
    return call;
  }

  delay({ kind, call: number, part }: EventOf<"lose" | "held">): undefined {
    const call = part === "reply" ? this.calls.get(number) : undefined;
    if (call !== undefined) call.replyFate = kind === "lose" ? "lost" : "held";
  }

  return({ call: number, atUs }: EventOf<"return">): undefined {
    const call = this.calls.get(number);
    if (call === undefined) return;
    call.isReturned = true;
    call.returnedUs = atUs;
  }
}

const histories = new WeakMap<LawContext, History>();

/**
 * Defines a law that relies on the README's message formats. A program with its own formats is checked by `otherwise`,
 * if given.
 */
export function lawOnMessages(
  title: string,
  watch: (history: History) => Watcher,
  { otherwise = () => ({}), ...data }: LawData & { otherwise?: (history: History) => Watcher } = {},
): ReturnType<typeof law> {
  return lawOnHistory(title, (history) => (history.run.hasOwnMessages ? otherwise : watch)(history), data);
}

/** Defines a law that checks the history. */
export function lawOnHistory(
  title: string,
  watch: (history: History) => Watcher,
  data: LawData = {},
): ReturnType<typeof law> {
  return law(title, data, (run) => {
    const history = histories.get(run) ?? new History(run);
    histories.set(run, history);
    const { began, ended, sent, answered, ...others } = watch(history);
    return {
      ...others,
      invoke(event) {
        const operation = history.invoke(event);
        return began?.(operation);
      },
      ok(event) {
        const operation = history.ok(event);
        return ended?.(operation);
      },
      send(event) {
        const call = history.send(event);
        return call && sent?.(call);
      },
      answer(event) {
        const call = history.answer(event);
        return call && answered?.(call, call.answers.at(-1)!);
      },
      deliver: (event) => history.deliver(event),
      lose: (event) => history.delay(event),
      held: (event) => history.delay(event),
      return: (event) => history.return(event),
    };
  });
}
