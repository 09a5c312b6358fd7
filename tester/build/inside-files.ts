/** Lists the kit's non-TypeScript sources, which are compiled together with a submission. */
import { readdirSync } from "node:fs";
import { join, sep } from "node:path";

const REALMS = "tester/engine/realm";

/** Matches the files in each language's `inside/` folder. Finding them by path avoids loading the language's code. */
const INSIDE = /^[^/]+\/inside\/(.+\/)?[\w-]+(?<!_test)\.\w+$/;

export function insideFiles(kit: string): string[] {
  const names = readdirSync(join(kit, REALMS), { recursive: true, encoding: "utf8" });
  const paths = names.map((name) => name.split(sep).join("/")).filter((name) => INSIDE.test(name));
  return paths.map((name) => `${REALMS}/${name}`).sort();
}
