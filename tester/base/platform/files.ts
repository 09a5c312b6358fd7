import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** Writes each text to the file named by its key, and creates the folder if needed. @throws Error if a write fails */
export function writeTexts(folder: string, texts: Readonly<Record<string, string>>): void {
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, name), text);
}
