/** Caches this Node's capabilities for unsandboxed children, since probing takes as long as several runs. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../base/kit-root";
import { BUILT } from "../../base/outputs";
import { readJson } from "../../base/read-text";
import { writeWholeFile } from "../../base/whole-file";
import { abilities, PROBE_KEY, type NodeAbilities } from "./node-abilities";

interface CachedAbilities extends Omit<NodeAbilities, "options"> {
  /** Identifies the Node executable and the probe. */
  key: string;
  options: string[];
}

let found: NodeAbilities | undefined;

/** Returns the cached capabilities. Sandboxes never use this cache; they probe each time. */
export function cachedAbilities(): NodeAbilities {
  found ??= readCacheOrProbe(join(projectRoot(), BUILT, "cache", `abilities-${process.version}.json`));
  return found;
}

function readCacheOrProbe(file: string): NodeAbilities {
  const key = JSON.stringify([
    process.execPath,
    statSync(process.execPath, { throwIfNoEntry: false })?.size,
    PROBE_KEY,
  ]);
  try {
    const cached = readJson(file) as CachedAbilities;
    if (cached.key === key) return { ...cached, options: new Set(cached.options) };
  } catch {
    // The cache is missing or unreadable.
  }
  const probed = abilities();
  try {
    writeWholeFile(file, JSON.stringify({ ...probed, key, options: [...probed.options] } satisfies CachedAbilities));
  } catch {
    // The next command will probe again.
  }
  return probed;
}
