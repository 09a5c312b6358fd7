/** Helpers that define the programs of Labs 1, 4 and 5 and produce their source text. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import type { Change, Changed, Mutant, Sources } from "../change";

const PRIVATE = join(kitRoot(), "solutions-private");

/** The repositories in which students have published their mistakes. */
export const NOTES = "lqh0926/6.5840_2026";
export const COMMITS = "dqkqd/6.5840-golabs-2025";

/** Returns a change to a file of the folder versioned/. */
export function inFile(name: string, find: string, replace: string): Change {
  return { file: `versioned/${name}`, find, replace };
}

/** Defines a buggy service. `source` cites a published report of the same bug, if there is one. */
export function wrong(mutant: Omit<Mutant, "rule" | "source"> & { source?: string }): Mutant {
  return { rule: "the-handout", source: `Lab ${mutant.lab.toUpperCase()}`, ...mutant, elective: "versioned" };
}

function filesIn(folder: string): [string, string][] {
  return readdirSync(folder).map((name) => [`versioned/${name}`, readFileSync(join(folder, name), "utf8")]);
}

/** Returns a program's base files: the reference, overlaid with the files in `folder` and the Raft in `raftOf`. */
export function versionedSources({ folder, raftOf }: Changed): Sources {
  const raft = join(PRIVATE, raftOf === undefined ? "reference" : join("programs", raftOf), "raft.ts");
  const own = folder === undefined ? undefined : join(PRIVATE, "programs", folder);
  return Object.fromEntries([
    ["raft.ts", readFileSync(raft, "utf8")],
    ...filesIn(join(PRIVATE, "versioned", "reference", "versioned")),
    ...(own !== undefined && existsSync(own) ? filesIn(own) : []),
  ]);
}
