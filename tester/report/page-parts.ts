import { readFileSync } from "node:fs";
import type { PageParts } from "./markup";
import type { OutputName } from "../base/outputs";
import { builtFilePath } from "../run/kit-identity";

/** Reads the built script and style sheet of a page. `page` is the name of their bundle. */
export function readPageParts(page: "history-page" | "timeline-page" | "live-page"): PageParts {
  const readBuilt = (file: OutputName) => readFileSync(builtFilePath(file), "utf8");
  return { script: readBuilt(`${page}.js`), style: readBuilt(`${page}.css`) };
}
