/**
 * npm omits certain files from every package. A handout needs them, so the build copies them into a file that npm does
 * pack.
 */
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { BUILT } from "../../base/outputs";
import { readJson, readText } from "../../base/read-text";

const NEVER_PACKED = ["package-lock.json", ".gitignore", ".npmrc"];
const SAVED_COPIES = `${BUILT}/unpacked.json`;

function textsIn(kit: string): Record<string, string> {
  const existing = NEVER_PACKED.filter((name) => existsSync(join(kit, name)));
  return Object.fromEntries(existing.map((name) => [name, readText(kit, name)]));
}

export function saveOmittedFiles(kit: string): void {
  writeFileSync(join(kit, SAVED_COPIES), JSON.stringify(textsIn(kit)));
}

/** Returns the files that npm omits, from either a package or a checkout. */
export function readOmittedFiles(kit: string): [path: string, bytes: Buffer][] {
  const isCheckout = existsSync(join(kit, NEVER_PACKED[0]));
  const texts = isCheckout ? textsIn(kit) : (readJson(kit, SAVED_COPIES) as object);
  return Object.entries(texts).map(([path, text]) => [path, Buffer.from(text as string)]);
}
