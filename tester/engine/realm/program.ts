import type { ReplicaClass, Role, ServiceInterface } from "./entries";

/** A part of the submission's code that may or may not run. */
export interface Branch {
  /**
   * A `block` belongs to an `if`, an `else`, a `case`, a `catch` or a loop. An `operand` belongs to `?:`, `&&`, `||` or `??`.
   * `no else` stands for the false condition of an `if` without an `else`. The `rest` of a block follows a statement
   * that may leave the block or wait.
   */
  kind: "function" | "block" | "operand" | "no else" | "rest";
  /** A function's name, if it has one. */
  name?: string | undefined;
  file: string;
  /** The lines at which it begins, and at which its statement or expression does. */
  line: number;
  decidedAt: number;
  /** The lines of its statements, without those of the branches inside it. */
  lines: number[];
  /** Its other lines: those on which a statement goes on, and that of the `await` which it follows. */
  moreLines?: number[] | undefined;
  /** The test that leads to it, and with which outcome. The branches of one test have the same `id`. */
  test?: { id: number; isTrue: boolean } | undefined;
  /** The number of the branch around it. */
  within?: number | undefined;
}

/** What it takes to show which lines of a program ran. */
export interface Code {
  /** The branches that the script notes, by their numbers. A debugger's script and an older recording's have none. */
  branches?: Branch[] | undefined;
  /** The text of each file that may be quoted. A file that the course has lent or given isn't here, and a hunt has none. */
  texts?: Record<string, string> | undefined;
}

/** A compiled submission: plain data, to be sent to the children that run it. Another language adds a part under its id. */
export interface Program extends Code {
  role: Role;
  /** Name of the protocol that it was compiled for, and what that demands. */
  protocol: string;
  replica: ReplicaClass;
  /** What its role demands, unless that is the replica alone. */
  service?: ServiceInterface | undefined;
  /** One statement, which hands the submission's modules to the code inside the realm. */
  script: string;
  /** JSON of the script's source map; its sources are named as the compiler's `sourceName` does. */
  map: string;
  /** The submission's own files, relative to its folder, sorted. */
  files: string[];
  /** SHA-256 of these files, names and contents, hex. */
  hash: string;
  /** Its clients and servers may talk in ways that the lab's handout doesn't fix. */
  hasOwnMessages?: true | undefined;
  /** Its student hunts the bug in it. */
  isHunt?: true | undefined;
}
