/** Where a submission begins, and what its protocol demands there. */

export type { Role } from "../trace/event";

/** The class of which every server runs one, as its protocol demands it: plain data, which crosses into a realm. */
export interface ReplicaClass {
  /** `raft.ts` */
  file: string;
  /** `Raft`; its methods are called as `Raft.x`. */
  className: string;
  /** The field of a service's server that holds it. */
  field: string;
  /** Fields that are told where somebody inspects a run, and the one that holds the log. */
  fields: readonly string[];
  log: string;
  /** Handlers that most programs have, under the papers' names. */
  handlers: readonly string[];
  /** Other protocols by their handlers: a class that has all of these, and none of its own, solves another lab. */
  others: Readonly<Record<string, readonly string[]>>;
}

/** A protocol, as far as a submission has to meet it. */
export interface ProtocolInterface {
  name: string;
  replica: ReplicaClass;
}

/** A class that a submission must export. */
export interface ExportedClass {
  /** The file, from the top of the submission: `server.ts`, `queue/server.ts`. */
  file: string;
  /** The name under which the file exports it. */
  className: string;
}

/** The class of a service's server. */
export interface ServerClass extends ExportedClass {
  /** The server holds no replica, and needs no `kill`. */
  isPlain?: true | undefined;
}

/** The class of a client, and what it can be asked. */
export interface ClientClass extends ExportedClass {
  operations: Readonly<Record<string, OperationSignature>>;
}

/** One method of a clerk. Types are written as in TypeScript, and may use `Json`. */
export interface OperationSignature {
  /** The type of each parameter, in order: `{ key: "string", version: "number" }`. There are none by default. */
  takes: Readonly<Record<string, string>>;
  /** The type of the result, without `Promise`. The default is `void`. */
  returns: string;
  /** The operation changes the state, so its answer must wait until a majority has it and a server has applied it. */
  isWrite: boolean;
}

/** What a submission must export for a service. It is plain data, which crosses into other processes and realms. */
export interface ServiceInterface {
  /** The service's name, which is the role of its runs. */
  name: string;
  /** The server's class. */
  server: ServerClass;
  /** The clerk's class. */
  clerk: ExportedClass;
  /** The clerk's methods. */
  operations: Readonly<Record<string, OperationSignature>>;
  /** These and the following are as in the service's definition (course/service.ts). */
  otherServers?: Readonly<Record<string, ServerClass>> | undefined;
  otherClients?: Readonly<Record<string, ClientClass>> | undefined;
  hasGroups?: true | undefined;
  neverTwice?: readonly string[] | undefined;
  tellsLayers?: true | undefined;
  languages?: Readonly<Record<string, unknown>> | undefined;
}

/** The classes of a service's servers, by the names under which a compiled submission exports their modules. */
export function serversOf({ server, otherServers = {} }: ServiceInterface): [module: string, ServerClass][] {
  return [
    ["server", server],
    ...Object.entries(otherServers).map(([name, each]): [string, ServerClass] => [`server_${name}`, each]),
  ];
}

/** The same for its clients. */
export function clientsOf({ clerk, operations, otherClients = {} }: ServiceInterface): [module: string, ClientClass][] {
  return [
    ["client", { ...clerk, operations }],
    ...Object.entries(otherClients).map(([name, each]): [string, ClientClass] => [`client_${name}`, each]),
  ];
}

/** The files from which a service is loaded. */
export function filesOf(service: ServiceInterface): string[] {
  return [...new Set([...serversOf(service), ...clientsOf(service)].map(([, { file }]) => file))];
}

/** What a role demands: the replica alone, or a service on it. */
export type RoleInterface = "raft" | ServiceInterface;

/** The files in which a submission begins. */
export function entriesOf(role: RoleInterface, { file }: ReplicaClass): readonly string[] {
  return role === "raft" ? [file] : filesOf(role);
}

/** The answer of a student who hunts a bug: where it lies beside a program, the tester explains no failure of that. */
export const HUNT_FILE = "hunt.ts";

/** Namespace of the submission's own files: its paths are relative to its folder, so no path of the host gets in. */
export const OWN = "submission";

/** The prefix of the submission's own files in the source map. */
export const OWN_SOURCE = `${OWN}:`;

/** Names under which the scripts run. inside/stack.ts keeps the frames of the submission's alone. */
export const SUBMISSION_NAME = "submission.js";
export const INSIDE_NAME = "inside.js";

/** Runs between the two scripts: it takes what the kit's has left for the host, so that the submission can't. */
export const TAKE_DOORS = `(() => {
  "use strict";
  const key = Symbol.for("raftlab.inside");
  const doors = globalThis[key];
  delete globalThis[key];
  return doors;
})()`;
