/** Detects which edition of the course a submission was written for, and which of its labs the kit supports. */
import { posix } from "node:path";
import type { RoleInterface } from "../../engine/realm/entries";
import type { SubmittedFile } from "../taken";
import { gapOfExtension } from "./gaps";
import { codeOf } from "./header";
import { isCourseFile, KV_FOLDER, RAFT_FOLDERS, SERVICE_FOLDERS } from "./packages";
import type { GoService } from "./service-table";

/** An edition of the course, named after the first year that used its packages. */
export type Edition = 2020 | 2021 | 2025;

/** What to build: Raft alone, the key/value service of the editions up to 2024, or a service whose Go packages a lab lists. */
export type GoTarget = "raft" | "kv" | GoService;

export const YEARS: Readonly<Record<Edition, string>> = { 2020: "2020", 2021: "2021 to 2024", 2025: "2025 and 2026" };

/** Returns the folder of the Raft package. If the submission has none, returns where it would be. */
export function raftFolderIn(files: readonly SubmittedFile[]): string {
  const folders = files.map(({ name }) => posix.dirname(name));
  const rafts = folders.filter((_, i) => files[i].name.endsWith("/raft.go"));
  const service = folders.find((folder) => SERVICE_FOLDERS.includes(posix.basename(folder)));
  const older = service === undefined ? folders.find((folder) => posix.basename(folder) === KV_FOLDER) : undefined;
  const usual = rafts.find((folder) => RAFT_FOLDERS.includes(posix.basename(folder)));
  return usual ?? rafts[0] ?? posix.join(posix.dirname(service ?? older ?? ""), RAFT_FOLDERS[older ? 1 : 0]);
}

export function editionOf(all: readonly SubmittedFile[]): Edition {
  const files = all.filter((file) => !isCourseFile(file));
  const has = (pattern: RegExp, among = files): boolean => among.some(({ text }) => pattern.test(codeOf(text)));
  const folder = raftFolderIn(files);
  const raft = files.filter(({ name }) => posix.dirname(name) === folder);
  // Since 2025, the persister is outside the student's package.
  if (has(/"[^"\n]*\/tester1"/, raft)) return 2025;
  // If the Raft code gives no clue, use the name of its folder.
  if (posix.basename(folder) === RAFT_FOLDERS[0] && !has(/\bApplyMsg\b/, raft)) return 2025;
  // The 2020 edition has relative imports, and no snapshots in its ApplyMsg.
  return has(/"\.\.\/labrpc"/) || (raft.length > 0 && !has(/\bSnapshotValid\b/)) ? 2020 : 2021;
}

export const OLDER_LABS =
  "raftlab doesn't support MapReduce, the single key/value server of 2024, or the shard labs before 2025.";

/** Returns the build target for a role, or a message that explains why the submission can't be graded in that role. */
export function targetOf(
  role: RoleInterface,
  edition: Edition,
  files: readonly SubmittedFile[],
): { target: GoTarget } | { gap: string } {
  if (role === "raft") return { target: role };
  const table = role.languages?.go as GoService | undefined;
  if (table === undefined && role.name !== "kv")
    return { gap: "raftlab doesn't support this lab in Go, so there is no grade." };
  const extended = table && gapOfExtension(files, table);
  if (extended !== undefined) return { gap: extended };
  if (edition === 2025)
    return table !== undefined
      ? { target: table }
      : {
          gap: "raftlab supports Lab 3 in Go only for the editions up to 2024, so there is no grade. In 2025 and later editions, the course's Lab 3 is raftlab's Lab 2.",
        };
  if (table === undefined) return { target: "kv" };
  return {
    gap: `This lab part needs the 2025 edition of the Go labs or a later one, so there is no grade. ${OLDER_LABS}`,
  };
}
