/** The reference of Labs 1, 4 and 5 as a submission. Its own folder has only the services, and no Raft. */
import { existsSync, mkdtempSync, readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { BUILT } from "../base/outputs";
import { sha256 } from "../base/platform/sha256";
import { readText } from "../base/read-text";
import { writeWholeFile } from "../base/whole-file";

/** Returns a folder with the services and the reference's raft.ts. Suites share it, so don't change its files. */
export function assembleVersionedReference(): string {
  const services = join(kitRoot(), "solutions-private/versioned/reference/versioned");
  const texts = Object.fromEntries(
    readdirSync(services).map((name) => [`versioned/${name}`, readText(services, name)]),
  );
  texts["raft.ts"] = readText(kitRoot(), "solutions-private/reference/raft.ts");
  const folder = join(kitRoot(), BUILT, `versioned-reference-${sha256([JSON.stringify(texts)]).slice(0, 12)}`);
  if (!existsSync(folder)) writeWholeFolder(folder, texts);
  return folder;
}

/** Another process may write the same folder at the same time, and must never see half of it. */
function writeWholeFolder(folder: string, texts: Record<string, string>): void {
  const draft = mkdtempSync(`${folder}-`);
  try {
    for (const [path, text] of Object.entries(texts)) writeWholeFile(join(draft, path), text);
    renameSync(draft, folder);
  } catch (error) {
    rmSync(draft, { recursive: true });
    if (!existsSync(folder)) throw error;
  }
}
