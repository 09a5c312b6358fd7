/** Caches this Node's capabilities for unsandboxed children, since probing takes as long as several runs. */
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../base/kit-root";
import { BUILT } from "../../base/outputs";
import { writeWholeFile } from "../../base/whole-file";
import { abilities, QUESTION, type NodeAbilities } from "./node-abilities";

interface KeptAbilities extends Omit<NodeAbilities, "options"> {
  /** Identifies the Node executable and the probe. */
  key: string;
  options: string[];
}

let found: NodeAbilities | undefined;

/** Returns the cached capabilities. Sandboxes never use this cache; they probe each time. */
export function keptAbilities(): NodeAbilities {
  found ??= readOrAsk(join(projectRoot(), BUILT, "cache", `abilities-${process.version}.json`));
  return found;
}

function readOrAsk(file: string): NodeAbilities {
  const key = JSON.stringify([process.execPath, statSync(process.execPath, { throwIfNoEntry: false })?.size, QUESTION]);
  try {
    const kept = JSON.parse(readFileSync(file, "utf8")) as KeptAbilities;
    if (kept.key === key) return { ...kept, options: new Set(kept.options) };
  } catch {
    // The cache is missing or unreadable.
  }
  const asked = abilities();
  try {
    writeWholeFile(file, JSON.stringify({ ...asked, key, options: [...asked.options] } satisfies KeptAbilities));
  } catch {
    // The next command will probe again.
  }
  return asked;
}
