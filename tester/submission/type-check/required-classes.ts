/**
 * The types of the classes that a submission must export. The type check compares the submission's classes with them.
 * demands.ts generates the types of a replica, its server and a clerk from their tables.
 */
import type { ApplyCh, Connect, Peer, Persister } from "../../api";

/** A server without a replica has no required members. It needs only the handlers that its clients call. */
export type PlainServer = object;

export type NewReplica = new (peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) => unknown;
export type NewServer = new (
  servers: readonly Peer[],
  me: number,
  persister: Persister,
  maxRaftState: number,
) => unknown;
export type NewGroupServer = new (
  servers: readonly Peer[],
  me: number,
  persister: Persister,
  maxRaftState: number,
  group: string,
  connect: Connect,
) => unknown;
export type NewGroupClerk = new (servers: readonly Peer[], connect: Connect) => unknown;
export type NewClerk = new (servers: readonly Peer[]) => unknown;
