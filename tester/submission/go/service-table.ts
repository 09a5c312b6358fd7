/** The table with which a lab says how its service looks in Go. The kit knows the course's tester, and no lab. */

/** A class that is one of the submission's packages. The first of these functions that the package declares makes it. */
interface Constructed {
  /** Its folder, beside the folder of Raft. */
  package: string;
  constructors: readonly string[];
}

/** A class that the lab brings, such as a client that wraps the submission's clerk. */
interface Written {
  /**
   * A Go file without its package clause, which declares `new` followed by the name of the class. It imports the submission's
   * packages as `course/kvsrv1`. All files of one table share a package.
   */
  source: string;
  /** If the submission can't be built with this class, only the tests that use it fail. */
  isOptional?: true;
}

/**
 * A server's constructor gets each parameter by its type: its peers, its group, its persister, and as ints its number and
 * `maxraftstate`. It returns the receivers of its calls, with its Raft among them. A client's constructor takes nothing. It returns
 * a value with a method for each operation, whose arguments and result cross as JSON.
 */
export type GoClass = Constructed | Written;

/** The names of one service in Go. */
export interface GoService {
  /** Each class of the service's definition, by its name there. */
  classes: Readonly<Record<string, GoClass>>;
  /** The type that receives the clients' calls: `KVServer`. */
  receiver: string;
  /** The lab's name for each method of that type. A trace shows any other call as the submission wrote it. */
  methods: Readonly<Record<string, string>>;
  /** The lab's name for each field of these methods' arguments and replies. */
  fields: Readonly<Record<string, string>>;
}

/** Returns the table without its optional classes, or undefined if it has none. */
export function withoutOptional(table: GoService): GoService | undefined {
  const classes = Object.entries(table.classes).filter(([, each]) => !("isOptional" in each));
  if (classes.length === Object.keys(table.classes).length) return undefined;
  return { ...table, classes: Object.fromEntries(classes) };
}
