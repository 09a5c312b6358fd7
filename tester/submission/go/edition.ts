/** Tells which edition of the course a submission was written for, and which labs the kit can take of it. */
import { posix } from "node:path";
import type { RoleInterface } from "../../engine/realm/entries";
import type { SubmittedFile } from "../taken";
import { RAFT_FOLDERS, SERVICE_FOLDERS } from "./packages";
import type { GoTarget } from "./plan";
import type { GoService } from "./service-table";

/** The first year of each run of editions that have the same packages. */
export type Edition = 2020 | 2021 | 2025;

/** Returns the folder of Raft. In a submission without one, it is where that folder would be. */
export function raftFolderIn(files: readonly SubmittedFile[]): string {
  const folders = files.map(({ name }) => posix.dirname(name));
  const rafts = folders.filter((_, i) => files[i].name.endsWith("/raft.go"));
  const service = folders.find((folder) => SERVICE_FOLDERS.includes(posix.basename(folder))) ?? "";
  const usual = rafts.find((folder) => RAFT_FOLDERS.includes(posix.basename(folder)));
  return usual ?? rafts[0] ?? posix.join(posix.dirname(service), RAFT_FOLDERS[0]);
}

export function editionOf(files: readonly SubmittedFile[]): Edition {
  const has = (pattern: RegExp, among = files): boolean => among.some(({ text }) => pattern.test(text));
  const folder = raftFolderIn(files);
  const raft = files.filter(({ name }) => posix.dirname(name) === folder);
  // From 2025 on, the persister lies outside of the student's package.
  if (raft.length === 0 || has(/"[^"\n]*\/tester1"/, raft)) return 2025;
  // The edition of 2020 has relative imports, and no snapshots in its ApplyMsg.
  return has(/"\.\.\/labrpc"/) || !has(/\bSnapshotValid\b/) ? 2020 : 2021;
}

/** Returns what to build for a role, or why this edition can't take it. The reason completes "raftlab …". */
export function targetOf(role: RoleInterface, edition: Edition): { target: GoTarget } | { gap: string } {
  if (role === "raft") return { target: role };
  const table = role.languages?.go as GoService | undefined;
  if (table !== undefined)
    return edition === 2025 ? { target: table } : { gap: "takes this lab in Go only in the editions from 2025 on" };
  if (role.name !== "kv") return { gap: "doesn't take this lab in Go" };
  return edition === 2025 ? { gap: "can't take Labs 3A and 3B in the editions from 2025 on" } : { target: "kv" };
}
