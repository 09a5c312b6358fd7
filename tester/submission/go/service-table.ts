/** Describes a lab's service in Go: its packages, constructors and RPC names. Each lab supplies its own table. */
import type { GoOutline } from "./outline";

/** A class that the submission implements. It is created by the first of `constructors` that its package declares. */
interface Constructed {
  /** The package's folder, relative to the parent of Raft's folder. */
  package: string;
  constructors: readonly string[];
}

/** A class that the lab provides, such as a client that wraps the submission's clerk. */
interface ProvidedClass {
  /**
   * A Go file without a package clause. It declares a function `new<ClassName>`, and imports the submission's packages
   * by paths such as `course/kvsrv1`. All files of one table share a package.
   */
  source: string;
  /** If the submission can't be built with this class, only the tests that use it fail. */
  isOptional?: true;
}

/**
 * A server or client class. A server's constructor receives its arguments by type: its peers, its group, its persister,
 * and two ints (its number and `maxraftstate`). It returns its RPC receivers, including its Raft. A client's
 * constructor has no parameters. It returns a value with a method for each operation, whose arguments and results are
 * passed as JSON.
 */
export type GoClass = Constructed | ProvidedClass;

/** Maps one service to its names in Go. */
export interface GoService {
  /** The classes, keyed by their names in the service's definition. */
  classes: Readonly<Record<string, GoClass>>;
  /** The type that receives the clients' requests, such as `KVServer`. */
  receiver: string;
  /** The lab's name for each method of the receiver. A trace shows any other RPC under the submission's name for it. */
  methods: Readonly<Record<string, string>>;
  /**
   * The methods that tests must find even if a student renames them: the package of their handlers, and for each method
   * a word that the name of its handler or of its request type contains.
   */
  steps?: { package: string; words: Readonly<Record<string, string>> };
  /** The lab's name for each field of these methods' arguments and replies. */
  fields: Readonly<Record<string, string>>;
}

/** Returns the table with the submission's own names for its steps, or what the kit lacks, to complete "raftlab …". */
export function withOwnMethods(
  table: GoService,
  filesIn: (folder: string) => readonly GoOutline[],
): GoService | string {
  if (table.steps === undefined) return table;
  const files = filesIn(table.steps.package);
  const handlers = files.flatMap(({ functions }) => functions).filter(({ request }) => request !== "");
  // A package without handlers is unfinished, and fails the tests.
  if (handlers.length === 0) return table;
  const isCalled = (name: string): boolean => files.some(({ text }) => text.includes(`${name.split(".")[1]}"`));
  const methods = { ...table.methods };
  for (const [method, word] of Object.entries(table.steps.words)) {
    const like = (key: "name" | "request"): string[] =>
      handlers.filter((each) => each[key].toLowerCase().includes(word)).map(({ name }) => name);
    const usual = `${table.receiver}.${method}`;
    const found = [...like("name").filter((name) => name === usual), ...like("name"), ...like("request")];
    const own = found.find(isCalled) ?? found.at(0);
    if (own === undefined)
      return `finds no RPC like ${usual} in ${table.steps.package}, which its tests delay and drop`;
    if (own === usual) continue;
    methods[own] = methods[method];
    delete methods[method];
  }
  return { ...table, methods };
}

export function optionalClassesOf({ classes }: GoService): string[] {
  return Object.keys(classes).filter((name) => "isOptional" in classes[name]);
}

export function withoutClasses(table: GoService, names: readonly string[]): GoService {
  return {
    ...table,
    classes: Object.fromEntries(Object.entries(table.classes).filter(([name]) => !names.includes(name))),
  };
}
