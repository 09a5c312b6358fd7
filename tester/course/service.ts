/**
 * Defines a service: the classes that students build on their replica, and the model that checks their results.
 *
 * A course's own lab needs its own classes and operations. So a service is plain data, which the compiler, the type
 * check and the realm all read.
 */
import { UsageError } from "../base/usage-error";
import type { Json } from "../engine/trace/json-value";
import type {
  ClientClass,
  ExportedClass,
  OperationSignature,
  ServerClass,
  ServiceInterface,
} from "../engine/runtime/entries";
import type { Law } from "../laws/law";
import { linearizableAs, type ServiceModel } from "../laws/service-model";
import type { ServiceTables } from "../submission/language-list";
import {
  checkDefinition,
  checkValue,
  FUNCTION,
  isObject,
  listField,
  matching,
  NAME,
  OBJECT,
  optional,
  TEXT,
  FLAG,
  recordField,
  TRUE_OR_OMITTED,
  type FieldRule,
} from "./definition";
import type { Abilities } from "./scenario";
import { isLaw } from "./lab-law";
import type { Walk } from "./traits";

/** A client's operations, keyed by method name. */
type Signatures = Readonly<Record<string, Partial<OperationSignature>>>;

/** The definition of a service. */
export interface ServiceDefinition<State> {
  /** The service's name in traces, such as `kv`. Each service in a course needs a distinct name. */
  name: string;
  /**
   * The server's class. It is constructed with `(servers, me, persister, maxRaftState)`, and holds its replica unless
   * `isPlain` is set.
   */
  server: ServerClass;
  /** The clerk's class. It is constructed with `(servers)` and has an async method for each operation. */
  clerk: ExportedClass;
  /** The clerk's operations, keyed by method name. */
  operations: Signatures;
  /**
   * Allows the service's scenarios to have `groups`. A server's constructor then gets only its own group as `servers`,
   * and two more arguments: the group's name, and `connect`, which looks up any server by a name such as `S4`. A
   * client's constructor gets the first group as `servers`, and `connect`.
   */
  hasGroups?: true;
  /** Additional server classes. A group selects one by name with `runs`. */
  otherServers?: Readonly<Record<string, ServerClass>>;
  /** Additional client classes. A scenario creates one by name with `clients.other`. */
  otherClients?: Readonly<Record<string, ExportedClass & { operations: Signatures }>>;
  /** The network never delivers a request to one of these methods twice: `["Queue.pop"]`. */
  neverTwice?: readonly string[];
  /** Makes each failure report say which layer is at fault: the replica, or the service above it. */
  tellsLayers?: true;
  /**
   * Allows audits to redeliver old client requests, and to require answers once all faults end: to reads, to the
   * operations of `otherClients`, and to the writes of the service's `walk`. The default is true if the service has a
   * `walk`.
   */
  outlastsFaults?: boolean;
  /** @internal See `Abilities.mayGiveUp`. */
  mayGiveUp?: Abilities["mayGiveUp"];
  /** The model against which the clerks' history must be linearizable, or a law that checks the results itself. */
  model: ServiceModel<State> | Law;
  /** The operations for walks, audits and `raftlab search`. None of them may wait for another client. */
  walk?: Walk;
  /** The service's names in each language other than TypeScript that students may use. */
  languages?: ServiceTables;
}

/** A service that lab parts can use. */
export interface Service {
  /** @internal The classes that a submission must export. */
  interface: ServiceInterface;
  /** The law that checks the clerks' results. */
  law: Law;
  /** @internal Copied from the definition. */
  walk: Walk | undefined;
  /** @internal Copied from the definition. The default is true if it has a `walk`. */
  outlastsFaults: boolean;
  /** @internal Copied from the definition. */
  mayGiveUp?: Abilities["mayGiveUp"];
}

const IDENTIFIER = matching(/^[A-Za-z]\w*$/, "made of letters and digits");

const FIELDS: Readonly<Record<keyof ServiceDefinition<Json>, FieldRule>> = {
  name: {
    wanted: `${NAME.wanted}, and neither "raft" nor "clerk"`,
    fits: (name) => NAME.fits(name) && name !== "raft" && name !== "clerk",
  },
  server: OBJECT,
  clerk: OBJECT,
  operations: OBJECT,
  hasGroups: TRUE_OR_OMITTED,
  otherServers: optional(OBJECT),
  otherClients: optional(OBJECT),
  neverTwice: optional(listField("methods such as Queue.pop", (method) => /^\w+\.\w+$/.test(String(method)))),
  tellsLayers: TRUE_OR_OMITTED,
  outlastsFaults: optional(FLAG),
  mayGiveUp: optional(FUNCTION),
  model: OBJECT,
  walk: optional(OBJECT),
  languages: optional(OBJECT),
};

const CLASS_FIELDS = {
  file: matching(/^([a-z0-9_-]+\/)*[a-z0-9_-]+\.ts$/, "a lowercase file name such as server.ts"),
  className: IDENTIFIER,
  isOptional: TRUE_OR_OMITTED,
};

const SIGNATURE_FIELDS: Readonly<Record<keyof OperationSignature, FieldRule>> = {
  takes: optional(recordField(`the type of each parameter, as in { key: "string" }`, TEXT.fits)),
  returns: optional(TEXT),
  isWrite: optional(FLAG),
};

const MODEL_FIELDS: Readonly<Record<keyof ServiceModel<Json>, FieldRule>> = {
  initial: {
    wanted: "JSON (no Map or Set)",
    fits: (value) => value !== undefined && !(value instanceof Map || value instanceof Set),
  },
  step: FUNCTION,
  partOf: optional(FUNCTION),
  isUncertain: optional(FUNCTION),
};

/** Defines a service. A lab part that uses it runs the submission's server and clerk instead of its bare replica. */
export function service<State>(definition: ServiceDefinition<State>): Service {
  const owner = typeof definition?.name === "string" ? `the service "${definition.name}"` : "a service";
  checkDefinition(owner, definition, FIELDS);
  const { name, server, clerk, model, walk, hasGroups, otherServers, otherClients, neverTwice, tellsLayers } =
    definition;
  checkServer(owner, "the server", server);
  checkDefinition(`the clerk of ${owner}`, clerk, CLASS_FIELDS);
  if (!isLaw(model)) checkDefinition(`the model of ${owner}`, model, MODEL_FIELDS);
  for (const kind of Object.keys({ ...otherServers, ...otherClients }))
    checkValue(owner, "the name of a class", kind, IDENTIFIER);
  for (const [kind, each] of Object.entries(otherServers ?? {})) checkServer(owner, `the server "${kind}"`, each);
  const clients = Object.entries(otherClients ?? {}).map(([kind, each]): [string, ClientClass] => {
    checkDefinition(`the client "${kind}" of ${owner}`, each, { ...CLASS_FIELDS, operations: OBJECT });
    return [kind, { ...each, operations: withDefaults(owner, each.operations) }];
  });
  const others = {
    hasGroups,
    otherServers,
    otherClients: otherClients && Object.fromEntries(clients),
    neverTwice,
    tellsLayers,
    languages: definition.languages,
  };
  return {
    interface: { name, server, clerk, operations: withDefaults(owner, definition.operations), ...others },
    law: isLaw(model) ? model : linearizableAs(model),
    walk,
    outlastsFaults: definition.outlastsFaults ?? walk !== undefined,
    mayGiveUp: definition.mayGiveUp,
  };
}

function checkServer(owner: string, which: string, server: ServerClass): void {
  checkDefinition(`${which} of ${owner}`, server, { ...CLASS_FIELDS, isPlain: TRUE_OR_OMITTED });
  if (["Raft", "Replica"].includes(server.className))
    throw new UsageError(`In ${owner}, ${which} can't have the same name as its replica's class.`);
}

function withDefaults(owner: string, signatures: Signatures): Record<string, OperationSignature> {
  const operations = Object.entries(signatures).map(([op, signature]) => {
    checkValue(owner, "the name of an operation", op, IDENTIFIER);
    checkDefinition(`the operation ${op} of ${owner}`, signature, SIGNATURE_FIELDS);
    const { takes = {}, returns = "void", isWrite = false } = signature;
    return [op, { takes, returns, isWrite }] as const;
  });
  return Object.fromEntries(operations);
}

export function isService(value: unknown): value is Service {
  return isObject(value) && isObject(value.interface) && isLaw(value.law);
}
