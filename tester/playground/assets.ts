/** Holds the files that the page loaded and sent to the suite worker. */
import type { Assets } from "./messages";

let given: Assets | undefined;

export function setAssets(assets: Assets): void {
  given = assets;
}

export function assets(): Assets {
  if (given === undefined) throw new Error("the page has not sent the assets yet");
  return given;
}
