/** Launches Debian's Chromium, if it is installed, for tests and screenshots of pages. */
import { existsSync } from "node:fs";
import type { Browser } from "playwright-core";

/** The headless shell has no windows, menus or services, so it starts much faster than the full browser. */
const SHELL = "/usr/bin/chromium-headless-shell";

const CHROMIUM = existsSync(SHELL) ? SHELL : "/usr/bin/chromium";

/** The title of a skipped test if {@link hasChromium} is false. */

export const hasChromium = existsSync(CHROMIUM);

/** These flags turn off the window and all background network access. */
const CHROMIUM_ARGS = [
  "--headless",
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

/**
 * Turns off V8's optimizer, for tests that open many short-lived pages. Optimizing would take a third of the CPU time.
 */
export const UNOPTIMIZED = "--js-flags=--no-turbofan --no-wasm-tier-up --no-wasm-dynamic-tiering";

export async function launchChromium(...extraArgs: string[]): Promise<Browser> {
  // oxlint-disable-next-line typescript/no-require-imports -- only the kit's developers have this package
  const { chromium } = require("playwright-core") as typeof import("playwright-core");
  return chromium.launch({ executablePath: CHROMIUM, args: [...CHROMIUM_ARGS, ...extraArgs] });
}
