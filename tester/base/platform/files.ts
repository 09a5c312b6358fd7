/** Files that a report leaves behind. */
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join, relative, resolve } from "node:path";

/** Writes these texts by name into a folder, and makes it if it isn't there. @throws Error of the system's */
export function writeTexts(folder: string, texts: Readonly<Record<string, string>>): void {
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, name), text);
}

/** The name of a folder, however its path was typed. */
export function folderName(path: string): string {
  return basename(resolve(path));
}

/** A file's path as people type it: relative to where the command was typed, with slashes. */
export function typedPath(folder: string, name: string): string {
  return relative(process.cwd(), join(folder, name)).replace(/\\/g, "/");
}
