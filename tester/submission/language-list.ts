/**
 * Names the languages besides TypeScript, and the tables in which a lab describes its service in each. The core knows
 * nothing else about them.
 */

export const GO = { id: "go", name: "Go", ending: ".go", entryFile: "raft.go" } as const;

export const LANGUAGES = [GO];

export type LanguageId = (typeof LANGUAGES)[number]["id"];

/** A lab's description of its service in each of these languages: the packages, constructors and RPC names. */
export type ServiceTables = { readonly go?: GoService };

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
