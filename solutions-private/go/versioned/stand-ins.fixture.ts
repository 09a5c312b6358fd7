/** A version of the reference that uses every name that the course provides, and prints the results of stand-ins/services/. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { standInFile, usesOfNames } from "../right-forms.fixture";
import type { GoChange } from "../wrong-forms";
import { group, lock, rsm, shardClerk } from "./form-files";
import { writeRepository } from "./forms.fixture";

const CHANGES: readonly GoChange[] = [
  usesOfNames("kvraft1/rsm"),
  usesOfNames("shardkv1", "kvtest1", "shardkv1/shardcfg"),
  standInFile("kvsrv1/lock/checks.go", "services/lock.go"),
  lock("\treturn &Lock{", "begin(ck)\nreturn &Lock{"),
  standInFile("kvraft1/rsm/checks.go", "services/rsm.go"),
  rsm("\trsm := &RSM{", "if _, isGroup := sm.(interface{ IsGroup() }); !isGroup { begin(sm) }\nrsm := &RSM{"),
  standInFile("shardkv1/shardgrp/checks.go", "services/server.go"),
  group("kv.rsm.Raft()}\n}", "kv.rsm.Raft(), &Probe{servers, gid, me}}\n}\nfunc (kv *KVServer) IsGroup() {}"),
  standInFile("shardkv1/checks.go", "services/clerk.go"),
  shardClerk("\treturn &Clerk{", "begin(clnt, sck)\nreturn &Clerk{"),
];

/** Writes the form without its message packages, so that it uses the kit's. */
export function writeChecks(folder: string): string {
  writeRepository(2026, folder, CHANGES);
  for (const name of ["kvsrv1/rpc", "shardkv1/shardgrp/shardrpc"])
    rmSync(join(folder, "src", name), { recursive: true });
  return folder;
}
