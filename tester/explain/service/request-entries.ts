/**
 * Pairs log entries with the clients' requests that they hold, for the report on a service's failure. A service chooses
 * the format of both, so they are compared by their values. If it encodes its commands, no entry is paired. A `Try` is
 * one arrival of a request at a server.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { EventOf, NodeId } from "../../engine/trace/event";
import { highest } from "../search-lists";
import type { ServiceRun, Try } from "./service-run";

type Entry = EventOf<"apply">;

/** A string or a number in a JSON text, and the name of its field in lower case. Numbers may have 64 bits. */
interface Scalar {
  name: string;
  text: string;
}

const SCALAR = /(?:"((?:[^"\\]|\\.)*)":\s*)?("(?:[^"\\]|\\.)*"(?!:)|-?\d[\d.e+-]*)|"(?:[^"\\]|\\.)*":/g;
/** A server may spell the kind of an operation in its own way, and drop an empty value. */
const IGNORED_VALUE = /^"(get|put|append|)"$/i;

function scalarsIn(json: string): Scalar[] {
  const all = [...json.matchAll(SCALAR)].map(([, name = "", text = '""']) => ({ name: name.toLowerCase(), text }));
  return all.filter(({ name, text }) => !name.startsWith("$") && !IGNORED_VALUE.test(text));
}

/**
 * Counts the values of a request that a command has, or returns 0 if it is another request's. A server may leave out a
 * number, such as a hint. But it keeps every string, and the value of each field whose name it keeps.
 */
function countShared(command: readonly Scalar[], request: readonly Scalar[]): number {
  let count = 0;
  for (const { name, text } of request) {
    const isText = text.startsWith('"');
    const named = isText ? [] : command.filter((each) => each.name === name);
    if ((named.length > 0 ? named : command).some((each) => each.text === text)) count++;
    else if (isText || named.length > 0) return 0;
  }
  return count;
}

export class RequestEntries {
  private readonly scalars = new Map<string, Scalar[]>();
  private readonly holders = new Map<string, Try[]>();
  private readonly atLeaders: Try[];
  private readonly applies: ReadonlyMap<number, Entry[]>;

  constructor(private readonly run: ServiceRun) {
    const tries = run.operations.flatMap(({ tries }) => tries.filter(({ isAtLeader }) => isAtLeader));
    this.applies = Map.groupBy(run.eventsOf("apply"), ({ index }) => index);
    this.atLeaders = tries.sort((a, b) => a.arrival.n - b.arrival.n);
  }

  /** Whether a message or a command has the values of a try's request. */
  isIn(json: string, { send }: Try): boolean {
    return countShared(this.scalarsOf(json), this.scalarsOf(send.args)) > 0;
  }

  /** Whether an entry surely holds the request of a try, or an equal one of the same operation. */
  holds(entry: Entry, attempt: Try): boolean {
    const found = this.isIn(entry.command, attempt) ? this.tryIn(entry) : undefined;
    return (
      found?.operation === attempt.operation && this.triesIn(entry).some(({ send }) => send.args === attempt.send.args)
    );
  }

  /** Returns a try whose request an entry holds, unless requests of several operations fit. */
  tryIn(entry: Entry): Try | undefined {
    const tries = this.triesIn(entry);
    return tries.every(({ operation }) => operation === tries[0].operation) ? tries.at(-1) : undefined;
  }

  /** Returns the events in which a server applied the request of a try, up to event `n`. */
  appliedBy(server: NodeId, attempt: Try, n = Infinity): Entry[] {
    const first = attempt.operation.tries.find(({ send }) => send.args === attempt.send.args)!;
    return this.run.eventsOf("apply", server, first.arrival.n, n).filter((entry) => this.holds(entry, attempt));
  }

  /** Whether an entry has a field of this name and value. */
  hasField({ command }: Entry, name: string, text: string): boolean {
    return this.scalarsOf(command).some((each) => each.name === name.toLowerCase() && each.text === text);
  }

  /**
   * Returns the tries that may have made an entry. A get's values are also those of a put to its key, so the request
   * with the most shared values wins. Among equal requests, those of operations that were still open win.
   */
  private triesIn(entry: Entry): Try[] {
    return getOrInsert(this.holders, `${entry.index} ${entry.command}`, () => {
      const first = this.applies.get(entry.index)!.find(({ command }) => command === entry.command)!;
      const sizeOf = ({ send }: Try) => countShared(this.scalarsOf(entry.command), this.scalarsOf(send.args));
      const fitting = this.atLeaders.filter((each) => each.arrival.n < first.n && this.isIn(entry.command, each));
      const most = highest(fitting, sizeOf);
      const best = fitting.filter((each) => sizeOf(each) === most);
      const open = best.filter(({ operation }) => (operation.ok?.n ?? Infinity) > first.n);
      return open.length > 0 ? open : best;
    });
  }

  private scalarsOf(json: string): Scalar[] {
    return getOrInsert(this.scalars, json, () => scalarsIn(json));
  }
}
