/** Lists the kit's non-TypeScript sources, which are compiled together with a submission. */
import { readdirSync } from "node:fs";
import { join, sep } from "node:path";
import { LANGUAGES } from "../submission/language-list";

/** Matches a file that isn't a test. */
const SOURCE = /\/[\w-]+(?<!_test)\.\w+$/;

/** Returns the files in each language's `inside/` folder. Finding them by path avoids loading the language's code. */
export function insideFiles(kit: string): string[] {
  return LANGUAGES.flatMap(({ id }) => {
    const folder = `tester/${id}/inside`;
    const names = readdirSync(join(kit, folder), { recursive: true, encoding: "utf8" });
    const paths = names.map((name) => `${folder}/${name.split(sep).join("/")}`);
    return paths.filter((path) => SOURCE.test(path)).sort();
  });
}
