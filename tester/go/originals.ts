/** The declarations in the course's own files that the tests rely on, and that a student may have changed. */
import { posix } from "node:path";
import type { BuildWarning } from "../engine/realm/program";
import type { SubmittedFile } from "../submission/file-selection";
import type { Mention } from "./file-summary";
import { GIVEN_FILES, PERSISTER_FILE, TESTER_FOLDER } from "./packages";
import { SKELETONS } from "./skeletons/skeletons";

export const PERSISTER_READS = ["ReadRaftState", "ReadSnapshot", "RaftStateSize", "SnapshotSize"];

/** The rest of these packages is the student's to change, since only the student's own code uses it. */
const RELIED_ON: ReadonlyMap<string, readonly string[]> = new Map([
  ["kvsrv1/rpc", ["OK", "ErrNoKey", "ErrVersion", "ErrMaybe"]],
  ["shardkv1/shardcfg", ["NShards", "NumFirst", "Gid1", "Key2Shard"]],
]);

/** Returns the path of the kit's version of a file, and the names to compare, if it is one of the course's. */
export function originalOf({ name }: SubmittedFile): { path: string; names: readonly string[] } | undefined {
  if (posix.basename(name) === PERSISTER_FILE) {
    const methods = [...SKELETONS.flatMap(({ persister }) => persister?.saves ?? []), ...PERSISTER_READS];
    return { path: `${TESTER_FOLDER}/${PERSISTER_FILE}`, names: methods.map((method) => `Persister.${method}`) };
  }
  const found = [...RELIED_ON].find(([folder]) => `/${posix.dirname(name)}`.endsWith(`/${folder}`));
  return found && { path: GIVEN_FILES.get(found[0])!, names: found[1] };
}

/** Tells the student which declarations of a file the build has restored. */
export function restoredWarnings(file: string, restored: readonly Mention[]): BuildWarning[] {
  return restored.map(({ text: name, line }) => ({
    file,
    line,
    text: `warning: ${name} came with the course, and you changed it. The tests use the course's version.`,
  }));
}
