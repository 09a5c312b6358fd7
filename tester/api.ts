/**
 * The fixed interface. A submission imports these names `from "raftlab"`.
 *
 * It mirrors the interface from the lecture: `rf.Start(command) → (index, term, isLeader)`, an `ApplyMsg` for each
 * committed entry, RPCs between peers, a persister, `GetState` and `Kill`. docs/students/interface.md explains every
 * line.
 */

/** A value that can be sent to another server, to the disk or to the service. It is always copied, never shared. */
export type Json = null | boolean | number | string | Json[] | JsonObject;

/** An object or a readonly array. Its members must be JSON too, which the tester checks when the value is sent. */
interface JsonObject {
  // oxlint-disable-next-line typescript/no-explicit-any -- an interface fits an index signature only if its type is any
  [key: string]: any;
  /** Rules out a Map, a Set, a promise and a typed array. */
  [Symbol.toStringTag]?: never;
  /** Rules out a Date. */
  [Symbol.toPrimitive]?: never;
  /** Rules out a function. */
  [Symbol.hasInstance]?: never;
  /** Leaves ordinary arrays to `Json[]`, so that their elements keep their type. */
  copyWithin?: never;
}

/**
 * The classes whose methods peers can call. If you declare yours, as the starter does, `call` knows the argument and
 * reply types of each method:
 *
 *     declare module "raftlab" {
 *       interface Callable {
 *         Raft: Raft;
 *       }
 *     }
 */
// oxlint-disable-next-line typescript/no-empty-object-type -- submissions add to it
export interface Callable {}

/** The labs' class names that the submission hasn't declared in `Callable`. */
type OtherClass = Exclude<"Raft" | "Replica" | "KVServer", keyof Callable>;

/** An RPC name, such as `"Raft.requestVote"`. Any string works unless you declare your classes in `Callable`. */
export type MethodName = [keyof Callable] extends [never]
  ? string
  : {
      [Class in OtherClass | (keyof Callable & string)]: Class extends keyof Callable
        ? `${Class}.${Exclude<keyof Callable[Class] & string, "kill">}`
        : `${Class}.${string}`;
    }[OtherClass | (keyof Callable & string)];

/**
 * A name that is only known at run time, such as a `string`. A literal gives `never`, so it must be a `MethodName`.
 * `Name` has no constraint, so that `Parameters<Peer["call"]>[0]` is `MethodName`.
 */
type ComputedName<Name> = Name extends string
  ? Record<never, never> extends Record<Name, unknown>
    ? Name
    : never
  : never;

type Handler<Method> = Method extends `${infer Class}.${infer Name}`
  ? Class extends keyof Callable
    ? Name extends keyof Callable[Class]
      ? Callable[Class][Name]
      : unknown
    : unknown
  : unknown;

type ArgsOf<Method> =
  Handler<Method> extends (args: infer Args) => unknown ? (unknown extends Args ? object | Json : Args) : object | Json;

// oxlint-disable-next-line typescript/no-explicit-any -- the reply of an undeclared method
type ReplyOf<Method> = Handler<Method> extends (...args: never) => infer Reply ? Awaited<Reply> : any;

/** The default type argument of `call`, which makes it infer the reply's type. */
interface Inferred {
  readonly isInferred: true;
}

/**
 * A handle for calling one server of the cluster, from another server or from a clerk. `peers[me]` is the server
 * itself.
 */
export interface Peer {
  /**
   * Calls a public method of the peer. `"Raft.x"` calls `x` on its Raft, and `"KVServer.x"` calls `x` on its key/value
   * server.
   *
   * `args` is sent as JSON, so the peer gets a copy. A value that JSON can't represent throws a TypeError that names
   * it. If the class is declared in {@link Callable}, the reply has the method's return type. You can also give the
   * type yourself: `call<RequestVoteReply>("Raft.requestVote", args)`.
   *
   * @returns a copy of the method's reply, or `undefined` within 7,000 ms if no reply arrives: a message was lost, or
   *   the peer is down, cut off or slow. The promise never rejects.
   */
  call<Reply = Inferred, Method extends MethodName = MethodName, const Name = string>(
    method: Method | NoInfer<MethodName> | ComputedName<Name>,
    args: ArgsOf<Method>,
  ): Promise<NoInfer<Reply extends Inferred ? ReplyOf<Method> : Reply> | undefined>;
}

/** Returns the server with this name, such as `"S4"`. Labs with several groups of servers pass it to your classes. */
export type Connect = (name: string) => Peer;

/** A message that Raft delivers to the service, in log order. */
export type ApplyMsg =
  /** A committed entry. `index` starts at 1 and has no gaps. */
  | { index: number; command: Json }
  /** Lab 2D: the service's state up to and including `snapshotIndex`. It replaces the entries that it covers. */
  | { snapshot: string; snapshotIndex: number; snapshotTerm: number };

/** The channel on which Raft delivers committed entries. It is unbounded, and never blocks. */
export interface ApplyCh {
  send(msg: ApplyMsg): void;
}

/** Storage that survives a crash. */
export interface Persister {
  /** Saves both values atomically. If `snapshot` is left out, the previous snapshot is kept. */
  save(raftState: string, snapshot?: string): void;
  /** Returns the last saved state, or `undefined` on the first boot. */
  readRaftState(): string | undefined;
  /** Returns the last saved snapshot, or `undefined` if there is none. */
  readSnapshot(): string | undefined;
  /** Returns the size of the last saved state in UTF-8 bytes, or 0 if there is none. */
  raftStateSize(): number;
}

/** The result of `Raft.start`. `index` and `term` are meaningful only if `isLeader` is true. */
export interface StartResult {
  /** The index that the command will have if it is ever committed. Indices start at 1. */
  index: number;
  term: number;
  isLeader: boolean;
}

/** The result of `Raft.getState`. */
export interface RaftState {
  term: number;
  isLeader: boolean;
}

/** Lab 6: a command that changes which servers vote. */
export interface VoterChange {
  /** The servers that vote from this entry on, as indices into `peers`. */
  voters: number[];
  /** Tells this change apart from others with the same voters. */
  id: string | number;
}

/** Lab 6: whether a command changes which servers vote. */
export function isVoterChange(command: unknown): command is VoterChange {
  const { voters, id } = (command ?? {}) as Partial<VoterChange>;
  return Array.isArray(voters) && voters.every(Number.isInteger) && (typeof id === "string" || typeof id === "number");
}

/** Resolves after `ms` milliseconds of virtual time. It waits at least 1 ms, and may be up to 1 ms late. */
export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** The error that `todo` throws. The tester recognizes its `todo` field, and reports the test as "not started". */
class Todo extends Error {
  override readonly name = "Todo";
  readonly todo: { lab: string; what: string };

  constructor(lab: string, what: string) {
    super(`lab ${lab}: ${what} is still to be written`);
    this.todo = { lab, what };
  }
}

/** Marks code that you still have to write: `todo("2a", "requestVote")`. */
export function todo(lab: string, what: string): never {
  throw new Todo(lab, what);
}

/** The global keys of the simulator's optional hooks. */
const ON_CHANNEL = Symbol.for("raftlab.onChannel");
const ON_APPLY = Symbol.for("raftlab.onApply");

interface Hooks {
  /** Gets each new channel. */
  [ON_CHANNEL]?: (channel: object) => void;
  /** Gets each message, and returns how long to delay it, in ms. */
  [ON_APPLY]?: (msg: ApplyMsg, channel: object) => number;
}

/**
 * The channel from Raft to the service (Lab 3): `for await (const msg of channel)`. It has one reader. Delivery may
 * lag. The tester watches only the channel that you give to Raft.
 */
export class ApplyChannel implements ApplyCh, AsyncIterable<ApplyMsg> {
  private readonly queue: ApplyMsg[] = [];
  private wake: (() => void) | undefined;
  private isHeld = false;

  constructor() {
    (globalThis as Hooks)[ON_CHANNEL]?.(this);
  }

  send(msg: ApplyMsg): void {
    const lateMs = (globalThis as Hooks)[ON_APPLY]?.(msg, this) ?? 0;
    this.queue.push(msg);
    if (this.isHeld) return;
    this.isHeld = lateMs > 0;
    if (this.isHeld) setTimeout(() => this.letRead(), lateMs);
    else this.letRead();
  }

  private letRead(): void {
    this.isHeld = false;
    this.wake?.();
    this.wake = undefined;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<ApplyMsg, never> {
    for (;;) {
      const next = this.isHeld ? undefined : this.queue.shift();
      if (next !== undefined) yield next;
      else await new Promise<void>((resolve) => (this.wake = resolve));
    }
  }
}
