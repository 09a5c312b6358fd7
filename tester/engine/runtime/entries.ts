/** A submission's entry points: the files and classes that its protocol and its service require. */

export type { Role } from "../trace/event";

/** Describes the replica class that every server runs. It is plain data, so that it can be passed into a realm. */
export interface ReplicaClass {
  /** The file that exports the class, such as `raft.ts`. */
  file: string;
  /** The class's name, such as `Raft`. RPCs name its methods as `Raft.x`. */
  className: string;
  /** The field in which a service's server stores its replica. */
  field: string;
  /** The fields to report when a run is inspected, and the field that holds the log. */
  fields: readonly string[];
  log: string;
  /**
   * Set in a program that has no secret code, such as a substitute file or a bug hunt. Only then are all fields
   * reported.
   */
  showsAllFields?: boolean | undefined;
  /** The RPC handlers that most programs have, named as in the paper. */
  handlers: readonly string[];
  /**
   * The handlers of other protocols, used to detect a class that was written for a different lab: it has all of another
   * protocol's handlers and none of this protocol's.
   */
  others: Readonly<Record<string, readonly string[]>>;
}

export interface ProtocolInterface {
  name: string;
  replica: ReplicaClass;
}

/** A class that a submission must export. */
export interface ExportedClass {
  /** The file's path relative to the submission's root, such as `server.ts` or `queue/server.ts`. */
  file: string;
  /** The name under which the file exports the class. */
  className: string;
  /** @internal For one of a service's other classes: if its file is missing, only the tests that use it fail. */
  isOptional?: true | undefined;
}

/** The class of a service's server. */
export interface ServerClass extends ExportedClass {
  /** True if the server has no replica. Such a server doesn't need `kill`. */
  isPlain?: true | undefined;
}

/** A client class and its operations. */
export interface ClientClass extends ExportedClass {
  operations: Readonly<Record<string, OperationSignature>>;
}

/** One method of a clerk. Types are written as in TypeScript, and may use `Json`. */
export interface OperationSignature {
  /** The type of each parameter, in order: `{ key: "string", version: "number" }`. Defaults to no parameters. */
  takes: Readonly<Record<string, string>>;
  /** The type of the result, without `Promise`. The default is `void`. */
  returns: string;
  /**
   * True if the operation changes the state. No reply may be sent until a majority has stored it and a server has
   * applied it.
   */
  isWrite: boolean;
}

/** The classes that a submission must export for a service. As plain data, it can be passed to processes and realms. */
export interface ServiceInterface {
  /** The service's name, which is also the `role` of its runs. */
  name: string;
  server: ServerClass;
  clerk: ExportedClass;
  operations: Readonly<Record<string, OperationSignature>>;
  /** This field and the following ones are copied from the service's definition (course/service.ts). */
  otherServers?: Readonly<Record<string, ServerClass>> | undefined;
  otherClients?: Readonly<Record<string, ClientClass>> | undefined;
  hasGroups?: true | undefined;
  neverTwice?: readonly string[] | undefined;
  tellsLayers?: true | undefined;
  languages?: Readonly<Record<string, unknown>> | undefined;
}

/** Returns a service's server classes, each with the name under which a compiled submission exports its module. */
export function serversOf({ server, otherServers = {} }: ServiceInterface): [module: string, ServerClass][] {
  return [
    ["server", server],
    ...Object.entries(otherServers).map(([name, each]): [string, ServerClass] => [`server_${name}`, each]),
  ];
}

/** Returns a service's client classes, each with the name under which a compiled submission exports its module. */
export function clientsOf({ clerk, operations, otherClients = {} }: ServiceInterface): [module: string, ClientClass][] {
  return [
    ["client", { ...clerk, operations }],
    ...Object.entries(otherClients).map(([name, each]): [string, ClientClass] => [`client_${name}`, each]),
  ];
}

export function filesOf(service: ServiceInterface): string[] {
  return [...new Set([...serversOf(service), ...clientsOf(service)].map(([, { file }]) => file))];
}

/** The code that a role requires: the replica alone, or a service on top of it. */
export type RoleInterface = "raft" | ServiceInterface;

/** Returns the submission's entry files for a role. */
export function entriesOf(role: RoleInterface, { file }: ReplicaClass): readonly string[] {
  return role === "raft" ? [file] : filesOf(role);
}

/** Returns a role without the optional classes whose files a submission lacks. */
export function withoutMissingClasses(
  role: RoleInterface,
  files: { findByName(file: string): unknown },
): RoleInterface {
  if (role === "raft") return role;
  const present = <Class extends ExportedClass>(classes: Readonly<Record<string, Class>> = {}): Record<string, Class> =>
    Object.fromEntries(
      Object.entries(classes).filter(([, { file, isOptional }]) => !isOptional || files.findByName(file)),
    );
  return { ...role, otherServers: present(role.otherServers), otherClients: present(role.otherClients) };
}

/**
 * The file with a student's answer to a bug hunt. If a program has this file, the tester doesn't explain its failures.
 */
export const HUNT_FILE = "hunt.ts";

/** The esbuild namespace of the submission's files. Paths in it are relative, so that no host path leaks into a run. */
export const OWN = "submission";

/** The prefix of the submission's own files in the source map. */
export const OWN_SOURCE = `${OWN}:`;

/** The file names under which the scripts run. inside/stack.ts keeps only the frames of the submission's script. */
export const SUBMISSION_NAME = "submission.js";
export const INSIDE_NAME = "inside.js";

/**
 * A script that runs between the kit's script and the submission's. It removes the kit's entry points from the global
 * object before the submission can reach them.
 */
export const TAKE_ENTRY_POINTS = `(() => {
  "use strict";
  const key = Symbol.for("raftlab.inside");
  const doors = globalThis[key];
  delete globalThis[key];
  return doors;
})()`;
