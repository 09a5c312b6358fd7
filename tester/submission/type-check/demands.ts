/**
 * Lists the classes that a submission must export for each role. A role is either "raft", which needs only the
 * replica's class, or the description of a service, which needs its servers and clients.
 */
import { clientsOf, serversOf, type ReplicaClass, type RoleInterface } from "../../engine/runtime/entries";
import { REPLICA_METHODS } from "../../engine/trace/replica-methods";

/** A required class. `type` names its type in required-classes.ts or in {@link interfacesSource}. */
export interface RequiredClass {
  file: string;
  className: string;
  type: string;
}

/** `newType` names the type of the constructor. */
export interface RequiredExport extends RequiredClass {
  newType: string;
}

export function listRequiredExports(role: RoleInterface, { file, className }: ReplicaClass): readonly RequiredExport[] {
  if (role === "raft") return [{ file, className, type: "Replica", newType: "NewReplica" }];
  const constructorPrefix = role.hasGroups ? "NewGroup" : "New";
  return [
    ...serversOf(role).map(([, each]) => ({
      ...each,
      // A plain server is one without a replica.
      type: each.isPlain ? "PlainServer" : "Server",
      newType: `${constructorPrefix}Server`,
    })),
    ...clientsOf(role).map(([module, each]) => ({ ...each, type: module, newType: `${constructorPrefix}Clerk` })),
  ];
}

/**
 * Returns the source of the interfaces for a replica, for the server that holds it, and for each client of the service.
 * They deliberately declare methods rather than function-typed properties, so that TypeScript lets a submission narrow
 * an argument, as in `start(command: MyCommand)`.
 */
export function interfacesSource(role: RoleInterface): string {
  const replica = Object.entries(REPLICA_METHODS).map(([name, { takes, returns, isOptional }]) =>
    methodSource(isOptional ? `${name}?` : name, takes, returns),
  );
  const clients = (role === "raft" ? [] : clientsOf(role)).flatMap(([module, { operations }]) => {
    const methods = Object.entries(operations).map(([op, { takes, returns }]) =>
      methodSource(op, Object.entries(takes), `Promise<${returns}>`),
    );
    return [`export interface ${module} {`, ...methods, "}"];
  });
  return [
    'import type { Json, RaftState, StartResult } from "raftlab";',
    `export interface Replica { ${replica.join(" ")} }`,
    // `replica` is a placeholder for the field name that the protocol specifies.
    "export interface Server { readonly replica: Replica; kill(): void; }",
    ...clients,
  ].join("\n");
}

function methodSource(name: string, takes: readonly (readonly [string, string])[], returns: string): string {
  return `${name}(${takes.map(([parameter, type]) => `${parameter}: ${type}`).join(", ")}): ${returns};`;
}
