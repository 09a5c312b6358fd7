/**
 * Plays the scripts in golden/, which test the diagnosis. A case has a comment, statements, a line of dashes and the
 * expected text, and ends at a blank line. The statements build a trace, in which each event takes one virtual
 * millisecond:
 *
 * - `cluster servers=5 lab=2d` starts the trace. The default is three servers in Lab 2B.
 * - `cluster changing` lets the voters change, and `propose S0 voters=0,1` passes a change to `start`.
 * - `follow S0 term=1` and `lead S0 term=1` set the result of `getState`.
 * - `save S0 term=2 votedFor=1 log=1,2:x base=3/1` saves. `log` has terms and commands; `3/1` is index 3, term 1.
 * - `vote`, `install` and `append` are requests that arrive at once: `append S1->S0 term=2 prev=3/1 entries=2`.
 * - `call S1->S0 METHOD key=value` is a request with any fields. `send` leaves it in transit.
 * - `deliver`, `answer key=value` and `return` continue the latest call, or one that `as=NAME` has named.
 * - `fire S0`, `crash S0`, `restart S0` and `apply S0 1 2` record those events, and `event KIND` records any other.
 * - `define NAME` starts a block with `$key` parameters, and `use NAME key=value` inserts it. `repeat N` repeats a
 *   statement.
 * - `subcases a | b` runs the case once for each subcase, and `(x|y)` gives each subcase its own text.
 * - `rules` prints the broken rules, and `diagnose LAW show=broken,facts` prints parts of the diagnosis. Below the
 *   sentence of each broken rule stands its finding: the kind of mistake, its fields, and the events that it cites.
 */
import type { EventData, NodeId } from "../../engine/trace/event";
import { parseJson } from "../../engine/trace/json-text";
import { formatWait } from "../diagnosis";
import { RAFT_MISTAKES } from "../wording/raft/mistakes";
import { toBrokenRule, type Names } from "../wording/wording";
import { diagnose } from "./diagnose";
import { findCauses, findBrokenRules } from "./findings";
import { RULES, type RaftFinding } from "./rule";
import { TraceBuilder, type LogTerms } from "./trace-builder.fixture";

/** The named blocks of lines that a script file has defined so far. */
export type Definitions = Map<string, readonly string[]>;

/** One parsed statement: `verb word… key=value…`. */
class Statement {
  readonly verb: string;
  readonly words: string[] = [];
  readonly texts = new Map<string, string>();
  /** The keys that haven't been read yet. */
  readonly unread = new Set<string>();

  constructor(readonly line: string) {
    const [verb, ...tokens] = line.match(/(?:"[^"]*"|\S)+/g)!;
    this.verb = verb;
    for (const token of tokens) {
      const [, key, text] = /^(\w+)=(.*)$/.exec(token) ?? [];
      if (key === undefined) this.words.push(token);
      else this.texts.set(key, text);
      if (key !== undefined) this.unread.add(key);
    }
  }

  /** The servers that the statement names: `S1->S0` gives 1 and 0. */
  get servers(): NodeId[] {
    return this.words.flatMap((word) => (/^S\d+(->S\d+)?$/.test(word) ? word.match(/\d+/g)!.map(Number) : []));
  }

  text(key: string, otherwise?: string): string {
    this.unread.delete(key);
    const text = this.texts.get(key) ?? otherwise;
    if (text === undefined) throw new Error(`"${this.line}" needs ${key}=`);
    return text;
  }

  number(key: string, otherwise?: string): number {
    return Number(this.text(key, otherwise));
  }

  /** Parses an index and a term: `prev=3/2`. */
  position(key: string): [index: number, term: number] {
    const [index, term] = this.text(key, "0/0").split("/").map(Number);
    return [index, term];
  }

  /** Parses a list of entry terms, each with an optional command: `log=1,1,2:other`. */
  log(key: string): LogTerms {
    return [...this.text(key, "").matchAll(/(\d+)(?::(\{.*?\}|[^,]+))?/g)].map(([, term, command]) =>
      command === undefined ? Number(term) : { term: Number(term), command: valueOf(command) },
    );
  }

  /** Returns all values that haven't been read yet, as the fields of a message or an event. */
  fields(): Record<string, unknown> {
    return Object.fromEntries([...this.unread].map((key) => [key, valueOf(this.text(key))]));
  }
}

function valueOf(text: string): unknown {
  return text === "null" ? null : (parseJson(text) ?? text);
}

/** Formats a finding as data: `goes-back term=2 otherTerm=1 at=7`. A field without a value is left out. */
function formatFinding({ mistake: { kind, ...fields }, n, ranAt = [n] }: RaftFinding): string {
  const known = Object.entries<unknown>(fields).filter(([name, value]) => value !== undefined && name !== "violation");
  return [kind, ...known.map(([name, value]) => `${name}=${JSON.stringify(value)}`), `at=${ranAt.join()}`].join(" ");
}

/** Builds a trace from statements, and collects the output of `rules` and `diagnose`. */
class ScriptPlayer {
  private trace = new TraceBuilder();
  /** Call numbers by the name given with `as=`. The newest call is also stored under the empty name. */
  private readonly calls = new Map<string, number>();
  readonly output: string[] = [];

  constructor(private readonly definitions: Definitions) {}

  play(line: string): void {
    if (line.trim() === "" || line.startsWith("#")) return;
    if (line.includes("; ")) return line.split("; ").forEach((each) => this.play(each));
    const [, times, repeated] = /^repeat (\d+) (.*)$/.exec(line) ?? [];
    if (times !== undefined) return Array.from({ length: Number(times) }).forEach(() => this.play(repeated));
    const statement = new Statement(line);
    const act = this.verbs[statement.verb];
    if (act === undefined) throw new Error(`"${line}" has an unknown verb`);
    act(statement, ...(statement.servers as [NodeId, NodeId]));
    if (statement.unread.size > 0) throw new Error(`"${line}" has an unknown key: ${[...statement.unread].join(", ")}`);
  }

  private readonly verbs: Partial<Record<string, (s: Statement, id: NodeId, to: NodeId) => unknown>> = {
    cluster: (s) =>
      (this.trace = new TraceBuilder(s.number("servers", "3"), s.text("lab", "2b"), s.words.includes("changing"))),
    propose: (s, server) => {
      const command = JSON.stringify({ id: 1, voters: s.text("voters").split(",").map(Number) });
      this.trace.record({ kind: "start", server, command });
    },
    use: (s) => {
      const lines = this.definitions.get(s.words[0]);
      if (lines === undefined) throw new Error(`"${s.line}" names no definition`);
      for (const line of lines) this.play(line.replace(/\$(\w+)/g, (_, key: string) => s.text(key)));
    },
    wait: (s) => Array.from({ length: s.number("ms") }, () => this.trace.record({ kind: "step", text: "" })),
    event: (s, server) => this.trace.record({ kind: s.words[0], server, ...s.fields() } as EventData),
    fire: (s, server) => this.trace.record({ kind: "fire", server, timer: s.number("timer", "1") }),
    crash: (_, server) => this.trace.record({ kind: "crash", server, incarnation: 1, kept: 0, cut: 0 }),
    restart: (_, id) => this.trace.restart(id),
    follow: (s, id) => this.trace.state(id, s.number("term")),
    lead: (s, id) => this.trace.state(id, s.number("term"), "leader"),
    save: (s, id) => {
      const log = s.log("log");
      const [base, baseTerm] = s.position("base");
      this.trace.save(id, s.number("term"), { log, base, baseTerm, ...s.fields() });
    },
    "save-text": (s, id) => this.trace.saveText(id, s.words[1], s.fields().snapshot as string | undefined),
    start: (s, server) =>
      this.trace.record({ kind: "start", server, command: JSON.stringify(valueOf(s.text("command"))) }),
    started: (s, server) => this.trace.record({ kind: "started", server, isLeader: true, ...s.fields() } as EventData),
    apply: (s, id) =>
      s.words.slice(1).map((index) => this.trace.apply(id, Number(index), valueOf(s.text("command", index)))),
    vote: (s, from, to) =>
      this.name(s, () => this.trace.requestVote(from, to, s.number("term"), ...s.position("last"))),
    append: (s, from, to) => {
      const term = s.number("term");
      const prev = s.position("prev");
      const entries = s.log("entries");
      this.name(s, () => this.trace.appendEntries(from, to, term, prev, entries, s.number("commit", "0")));
    },
    install: (s, from, to) =>
      this.name(s, () => this.trace.installSnapshot(from, to, s.number("term"), ...s.position("last"))),
    call: (s, from, to) => this.name(s, () => this.trace.call(from, to, s.words[1], s.fields())),
    send: (s, from, to) => this.name(s, () => this.trace.send(from, to, s.words[1], s.fields())),
    deliver: (s) => this.trace.deliver(this.callOf(s)),
    answer: (s) => this.trace.answer(this.callOf(s), s.words.includes("null") ? null : s.fields()),
    return: (s) => this.trace.return(this.callOf(s)),
    rules: (s, id) => {
      const { world, broken } = findBrokenRules(this.trace.events);
      this.list(
        s,
        broken.filter(({ servers }) => id === undefined || servers[0] === id),
        world,
      );
    },
    diagnose: (s) => this.diagnose(s),
  };

  private name(s: Statement, makeCall: () => number): void {
    const name = s.text("as", "");
    const call = makeCall();
    this.calls.set("", call).set(name, call);
  }

  private callOf({ words, line }: Statement): number {
    const call = this.calls.get(words.find((word) => word !== "null") ?? "");
    if (call === undefined) throw new Error(`"${line}" names no call`);
    return call;
  }

  private list(s: Statement, broken: readonly RaftFinding[], names: Names): void {
    const except = s.text("except", "");
    const shown = broken.filter(({ rule }) => !except.split(",").includes(rule));
    for (const finding of shown) {
      const { rule, what, isHint } = toBrokenRule(finding, RULES, RAFT_MISTAKES, names);
      this.output.push(`${isHint ? "perhaps " : ""}${rule}: ${what}`, `  ${formatFinding(finding)}`);
    }
  }

  /** Diagnoses a violation at a new event or, with `here`, at the last event. */
  private diagnose(s: Statement): void {
    const law = s.words[0];
    const isHere = s.words.includes("here");
    const violation = isHere ? this.trace.violationAtLast(law, s.servers) : this.trace.violation(law, s.servers);
    const atUs = violation.atUs + 1_000 * s.number("laterMs", "0");
    const link = s.text("from", "") === "" ? undefined : { from: s.number("from"), to: s.number("to") };
    const ending = { ...violation, atUs, traffic: link && ({ bound: "upper", link } as const) };
    const { facts = [], waiting, hidden } = diagnose(this.trace.events, ending);
    const parts = s.text("show", "broken").split(",");
    const { world, broken } = findCauses(this.trace.events, ending);
    if (parts.includes("broken")) this.list(s, broken, world);
    if (parts.includes("broken") || parts.includes("facts"))
      this.output.push(...facts.map(({ kind, text }) => `fact ${kind}: ${text}`));
    if (parts.includes("hidden")) this.output.push(...hidden);
    if (!parts.includes("waiting")) return;
    this.output.push(...waiting.map((wait) => `since ${wait.sinceUs / 1_000} ms: S${wait.server} ${formatWait(wait)}`));
  }
}

/** Plays a case once for each of its subcases, and returns the output to compare with the text below its dashes. */
export function outputOf(lines: readonly string[], definitions: Definitions): string {
  const isHead = (line: string): boolean => line.startsWith("subcases ");
  const labels = lines.find(isHead)?.slice("subcases ".length).split(" | ") ?? [""];
  const output = labels.flatMap((label, nth) => {
    const player = new ScriptPlayer(definitions);
    const choose = (_: string, choices: string): string => {
      if (choices.split("|").length !== labels.length)
        throw new Error(`(${choices}) needs one choice for each subcase`);
      return choices.split("|")[nth];
    };
    for (const line of lines) if (!isHead(line)) player.play(line.replace(/\(([^()]*\|[^()]*)\)/g, choose));
    return (player.output.length === 0 ? ["nothing"] : player.output).map((line) => (label && `[${label}] `) + line);
  });
  return output.join("\n");
}
