/** Defines a service: the classes that students build on their replica, and the model that judges their answers. */
import { UsageError } from "../base/usage-error";
import type { Json } from "../api";
import type { ExportedClass, OperationSignature, ServiceInterface } from "../engine/realm/entries";
import type { Law } from "../laws/law";
import { linearizableAs, type ServiceModel } from "../laws/service-model";
import {
  checkDefinition,
  checkValue,
  FUNCTION,
  isObject,
  matching,
  NAME,
  OBJECT,
  optional,
  TEXT,
  type Rule,
} from "./definition";
import { isLaw } from "./lab-law";

/** The name of an operation, followed by its arguments: `["put", "x", "1"]`. */
type Call = readonly [op: string, ...args: Json[]];

/** What the clerks ask for in the random walks of `raftlab search`. */
export interface Walk {
  /** A read that shows the writes before it. */
  read: Call;
  /** Returns a write that can be told from all others by the given text. */
  write(unique: string): Call;
}

/** What a course says about a service. */
export interface ServiceDefinition<State> {
  /** The name in traces: `kv`. Two different services of a course need different names. */
  name: string;
  /** The server's class. It is constructed with `(servers, me, persister, maxRaftState)` and holds its replica. */
  server: ExportedClass;
  /** The clerk's class. It is constructed with `(servers)` and has an async method for each operation. */
  clerk: ExportedClass;
  /** What a clerk can be asked, by the name of its method. */
  operations: Readonly<Record<string, Partial<OperationSignature>>>;
  /** The model against which the clerks' history must be linearizable, or a law that judges the answers itself. */
  model: ServiceModel<State> | Law;
  /** Allows `raftlab search` in the lab parts of this service. */
  walk?: Walk;
}

/** A service that lab parts can name. */
export interface Service {
  /** @internal What a submission must export. */
  interface: ServiceInterface;
  /** The law that judges the clerks' answers. */
  law: Law;
  /** @internal As in the definition. */
  walk: Walk | undefined;
}

const IDENTIFIER = matching(/^[A-Za-z]\w*$/, "a name of letters and digits");

const FIELDS: Readonly<Record<keyof ServiceDefinition<Json>, Rule>> = {
  name: {
    wanted: `${NAME.wanted}, and neither "raft" nor "clerk"`,
    fits: (name) => NAME.fits(name) && name !== "raft" && name !== "clerk",
  },
  server: OBJECT,
  clerk: OBJECT,
  operations: OBJECT,
  model: OBJECT,
  walk: optional(OBJECT),
};

const CLASS = { file: matching(/^[a-z0-9_-]+\.ts$/, "a lowercase file name such as server.ts"), className: IDENTIFIER };

const SIGNATURE: Readonly<Record<keyof OperationSignature, Rule>> = {
  takes: optional({
    wanted: `the type of each parameter, as in { key: "string" }`,
    fits: (takes) => isObject(takes) && Object.values(takes).every(TEXT.fits),
  }),
  returns: optional(TEXT),
  isWrite: optional({ wanted: "true or false", fits: (value) => typeof value === "boolean" }),
};

const MODEL: Readonly<Record<keyof ServiceModel<Json>, Rule>> = {
  initial: {
    wanted: "JSON (no Map or Set)",
    fits: (value) => value !== undefined && !(value instanceof Map || value instanceof Set),
  },
  step: FUNCTION,
  partOf: optional(FUNCTION),
  isUncertain: optional(FUNCTION),
};

/** Defines a service. A lab part that names it runs the submission's server and clerk in place of its bare replica. */
export function service<State>(definition: ServiceDefinition<State>): Service {
  const owner = typeof definition?.name === "string" ? `the service "${definition.name}"` : "a service";
  checkDefinition(owner, definition, FIELDS);
  const { name, server, clerk, model, walk } = definition;
  checkDefinition(`the server of ${owner}`, server, CLASS);
  checkDefinition(`the clerk of ${owner}`, clerk, CLASS);
  if (["Raft", "Replica"].includes(server.className))
    throw new UsageError(`In ${owner}, the server can't have the name of its replica's class.`);
  if (!isLaw(model)) checkDefinition(`the model of ${owner}`, model, MODEL);
  const operations = Object.entries(definition.operations).map(([op, signature]) => {
    checkValue(owner, "the name of an operation", op, IDENTIFIER);
    checkDefinition(`the operation ${op} of ${owner}`, signature, SIGNATURE);
    const { takes = {}, returns = "void", isWrite = false } = signature;
    return [op, { takes, returns, isWrite }] as const;
  });
  return {
    interface: { name, server, clerk, operations: Object.fromEntries(operations) },
    law: isLaw(model) ? model : linearizableAs(name, model),
    walk,
  };
}

export function isService(value: unknown): value is Service {
  return isObject(value) && isObject(value.interface) && isLaw(value.law);
}
