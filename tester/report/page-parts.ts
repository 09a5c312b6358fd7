import { readFileSync } from "node:fs";
import type { PageParts } from "./markup";
import type { OutputName } from "../base/outputs";
import { builtFilePath } from "../run/kit-identity";

/** Script and style of a page, as they were built. `page` is their bundle's name: `history-page`. */
export function pageParts(page: "history-page" | "timeline-page" | "live-page"): PageParts {
  const built = (file: OutputName) => readFileSync(builtFilePath(file), "utf8");
  return { script: built(`${page}.js`), style: built(`${page}.css`) };
}
