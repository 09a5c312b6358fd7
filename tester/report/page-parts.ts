import { readFileSync } from "node:fs";
import type { PageParts } from "./markup";
import type { OutputName } from "../base/outputs";
import { builtFilePath } from "../run/kit-identity";

/** Reads the built script and style sheet of a page. `page` is the name of their bundle. */
export function pageParts(page: "history-page" | "timeline-page" | "live-page"): PageParts {
  const built = (file: OutputName) => readFileSync(builtFilePath(file), "utf8");
  return { script: built(`${page}.js`), style: built(`${page}.css`) };
}
