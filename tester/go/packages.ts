/**
 * Knows the folders and packages of MIT's Go labs, and classifies an import in a submission: as its own package, a
 * stand-in (the kit's replacement for a package such as labrpc), a standard package, or an outside module.
 */
import { posix } from "node:path";
import type { SubmittedFile } from "../submission/file-selection";
import { isTestName } from "./constraints";
import { stripComments } from "./header";
import { SKELETONS } from "./skeletons/skeletons";

export const PERSISTER_FILE = "persister.go";

/** The course's packages that the kit replaces. */
const STAND_INS: readonly string[] = ["labrpc", "labgob"];

/** The third-party modules that many solutions import, each with the name of its package and of the kit's stand-in. */
export const OUTSIDE_MODULES: ReadonlyMap<string, string> = new Map([
  ["github.com/google/uuid", "uuid"],
  ["github.com/sasha-s/go-deadlock", "deadlock"],
]);

/** The persister's folder since 2025. The kit supplies the rest of this package. */
export const TESTER_FOLDER = "tester1";

/** The folder names of package raft: the one used since 2025, then the earlier one. */
export const RAFT_FOLDERS: readonly string[] = ["raft1", "raft"];

/** The folder of Lab 3's package. */
export const KV_FOLDER = "kvraft";
/** The name that older skeletons give to Lab 3's package. */
export const OLDER_KV_PACKAGE = "raftkv";

/** The folders, other than Raft's, in which students write code in the editions since 2025. */
export const SERVICE_FOLDERS: readonly string[] = [
  "kvsrv1",
  "kvsrv1/lock",
  "kvraft1/rsm",
  "kvraft1",
  "shardkv1/shardgrp",
  "shardkv1/shardctrler",
  "shardkv1",
];

/** The folder of the course's test helpers. The kit ignores a submission's copy. */
export const HELPERS_FOLDER = "kvtest1";

/**
 * The kit's file for each course package that is compiled with a submission, unless the submission has its own copy.
 */
export const GIVEN_FILES: ReadonlyMap<string, string> = new Map([
  [HELPERS_FOLDER, "kvtest1/kvtest.go"],
  ["kvsrv1/rpc", "kvsrv1/rpc/rpc.go"],
  ["shardkv1/shardcfg", "shardkv1/shardcfg/shardcfg.go"],
  ["shardkv1/shardgrp/shardrpc", "shardkv1/shardgrp/shardrpc/shardrpc.go"],
]);

/** Maps a package to the kit's folder that supplies the names that the course's tester declares in that package. */
export const NAMES_FOLDERS: ReadonlyMap<string, string> = new Map([
  [KV_FOLDER, "kvraft"],
  ["kvraft1", "kvraft"],
  ["kvraft1/rsm", "rsm"],
  ["shardkv1", "shardkv1"],
]);

/** A package that the course provides and students may extend. */
export const API_FOLDER = "raftapi";

export type Imported =
  | { kind: "own"; folder: string }
  | { kind: "stand-in"; name: string }
  | { kind: "standard" | "outside" };

export function parseModuleName(goMod: string | undefined): string | undefined {
  return /^\s*module\s+"?([^\s"]+)/m.exec(goMod ?? "")?.[1];
}

/**
 * Classifies an import. `from` is the importing file's folder. The 2020 edition has no module, and uses relative
 * imports.
 */
export function classifyImport(path: string, from: string, module: string | undefined): Imported {
  const name = posix.basename(path);
  if (STAND_INS.includes(name) || name === TESTER_FOLDER || path === "encoding/gob") return { kind: "stand-in", name };
  if (SKELETONS.some(({ rpc }) => rpc === path)) return { kind: "stand-in", name: "labrpc" };
  const outside = OUTSIDE_MODULES.get(path);
  if (outside !== undefined) return { kind: "stand-in", name: outside };
  if (path.startsWith(".")) return { kind: "own", folder: posix.join(from, path) };
  if (module !== undefined && path.startsWith(`${module}/`))
    return { kind: "own", folder: path.slice(module.length + 1) };
  // MIT's modules are named after the course's number, such as 6.824 or 6.5840.
  if (/^6\.\d+\//.test(path)) return { kind: "own", folder: path.slice(path.indexOf("/") + 1) };
  // A path that starts with a domain, such as github.com.
  if (/^[^/]*\.[a-z]+\//.test(path)) return { kind: "outside" };
  return [...RAFT_FOLDERS, API_FOLDER].includes(name) ? { kind: "own", folder: name } : { kind: "standard" };
}

/**
 * Whether a file in a student's package is the course's tester or a test file. The build keeps only what the student
 * has added to it and uses elsewhere.
 */
export function isCourseFile({ name: path, text: source }: SubmittedFile): boolean {
  const name = posix.basename(path);
  if (isTestName(name)) return true;
  if (name === "config.go" || name === "test.go") return /"testing"/.test(stripComments(source));
  if (name !== "server.go" && name !== "proxy.go") return false;
  return /\btype (rfsrv|Rfproxy|TesterProxy|rsmSrv|RSMproxy) struct\b/.test(stripComments(source));
}
