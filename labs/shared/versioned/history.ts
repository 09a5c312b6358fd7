/** What the clients of a run did: their operations, and the calls that these made. The laws of a run share one history. */
import { argumentsOf, law, resultOf } from "raftlab/kit";
import type { EventOf, Json, LawContext, LawData, LawFinding, LawHandlers, NodeId, TraceEvent } from "raftlab/kit";

/** The fields of a message. A wrong program may have put anything there. */
export type Fields = Readonly<Record<string, Json | undefined>>;

/** An event's number and its instant. */
type Moment = Pick<TraceEvent, "n" | "atUs">;

/** One line of what a failure shows. */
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

/** A client's call to a server. */
export interface Call {
  sent: Moment;
  client: NodeId;
  to: NodeId;
  method: string;
  args: Fields;
  /** The operation that was open when it was sent. */
  operation: Operation | undefined;
  /** When it reached a server without having been answered since. A copy of it may come long after the first. */
  delivered: (Moment & { isCopy: boolean })[];
  answers: Answer[];
  /** A reply has reached the client. */
  isReturned: boolean;
  /** What the network last did to a reply that hasn't arrived. */
  replyFate?: "lost" | "held";
}

export interface Answer extends Moment {
  server: NodeId;
  reply: Fields;
  /** The request was delivered at this moment, or later. */
  delivered: Moment;
  /** It surely answers a copy that the network has made, and not the request that the client sent. */
  isToCopy: boolean;
}

/** What a law may look at. The history already has the event. */
export interface Watcher extends Pick<LawHandlers, "unmet" | "apply" | "applySnapshot" | "boot" | "crash" | "save"> {
  began?(operation: Operation): LawFinding | undefined;
  ended?(operation: Operation): LawFinding | undefined;
  sent?(call: Call): LawFinding | undefined;
  answered?(call: Call, answer: Answer): LawFinding | undefined;
}

/** A failure must fit on one screen, so it shows no more lines than this. */
const LINES_MAX = 7;
const TEXT_MAX = 24;

export function fieldsOf(value: unknown): Fields {
  return typeof value === "object" && value !== null ? (value as Fields) : {};
}

/** Returns a value as JSON, cut to fit into a line. Ids often differ only at one end, so it cuts the middle. */
export function show(value: unknown, max = TEXT_MAX): string {
  // A text that holds JSON is easier to read without its escapes.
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

/** `put("x", "a", 1)`, or only the name of a method that takes no key. */
function showRequest({ method, args: { key, value, version } }: Call): string {
  const name = method.slice(method.indexOf(".") + 1);
  const args = [key, value, version].filter((each) => each !== undefined);
  return key === undefined ? name : `${name}(${args.map((each) => show(each, 18)).join(", ")})`;
}

/** Says how a call ended, as far as its server is concerned. */
function showOutcome({ answers, delivered }: Call): string {
  if (answers.length > 0) return showResult(answers.at(-1)!.reply);
  return delivered.length > 0 ? "no answer" : "never arrived";
}

/** Returns lists of the items that have the same key, in the order of their last items. */
function grouped<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[][] {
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

function repeated(line: Line, times: number): Line {
  return times === 1 ? line : { ...line, text: `${line.text} (${times} times)` };
}

export class History {
  readonly operations: Operation[] = [];
  /** All calls of clients, in the order in which they were sent. */
  readonly sent: Call[] = [];
  /** Each client's operation that hasn't returned. */
  readonly open = new Map<NodeId, Operation>();
  private readonly numbered = new Map<number, Operation>();
  private readonly calls = new Map<number, Call>();

  constructor(readonly run: LawContext) {}

  /** `C0's put("x", "a", 1)` */
  tell({ client, op, args }: Operation): string {
    return `${this.run.nameOf(client)}'s ${op}(${args.map((each) => show(each)).join(", ")})`;
  }

  /** Returns a line for an operation: when it ended, or else when it began. */
  lineOf(operation: Operation): Line {
    const { began, ended, result } = operation;
    const returns = (result ?? null) === null ? "returns" : `→ ${showResult(result)}`;
    const end = ended === undefined ? "begins" : returns;
    return { ...(ended ?? began), text: `${this.tell(operation)} ${end}` };
  }

  /** Returns a line for a call, with its last answer. */
  lineOfCall(call: Call, servers: readonly NodeId[] = [call.to]): Line {
    const { nameOf } = this.run;
    const { sent, client, method, operation, answers, isReturned, replyFate } = call;
    const [answer, request, outcome] = [answers.at(-1), showRequest(call), showOutcome(call)];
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

  /** Returns one line for all calls that have the same client, request and outcome. */
  linesOfCalls(calls: readonly Call[]): Line[] {
    const keyOf = (call: Call): string =>
      JSON.stringify([call.client, showRequest(call), call.args.value, showOutcome(call)]);
    return grouped(calls, keyOf).map((same) => {
      const servers = [...new Set(same.map(({ to }) => to))].sort((a, b) => a - b);
      const last = same.filter(({ isReturned }) => isReturned).at(-1) ?? same.at(-1)!;
      return repeated(this.lineOfCall(last, servers), same.length);
    });
  }

  /** Returns a finding's evidence: the lines of `kept`, and as many of the last other lines as fit. Equal lines are folded. */
  evidence(lines: readonly Line[], kept: readonly Line[] = []): Pick<LawFinding, "evidence" | "evidenceAt"> {
    const inOrder = (some: readonly Line[]): Line[] =>
      [...new Map(some.map((line) => [line.n, line])).values()].sort((a, b) => a.n - b.n);
    const sure = inOrder(kept).slice(-LINES_MAX);
    const others = inOrder(lines.filter(({ n }) => !sure.some((each) => each.n === n)));
    // The same line before and after a kept one tells two different things.
    const groups = grouped(others, ({ n, text }) => `${sure.findIndex((each) => each.n > n)} ${text}`);
    const folded = groups.map((same) => repeated(same.at(-1)!, same.length));
    const shown = inOrder([...sure, ...folded.slice(Math.max(0, folded.length + sure.length - LINES_MAX))]);
    const evidence = shown.map(({ atUs, text }) => `${(atUs / 1e6).toFixed(3)} s  ${text}`);
    return { evidence, evidenceAt: shown.map(({ n }) => n) };
  }

  // Several laws hand in the same event. Each method takes note of it once, and returns what it is about.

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
    // Copies may be answered in any order, so the earliest delivery stays until all are answered.
    const isToCopy = call.delivered.every(({ isCopy }) => isCopy);
    call.answers.push({ n, atUs, server, reply: fieldsOf(JSON.parse(reply)), delivered: call.delivered[0], isToCopy });
    call.delivered.pop();
    return call;
  }

  delay({ kind, call: number, part }: EventOf<"lose" | "held">): undefined {
    const call = part === "reply" ? this.calls.get(number) : undefined;
    if (call !== undefined) call.replyFate = kind === "lose" ? "lost" : "held";
  }

  return({ call: number }: EventOf<"return">): undefined {
    const call = this.calls.get(number);
    if (call !== undefined) call.isReturned = true;
  }
}

const histories = new WeakMap<LawContext, History>();

/**
 * Defines a law that relies on the messages of our handout. A program with messages of its own gets `otherwise`, or no law.
 */
export function lawOnMessages(
  title: string,
  watch: (history: History) => Watcher,
  otherwise: (history: History) => Watcher = () => ({}),
): ReturnType<typeof law> {
  return lawOnHistory(title, (history) => (history.run.hasOwnMessages ? otherwise : watch)(history));
}

/** Defines a law about the history. */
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
