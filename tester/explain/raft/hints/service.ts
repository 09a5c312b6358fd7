import type { Violation } from "../../../laws/violation";
import { brief } from "../../../engine/trace/brief";
import type { EventOf, NodeId } from "../../../engine/trace/event";
import { Clients, type Asked } from "./clerk-operations";
import type { Finding, Findings } from "../findings";
import { overlookedBy, type Overlooked } from "./get-against-log";
import { madeBeforeTheLog } from "./executed-early";
import type { RuleName } from "../rule";
import { appliedBefore, isByLeader, leadsAfter, misreadBy, toldDone, turnOf } from "./false-success";
import { isOfTurn, type SeenCall } from "../seen";
import type { World } from "../world";

/** `3, 5 and 8` */
const INDICES = new Intl.ListFormat("en-GB");

/** Laws of what clerks were told. */
const HISTORY: readonly string[] = ["linearizable", "no-answer-without-majority", "answered-by-the-service"];

/** A command that calls itself a get, by a value and not by the name of a field. */
const GET = /"get"(?!:)/i;

/** So many requests in vain are no accident. */
const AGAIN = 3;

/** How long after it has applied an operation a server may take to answer, at the end of a run. */
const PATIENCE_US = 1_000_000;

/** The service above Raft (Raft §8): hints from what clerks saw and what was applied. */
export function service(world: World, findings: Findings, violation: Violation): Finding[] {
  if (world.run.role !== "kv") return [];
  return new Service(world, findings, violation).look();
}

class Service {
  private readonly found: Finding[] = [];
  private readonly clients: Clients;
  /** Whether servers are to make snapshots. */
  private readonly snapshots: boolean;

  constructor(
    private readonly world: World,
    private readonly findings: Findings,
    private readonly violation: Violation,
  ) {
    this.clients = new Clients(world);
    this.snapshots = world.run.facts.maxRaftState !== undefined;
  }

  look(): Finding[] {
    const { law } = this.violation;
    if (HISTORY.includes(law)) this.madeBefore();
    if (this.found.length > 0) return this.found;
    if (law === "answered-by-the-service") this.untrueAnswer();
    else if (HISTORY.includes(law)) this.history();
    if (law === "operation" || law === "longest-wait") this.waits();
    return this.found;
  }

  private add(rule: RuleName, { n, atUs }: { n: number; atUs: number }, servers: NodeId[], what: string): void {
    this.found.push({ rule, n, atUs, servers, what, isHint: true });
  }

  private madeBefore(): void {
    const made = madeBeforeTheLog(this.world, this.clients);
    if (made === undefined) return;
    const { append, at, text } = made;
    const what = `index ${at.index} holds ${brief(JSON.stringify(text))} in place of the ${this.wordsOf(append)}: it was executed before it was in the log`;
    this.add("state-from-the-log-alone", at, [at.server], what);
  }

  /** Nothing else need be wrong with the service then. */
  private untrueAnswer(): void {
    const { n, what } = this.violation;
    const write = [...this.clients.asked.values()].find(({ ok }) => ok?.n === n);
    if (write !== undefined) this.notDone(write, what.replace(/\.$/, ""));
  }

  /** An operation returns before any server has applied it: because a server said so, or by its clerk's own mistake. */
  private notDone(write: Asked, what: string): void {
    const clerk = write.invoke.server;
    if (this.isMisread(write)) return;
    const told = this.isDone(clerk, write.ok!.n) ? toldDone(write, this.clients, this.world) : undefined;
    if (told === undefined) this.add("clerk-tries-on", write.ok!, [clerk], what);
    else this.add(told.rule, told.at, [told.at.server, clerk], told.what);
  }

  /** A clerk takes a refusal for an answer. */
  private isMisread(asked: Asked): boolean {
    const call = misreadBy(asked, this.clients, this.world);
    if (call === undefined) return false;
    const [clerk, server] = [call.send.server, call.send.to].map((node) => this.findings.name(node));
    const role = isByLeader(call, this.world) ? "" : ", which doesn't lead,";
    const what = `${clerk} stops asking when ${server}${role} tells it ${brief(call.answer!.reply)}`;
    this.add("clerk-tries-on", call.answer!, [call.send.server], what);
    return true;
  }

  private history(): void {
    const concerned = this.concerned();
    // One fault has one story: that of the write that the violation speaks of, if there is one to tell.
    const named = concerned.filter(({ invoke: { value = "" } }) => value !== "" && this.names(value));
    this.judgeWrites(named);
    if (this.found.length === 0) this.judgeWrites(concerned);
    if (this.found.length === 0)
      this.judgeReads(concerned.filter(({ invoke, ok }) => invoke.op === "get" && ok !== undefined));
    this.afterSnapshot();
    if (this.found.length === 0) this.reads();
  }

  private judgeWrites(writes: readonly Asked[]): void {
    for (const asked of writes) {
      this.twice(asked);
      this.tooEarly(asked);
      this.added(asked);
      if (this.found.length > 0) return;
    }
  }

  /** What the log says that a get should have shown. */
  private judgeReads(gets: readonly Asked[]): void {
    const [get] = this.wrongOf(gets);
    if (get === undefined || this.isMisread(get) || this.isAnotherEntry(get)) return;
    const overlooked = overlookedBy(get, this.clients);
    if (overlooked !== undefined) this.tell(get, overlooked);
  }

  /** A get that its server answers before it has executed it, in a program that puts gets into the log. */
  private isAnotherEntry(get: Asked): boolean {
    const answer = this.clients.lastCallOf(get)?.answer;
    const turn = answer && turnOf(answer, this.world);
    const gets = [...this.clients.asked.values()].filter(({ invoke, ok }) => invoke.op === "get" && ok !== undefined);
    const isUsual = gets.filter((each) => this.isAnsweredWhenApplied(each)).length * 2 > gets.length;
    if (answer === undefined || turn === undefined || !isUsual || this.isAnsweredWhenApplied(get)) return false;
    const isElse = appliedBefore(answer, turn).length > 0;
    // An answer at once may have been kept since an earlier try.
    if (!isElse && (isOfTurn(turn, answer) || leadsAfter(turn, this.world))) return false;
    const [server, clerk] = [answer.server, get.invoke.server].map((node) => this.findings.name(node));
    const when = isElse
      ? "when it applies other entries, and not the one of this get"
      : "when it doesn't lead, without executing it";
    const what = `${server} answers ${clerk}'s get of ${JSON.stringify(get.invoke.key)} ${when}`;
    this.add("answered-when-applied", answer, [answer.server], what);
    return true;
  }

  /** Whether the service answers most writes in the turn in which it gets them from Raft: then it executes all at once. */
  private isPrompt(): boolean {
    const writes = [...this.clients.asked.values()].filter(({ invoke, ok }) => invoke.op !== "get" && ok !== undefined);
    const prompt = writes.filter((write) => {
      const answer = this.clients.lastCallOf(write)?.answer;
      const turn = answer && turnOf(answer, this.world);
      return turn !== undefined && appliedBefore(answer!, turn).some(({ index }) => write.entries.has(index));
    });
    return prompt.length * 2 > writes.length;
  }

  /** Whether a get is answered in the turn in which its server applies an entry that may be this get. */
  private isAnsweredWhenApplied(get: Asked): boolean {
    const answer = this.clients.lastCallOf(get)?.answer;
    const turn = answer && turnOf(answer, this.world);
    return turn !== undefined && this.clients.isAmong(get, appliedBefore(answer!, turn));
  }

  private tell(get: Asked, { write, server, applied, again, isKnown, isSkipped }: Overlooked): void {
    const [name, text] = [this.findings.name(server), this.wordsOf(write)];
    if (again !== undefined) {
      const what = `${name} applies the ${this.wordsOf(again.put)} again at index ${again.at.index}, and that replaces ${JSON.stringify(write.invoke.value)}`;
      return this.add("operation-executed-once", again.at, [server], what);
    }
    const isRepeated = this.clients.takenOf(get).length > 1;
    const answers = `answers ${this.findings.name(get.invoke.server)}'s ${isRepeated ? "repeated " : ""}get`;
    const what =
      applied === undefined
        ? `${name} ${answers} before it has applied the ${text}, which had been answered when the get began`
        : `${name} gets the ${text} from Raft at index ${applied.index}, and then ${answers} without it`;
    const isSure = isSkipped || (applied !== undefined && this.isInLog(get)) || (isKnown && this.isPrompt());
    this.add(isSure ? this.ruleOfSkipped(get, write, server) : "reads-see-all-writes", get.ok!, [server], what);
  }

  /** `append of "x" by C1` */
  private wordsOf({ invoke }: Asked): string {
    return `${invoke.op} of ${JSON.stringify(invoke.value)} by ${this.findings.name(invoke.server)}`;
  }

  /** A server has passed over a write: others' answers say why. */
  private ruleOfSkipped(get: Asked, { invoke }: Asked, server: NodeId): RuleName {
    if (this.clients.takenOf(get).length > 1 && this.isInLog(get)) return "operation-executed-once";
    const showing = this.clients.readsOf(invoke.key).filter(({ ok }) => ok!.value!.includes(invoke.value!));
    const servers = showing.map((read) => this.clients.answererOf(read));
    if (servers.some((each) => each !== server)) return "state-from-the-log-alone";
    return this.isFirstInVain(invoke) ? "operations-mean-what-they-say" : "operation-executed-once";
  }

  /** Whether the violation speaks of a text. */
  private names(text: string): boolean {
    return this.violation.what.includes(JSON.stringify(text));
  }

  /** The operations on the keys that the violation speaks of; all where it names none. */
  private concerned(): Asked[] {
    const all = [...this.clients.asked.values()];
    const named = all.filter(({ invoke }) => this.names(invoke.key));
    return named.length > 0 ? named : all;
  }

  /** A put that stands behind what was there before: it replaces all that. */
  private added(put: Asked): void {
    const { invoke } = put;
    const { op, key, value } = invoke;
    if (op !== "put" || value === undefined || !this.clients.isDistinct(put)) return;
    const read = this.clients.readsOf(key).find(({ ok }) => ok!.value!.indexOf(value) > 0);
    if (read === undefined) return;
    const what = `a get reads ${JSON.stringify(brief(read.ok!.value!))}, in which the put of ${JSON.stringify(value)} stands behind what it replaced`;
    this.add("operations-mean-what-they-say", read.ok!, [invoke.server], what);
  }

  /** Whether it is the first write to its key, and no read has ever shown such an append. */
  private isFirstInVain({ key, n }: EventOf<"invoke">): boolean {
    const before = [...this.clients.asked.values()].filter(({ invoke }) => invoke.key === key && invoke.n < n);
    return before.every(({ invoke }) => invoke.op === "get") && !this.hasReadFirstAppend();
  }

  /**
   * Whether a majority answered the server after it had the get and before it answered, and it had applied something as
   * leader: then it knew that it led, and what was committed (Raft §8).
   */
  private isConfirmed(get: Asked): boolean {
    const last = this.clients
      .callsOf(get)
      .filter(({ answer }) => answer !== undefined)
      .at(-1);
    if (last?.delivery === undefined) return false;
    const [from, to] = [last.delivery.at.n, last.answer!.n];
    const near = [...this.world.calls.values()].flatMap(({ send, answer }) => {
      const isMeanwhile = send.server === last.send.to && send.n > from && answer !== undefined && answer.n < to;
      return isMeanwhile && send.to < this.world.servers ? [send.to] : [];
    });
    const own = this.clients.eventsOf(last.send.to, to);
    const elected = own.filter((each) => each.kind === "state" && each.isLeader).at(-1);
    const hasApplied = own.some((each) => each.kind === "apply" && each.n > (elected?.n ?? Infinity));
    return hasApplied && new Set([...near, last.send.to]).size >= this.world.majority;
  }

  /** A read shows an appended text twice, or behind a put that came between two of its entries. */
  private twice(write: Asked): void {
    const { invoke, entries: all } = write;
    if (invoke.op !== "append" || !this.clients.isDistinct(write)) return;
    // A get that began earlier may end long after the law was broken.
    const reads = this.clients.readsOf(invoke.key).sort((a, b) => a.ok!.n - b.ok!.n);
    const read = reads.find(({ ok }) => {
      return ok!.value!.split(invoke.value!).length > 2 || this.isBehindLaterPut(write, ok!.value!);
    });
    if (read?.ok === undefined) return;
    const entries = new Map([...all].filter(([, { n }]) => n < read.ok!.n));
    const stands =
      entries.size > 1
        ? `, which stands in the log at indices ${INDICES.format([...entries.keys()].map(String))},`
        : "";
    const isOwn = this.hasExecutedAll(entries, read) || !this.snapshotBetween(invoke.n, read.ok.n);
    this.add(
      isOwn ? "operation-executed-once" : "snapshot-holds-the-service",
      [...entries.values()].at(-1) ?? read.ok,
      [invoke.server],
      `the ${this.wordsOf(write)}${stands} is executed more than once`,
    );
  }

  /** Whether a value begins with a put that stands in the log behind the first entry of a write, and has the write all the same. */
  private isBehindLaterPut(write: Asked, value: string): boolean {
    if (write.entries.size < 2 || !value.includes(write.invoke.value!)) return false;
    const first = Math.min(...write.entries.keys());
    return [...this.clients.asked.values()].some((put) => {
      const { op, key } = put.invoke;
      const isBase = op === "put" && key === write.invoke.key && this.clients.isDistinct(put);
      return isBase && value.startsWith(put.invoke.value!) && Math.min(...put.entries.keys()) > first;
    });
  }

  /** Whether some key began with an append, and that was read. */
  private hasReadFirstAppend(): boolean {
    const first = new Map<string, Asked>();
    for (const each of this.clients.asked.values()) {
      if (each.invoke.op !== "get" && !first.has(each.invoke.key)) first.set(each.invoke.key, each);
    }
    return [...first].some(([key, { invoke }]) => {
      return invoke.op === "append" && this.clients.readsOf(key).some(({ ok }) => ok!.value!.includes(invoke.value!));
    });
  }

  /** Whether the server that answered a read has applied all these entries in one life, with no snapshot in between. */
  private hasExecutedAll(entries: Asked["entries"], read: Asked): boolean {
    const server = this.clients.answererOf(read);
    const own = this.clients.eventsOf(server, read.ok!.n);
    const last = own.filter(({ kind }) => kind === "applySnapshot" || kind === "boot").at(-1);
    const executed = own.flatMap((event) => (event.kind === "apply" && event.n > last!.n ? [event.index] : []));
    return entries.size > 1 && [...entries.keys()].every((index) => executed.includes(index));
  }

  private snapshotBetween(from: number, to: number): boolean {
    if (!this.snapshots) return false;
    return this.world.events.slice(from, to).some(({ kind }) => kind === "applySnapshot" || kind === "boot");
  }

  /** An operation returns before any server has applied it. */
  private tooEarly({ invoke, ok, entries }: Asked): void {
    if (ok === undefined || invoke.value === undefined || invoke.value === "") return;
    const first = Math.min(...[...entries.values()].map(({ n }) => n));
    if (first < ok.n || this.mayBeChanged({ invoke, ok, entries })) return;
    const clerk = this.findings.name(invoke.server);
    const what = `${clerk} treats its ${invoke.op} of ${JSON.stringify(invoke.value)} as done, but no server has applied it`;
    this.notDone({ invoke, ok, entries }, what);
  }

  /** Whether a server has told a clerk that its operation is done, right before event `n`. */
  private isDone(clerk: NodeId, n: number): boolean {
    const last = this.clients.lastOf(clerk, n);
    return last?.kind === "return" && this.saidYes(last);
  }

  /** Whether an entry for this key, of nobody's known value, was applied meanwhile: it may be this one, with its value lost. */
  private mayBeChanged({ invoke, ok }: Asked): boolean {
    const { key } = invoke;
    const own = [...this.clients.asked.values()].filter((each) => each.invoke.key === key && each.invoke.n < ok!.n);
    const texts = own.flatMap((each) => (each.invoke.value === undefined ? [] : JSON.stringify(each.invoke.value)));
    const nobodys = this.world.events.slice(0, ok!.n).flatMap((event) => {
      const isOfKey = event.kind === "apply" && event.command.includes(JSON.stringify(key));
      return isOfKey && !texts.some((text) => event.command.includes(text)) ? [event] : [];
    });
    // A get that is tried again stands in the log more than once, so counting is the last resort.
    if (nobodys.every(({ command }) => GET.test(command.replace(JSON.stringify(key), "")))) return false;
    return new Set(nobodys.map(({ index }) => index)).size > own.filter((each) => each.invoke.op === "get").length;
  }

  /** Whether an answer differs from what servers say that don't lead. */
  private saidYes({ call }: { call: number }): boolean {
    const reply = this.world.calls.get(call)?.answer?.reply;
    return reply === undefined || !this.clients.refusals.has(reply);
  }

  /** The get with which the service broke the law; where the violation stands at none, all, the newest first. */
  private wrongOf(gets: readonly Asked[]): readonly Asked[] {
    const wrong = gets.filter(({ ok }) => ok!.n === this.violation.n);
    return wrong.length > 0 ? wrong : [...gets].reverse();
  }

  /** A server that answers a get has got its state from a snapshot. */
  private afterSnapshot(): void {
    if (!this.snapshots || this.found.length > 0) return;
    const gets = this.concerned().filter(({ invoke, ok }) => invoke.op === "get" && ok !== undefined);
    for (const get of this.wrongOf(gets)) {
      const server = this.clients.answererOf(get);
      const own = this.clients.eventsOf(server, get.ok!.n);
      const last = own.filter((event) => event.kind === "applySnapshot" || event.kind === "boot").at(-1);
      const isFromSnapshot =
        last?.kind === "applySnapshot" ||
        own.some((event) => event.kind === "save" && event.snapshot && event.n < last!.n);
      if (last === undefined || !isFromSnapshot) continue;
      const what = `${this.findings.name(server!)} starts from a snapshot, and then reads differ from what was written before`;
      return this.add("snapshot-holds-the-service", last, [server!], what);
    }
  }

  /** A get that no entry of the log carries. */
  private reads(): void {
    const gets = [...this.clients.asked.values()].filter(({ invoke, ok }) => invoke.op === "get" && ok !== undefined);
    for (const get of this.wrongOf(gets)) {
      const { invoke, ok } = get;
      if (!this.violation.servers.includes(invoke.server) && this.violation.servers.length > 0) continue;
      if (this.isInLog(get) || this.isConfirmed(get)) continue;
      const what = `${this.findings.name(invoke.server)}'s get of ${JSON.stringify(invoke.key)} is answered without an entry in the log`;
      this.add("reads-see-all-writes", ok!, [invoke.server], what);
      return;
    }
  }

  /** Whether an entry that may be this get was applied while it was under way. */
  private isInLog(get: Asked): boolean {
    return this.clients.isAmong(get, this.world.events.slice(get.invoke.n, get.ok?.n));
  }

  /** Whether a request came to a server that led then, and has lost its term since. */
  private isDeposed({ delivery, send }: SeenCall): boolean {
    const { isLeader, term } = this.world.server(send.to);
    return delivery?.before.isLeader === true && !(isLeader && term === delivery.before.term);
  }

  /** A leader has the clerk's request, has applied the operation, and leads on without an answer. */
  private appliedInVain(asked: Asked): void {
    const { events } = this.world;
    const { server: clerk, op, key, value } = asked.invoke;
    for (const { send, delivery, answer } of this.clients.callsOf(asked)) {
      if (delivery?.before.isLeader !== true || answer !== undefined) continue;
      const now = this.world.server(send.to);
      const applied = events.find((each) => each.kind === "apply" && each.server === send.to && this.isOf(asked, each));
      const isStill = now.isLeader && now.isUp && now.term === delivery.before.term;
      if (applied === undefined || !isStill) continue;
      // An earlier call of the same operation may have been answered, and this one have come only now.
      if (events.at(-1)!.atUs < Math.max(applied.atUs, delivery.at.atUs) + PATIENCE_US) continue;
      const what = `${this.findings.name(send.to)} applies ${this.findings.name(clerk)}'s ${op} of ${JSON.stringify(value ?? key)}, but never answers ${this.findings.name(clerk)}'s request`;
      return this.add("answered-when-applied", applied, [send.to], what);
    }
  }

  /** A new leader doesn't serve a get, however often it is asked: it waits for an entry of its own term, which nobody starts. */
  private unservedByLeader(get: Asked): void {
    if (get.invoke.op !== "get") return;
    const inVain = this.clients.callsOf(get).filter(({ send, delivery }) => {
      const { isLeader, isUp, term } = this.world.server(send.to);
      return isLeader && isUp && delivery?.before.isLeader && delivery.before.term === term;
    });
    const leader = inVain.at(0)?.send.to;
    if (leader === undefined || inVain.length < AGAIN) return;
    const own = this.clients.eventsOf(leader, Infinity);
    const elected = own.filter((event) => event.kind === "state" && event.isLeader).at(-1)!;
    if (own.some((event) => event.kind === "apply" && event.n > elected.n)) return;
    const what = `${this.findings.name(leader)} doesn't serve ${this.findings.name(get.invoke.server)}'s get, and has applied nothing since it was elected`;
    this.add("reads-see-all-writes", elected, [leader], what);
  }

  /** Whether an entry is that of an operation. */
  private isOf(asked: Asked, apply: EventOf<"apply">): boolean {
    const { op, key, n } = asked.invoke;
    if (op !== "get") return asked.entries.has(apply.index);
    const others = [...this.clients.asked.values()].filter(({ invoke }) => invoke.op === "get" && invoke.key === key);
    return (
      others.every((each) => each === asked || (each.ok?.n ?? Infinity) < n) && this.clients.isAmong(asked, [apply])
    );
  }

  /** An operation that isn't answered: whom its clerk asks, and who doesn't answer. */
  private waits(): void {
    const open = [...this.clients.asked.values()].filter(({ ok }) => ok === undefined);
    for (const asked of open) this.appliedInVain(asked);
    for (const asked of open) this.unservedByLeader(asked);
    if (this.found.length > 0) return;
    for (const { invoke } of open) {
      const calls = [...this.world.calls.values()].filter(
        ({ send }) => send.server === invoke.server && send.n > invoke.n,
      );
      const name = this.findings.name(invoke.server);
      const last = calls.at(-1);
      if (last === undefined) continue;
      const asked = new Set(calls.slice(-6).map(({ send }) => send.to));
      if (asked.size === 1 && calls.length >= 2) {
        const what = `${name} asks ${this.findings.name(last.send.to)} again and again, and no other server`;
        this.add("clerk-tries-on", last.send, [invoke.server], what);
      } else if (last.answer === undefined && this.isDeposed(last)) {
        const what = `${this.findings.name(last.send.to)} has ${name}'s operation since ${(last.delivery!.at.atUs / 1e6).toFixed(3)} s, and doesn't answer`;
        this.add("waiters-woken", last.delivery!.at, [last.send.to], what);
      }
    }
    if (this.found.length > 0) return;
    const unanswered = [...this.world.calls.values()].find((call) => {
      return call.send.server >= this.world.servers && call.answer === undefined && this.isDeposed(call);
    });
    if (unanswered !== undefined) {
      const what = `${this.findings.name(unanswered.send.to)} has an operation of ${this.findings.name(unanswered.send.server)} and doesn't answer`;
      this.add("waiters-woken", unanswered.delivery!.at, [unanswered.send.to], what);
    }
  }
}
