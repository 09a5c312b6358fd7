/**
 * The types of a compiled submission: its script, its source map, and the branches and probes that the compiler added
 * so that a report can show which code ran, and with what values.
 */
import type { ReplicaClass, Role, ServiceInterface } from "./entries";

/** A statement that repeats code, leaves it, or starts a thread. A panic is a `throw`. */
export interface Control {
  kind: "loop" | "return" | "continue" | "break" | "goto" | "throw" | "go";
  /** A `do` loop has two entries: at its first line, and at its condition. */
  line: number;
}

/** A part of the submission's code that may or may not run. */
export interface Branch {
  /**
   * A `block` belongs to an `if`, an `else`, a `case`, a `catch` or a loop. An `operand` belongs to `?:`, `&&`, `||` or
   * `??`. `no else` is the false case of an `if` without an `else`. `rest` is the part of a block after a statement
   * that may exit the block or await.
   */
  kind: "function" | "block" | "operand" | "no else" | "rest";
  name?: string | undefined;
  file: string;
  /**
   * `line` is where the branch starts. `decidedAt` is the first line of the statement or expression that selects it.
   */
  line: number;
  decidedAt: number;
  /** The lines of the branch's own statements, excluding nested branches. */
  lines: number[];
  /** The branch's other lines: continuation lines of its statements, and the line of the `await` that it follows. */
  moreLines?: number[] | undefined;
  /** Those of the branch's own statements that direct the flow of control. */
  controls?: Control[] | undefined;
  /**
   * The condition that selects this branch, and the value that it must have. Branches of the same condition share an
   * `id`.
   */
  test?: { id: number; isTrue: boolean } | undefined;
  /** The number of the enclosing branch. */
  within?: number | undefined;
}

/** An expression whose evaluations an inspected run reports. */
export interface Probe {
  /**
   * A `read` is a variable, a field or a call's result. A `test` is a whole condition. A `wait` may suspend its task. A
   * `write` assigns to a variable or a field, a `field` is part of a new object, and a `call` is about to begin.
   */
  kind: "read" | "test" | "wait" | "write" | "field" | "call";
  file: string;
  line: number;
  /** The expression, on one line: `this.nextIndex[peer]`. That is a write's target, and a call's callee. */
  text: string;
  /** The number of the branch that holds it. */
  within?: number | undefined;
  /** For a call into the library: the expression that it changes, such as `this.log` for `this.log.push`. */
  changes?: string | undefined;
  /**
   * For a write or a call: the class or struct of the variable with which `changes`, or else `text`, starts. For a
   * field of a struct's literal: that struct.
   */
  owner?: string | undefined;
  /** Set if that variable is the receiver of its method, as `this` is. */
  isReceiver?: true | undefined;
  /** For a test: the `id` in the branches that it selects. */
  id?: number | undefined;
  /** For a test on one line, in a language whose stack frames have columns: the column of its last token. */
  lastColumn?: number | undefined;
}

/** The data needed to show which lines of a program ran. */
export interface Code {
  /** The branches that the script records, by number. Absent in a debugger's script and in older recordings. */
  branches?: Branch[] | undefined;
  /** The probes that an inspected run reports, by number. */
  probes?: Probe[] | undefined;
  /**
   * The source of each file that a report may quote, so that quotes stay right after an edit. Given files, substitute
   * files and all files of a bug hunt are left out.
   */
  texts?: Record<string, string> | undefined;
}

/**
 * A compiled submission, as plain data that can be sent to child processes. Other languages each add a field of their
 * own.
 */
export interface Program extends Code {
  role: Role;
  /** The name of the protocol that the program was compiled for, and the replica class that the protocol requires. */
  protocol: string;
  replica: ReplicaClass;
  /** The service that the program implements. Absent if it is only a replica. */
  service?: ServiceInterface | undefined;
  /** A single statement that passes the submission's modules to the kit's code inside the realm. */
  script: string;
  /** The script's source map, as JSON. Its sources are named by the compiler's `sourceName`. */
  map: string;
  /** The same script with probes, for inspected runs. It makes the same run, but more slowly. */
  inspected?: Pick<Program, "script" | "map"> | undefined;
  /** The submission's own files, relative to its folder, sorted. */
  files: string[];
  /** The SHA-256 of the files' names and contents, in hex. */
  hash: string;
  /** True if the program's clients and servers may exchange messages that the lab's README doesn't specify. */
  hasOwnMessages?: true | undefined;
  /** What the program's own course accepts, although raftlab's labs don't. */
  leniencies?: readonly Leniency[] | undefined;
  /** The laws that the program's own course doesn't check. */
  unchecked?: UncheckedLaws | undefined;
  /** What the build has to tell the student. A program in TypeScript gets its warnings from the type check. */
  warnings?: readonly BuildWarning[] | undefined;
  /** True if the program is the target of a student's bug hunt. */
  isHunt?: true | undefined;
}

export interface BuildWarning {
  file: string;
  line: number;
  text: string;
}

/**
 * The laws that a course's own tester doesn't check, for each kind of lab part. Each item names a law, or a clause of
 * one. A run that breaks such a law continues. So a demand for progress can't be listed here, because an unmet demand
 * ends its test.
 */
export interface UncheckedLaws {
  /** Raft alone, without snapshots. */
  log: readonly string[];
  /** Raft alone, with the tester's snapshots. */
  snapshots: readonly string[];
  /** Raft under a service. */
  service: readonly string[];
}

/**
 * Something that another course's tester accepts.
 *
 * - `resent-commands`: a leader may send a command any number of times, because no test counts bytes.
 * - `wrapped-snapshots`: a Raft may add its own data to the service's snapshot.
 * - `int-commands`: a Raft may assume that a command is an int.
 * - `negative-terms`: a server may start in a term below 0.
 * - `store-without-raft`: a store may be submitted without a Raft, because the course supplies one.
 * - `instant-network`: a limit on speed leaves out the network's delays, because the course's network has none.
 */
export type Leniency =
  | "resent-commands"
  | "wrapped-snapshots"
  | "int-commands"
  | "negative-terms"
  | "store-without-raft"
  | "instant-network";
