/**
 * The replica's interface as one table. Trace events, mailbox events, realms, the type check, `raftlab live` and the
 * debugger are all derived from it (docs/internals/changing-the-kit.md#add-a-method-to-the-replica).
 *
 * An interface can't replace the table, because realms and the trace reader need it at run time. Each method is a kind
 * of event: one kind for all would be simpler, but would change stored traces and laws' handlers.
 */

/**
 * The allowed argument types, and how a trace and the mailbox represent each. A number must be a non-negative integer.
 */
export interface ArgumentForms {
  number: number;
  string: string;
  boolean: boolean;
  /** JSON is passed in serialized form. */
  Json: string;
}

/** One parameter. Its name is also the name of its field in a trace. */
export type MethodParameter = readonly [name: string, type: keyof ArgumentForms];

export interface ReplicaMethod {
  /** At most four parameters. */
  takes: readonly MethodParameter[];
  /**
   * `void`, or a type from api.ts. A realm reports the return value only if an effect, such as `started`, exists to
   * carry it.
   */
  returns: string;
  /** True if only some lab parts need the method. A replica that lacks the method fails when it is first called. */
  isOptional: boolean;
}

/** The methods that every protocol's replica has. RPC handlers aren't listed, because each program names its own. */
export const REPLICA_METHODS = {
  /** The return value is recorded as a `started` event. */
  start: { takes: [["command", "Json"]], returns: "StartResult", isOptional: false },
  /** The realm calls this after each event, and records a `state` event if the result has changed. */
  getState: { takes: [], returns: "RaftState", isOptional: false },
  /** If the replica runs under a service, the call goes to the service's server. */
  kill: { takes: [], returns: "void", isOptional: false },
  /** The tester, acting as the service, gives Raft a snapshot of all entries up to and including `index`. */
  snapshot: {
    takes: [
      ["index", "number"],
      ["snapshot", "string"],
    ],
    returns: "void",
    isOptional: true,
  },
} as const satisfies Readonly<Record<string, ReplicaMethod>>;

/** The methods whose calls are events. Each name is also an event kind in traces and in the mailbox. */
export type CalledMethod = Exclude<keyof typeof REPLICA_METHODS, "getState">;

type FormsOfArguments<Takes extends readonly MethodParameter[]> = {
  -readonly [I in keyof Takes]: ArgumentForms[Takes[I][1]];
};

/** A call in the mailbox: `["snapshot", 7, "…"]`. */
export type MethodCall = {
  [Name in CalledMethod]: [kind: Name, ...FormsOfArguments<(typeof REPLICA_METHODS)[Name]["takes"]>];
}[CalledMethod];

/** A call in a trace: `{ kind: "snapshot", server: 0, index: 7, snapshot: "…" }`. */
export type MethodCalled = {
  [Name in CalledMethod]: { kind: Name; server: number } & {
    [Each in (typeof REPLICA_METHODS)[Name]["takes"][number] as Each[0]]: ArgumentForms[Each[1]];
  };
}[CalledMethod];
