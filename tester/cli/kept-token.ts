/** Long tokens are kept in files of their own, which commands take in their place. */
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { tokenFile } from "../report/run-commands";

/** Writes the file in which a long token stands into the folder of failures; a short one needs none. */
export function keepToken(token: string, folder: string): void {
  const file = tokenFile(token);
  if (file === undefined) return;
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, basename(file)), `${token}\n`);
}
