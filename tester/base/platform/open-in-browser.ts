/** Shows a page in the user's browser. */
import { spawn } from "node:child_process";
import { resolve } from "node:path";

const OPENERS: Partial<Record<NodeJS.Platform, string>> = { darwin: "open", win32: "explorer" };

/** Asks the desktop to open a file. A machine may have no desktop, so the caller must also print the path. */
export function openInBrowser(file: string): void {
  const opener = process.env.BROWSER || (OPENERS[process.platform] ?? "xdg-open");
  spawn(opener, [resolve(file)], { stdio: "ignore", detached: true })
    .on("error", () => undefined)
    .unref();
}
