/** Helpers that define changes to the reference's files, for its buggy and correct versions. */
import type { GoChange } from "../wrong-forms";

const inFile =
  (file: string) =>
  (find: string, replace: string): GoChange => [file, find, replace];

export const messages = inFile("kvsrv1/rpc/rpc.go");
export const table = inFile("kvsrv1/table/table.go");
export const storeClerk = inFile("kvsrv1/client.go");
export const lock = inFile("kvsrv1/lock/lock.go");
export const rsm = inFile("kvraft1/rsm/rsm.go");
export const finder = inFile("kvraft1/leader/finder.go");
export const replica = inFile("kvraft1/server.go");
export const replicaClerk = inFile("kvraft1/client.go");
export const moveMessages = inFile("shardkv1/shardgrp/shardrpc/shardrpc.go");
export const shard = inFile("shardkv1/shardgrp/shard.go");
export const group = inFile("shardkv1/shardgrp/server.go");
export const groupClerk = inFile("shardkv1/shardgrp/client.go");
export const controller = inFile("shardkv1/shardctrler/shardctrler.go");
export const shardClerk = inFile("shardkv1/client.go");

/** Adds packages to the imports of one of these files. */
export function importing(file: ReturnType<typeof inFile>, ...packages: string[]): GoChange {
  return file("import (", ["import (", ...packages.map((name) => `\t"${name}"`)].join("\n"));
}
