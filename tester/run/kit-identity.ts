/** Identifies the kit: its version, its built files, and the hashes computed by the build. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { builtPath, type OutputName } from "../base/outputs";
import { kitRoot } from "../base/kit-root";
import { readJson } from "../base/read-text";
import type { KitIdentity } from "./result";

/** The hashes that tester/build/kit-hashes.ts writes, all hex SHA-256. */
export interface KitHashes {
  /** Covers everything that affects a verdict in any lab part. */
  kit: string;
  /**
   * Two hashes per lab part. `open` has the same value in the students' handout, and `graded` also covers the hidden
   * tests.
   */
  labs: Readonly<Record<string, { open: string; graded: string }>>;
  /** Covers the scenarios that no lab part lists, such as the one for `explore`. They don't affect grades. */
  ungraded: string;
  /**
   * Covers the code that describes and draws failures during grading. It affects no verdict. Absent if the kit can't
   * grade.
   */
  explanations?: string | undefined;
}

/** The built files that a run needs. */
export const RUN_FILES = ["child.js", "inside.js"] as const;

export function builtFilePath(name: OutputName): string {
  return join(kitRoot(), builtPath(name));
}

export function readBuiltFile(name: OutputName): Buffer {
  return readFileSync(builtFilePath(name));
}

export function kitVersion(): string {
  return (readJson(kitRoot(), "package.json") as { version: string }).version;
}

export function kitHashes(): KitHashes {
  return readJson(builtFilePath("hashes.json")) as KitHashes;
}

/** Returns one of the two hashes of each lab part, by the part's name. */
export function labHashes(which: "open" | "graded"): Record<string, string> {
  return Object.fromEntries(Object.entries(kitHashes().labs).map(([lab, hashes]) => [lab, hashes[which]]));
}

export function kitIdentity(): KitIdentity {
  return { version: kitVersion(), hash: kitHashes().kit, nodeMajor: Number(process.versions.node.split(".")[0]) };
}
