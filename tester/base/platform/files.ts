/** Writes a report's files, and formats their paths. */
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join, relative, resolve } from "node:path";

/** Writes each text to the file named by its key, and creates the folder if needed. @throws Error if a write fails */
export function writeTexts(folder: string, texts: Readonly<Record<string, string>>): void {
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, name), text);
}

/** Returns a folder's name, even for a path such as `.`. */
export function folderName(path: string): string {
  return basename(resolve(path));
}

/** Returns a file's path for display: relative to the working directory, with forward slashes. */
export function typedPath(folder: string, name: string): string {
  return relative(process.cwd(), join(folder, name)).replace(/\\/g, "/");
}
