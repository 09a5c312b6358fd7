/** Stores long tokens in files. Commands accept such a file instead of the token. */
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { tokenFile } from "../report/run-commands";

/** Writes a long token to a file in `folder`. Does nothing for a short token. */
export function keepToken(token: string, folder: string): void {
  const file = tokenFile(token);
  if (file === undefined) return;
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, basename(file)), `${token}\n`);
}
