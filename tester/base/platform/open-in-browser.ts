/** Shows a page in the user's browser. */
import { spawn } from "node:child_process";
import { resolve } from "node:path";
import { system } from "./system";

/** Asks the desktop to open a file. A machine may have no desktop, so the caller must also print the path. */
export function openInBrowser(file: string): void {
  const opener = process.env.BROWSER || system.opener;
  spawn(opener, [resolve(file)], { stdio: "ignore", detached: true })
    .on("error", () => undefined)
    .unref();
}
