import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { tokenFile } from "../report/run-commands";

/** Writes a token that is too long to type to a file in `folder`. Commands accept that file in place of the token. */
export function keepToken(token: string, folder: string): void {
  const file = tokenFile(token);
  if (file === undefined) return;
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, basename(file)), `${token}\n`);
}
