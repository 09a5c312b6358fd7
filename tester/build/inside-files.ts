/** Lists the kit's non-TypeScript sources, which are compiled together with a submission. */
import { readdirSync } from "node:fs";
import { join, sep } from "node:path";

const REALMS = "tester/engine/realm";

/**
 * Each language keeps these sources in `inside/` in its realm folder, so the build can find them without loading the language.
 */
const INSIDE = /^[^/]+\/inside\/(.+\/)?[\w-]+(?<!_test)\.\w+$/;

/** Returns the sorted paths of the non-TypeScript sources, relative to the kit. */
export function insideFiles(kit: string): string[] {
  const names = readdirSync(join(kit, REALMS), { recursive: true, encoding: "utf8" });
  const paths = names.map((name) => name.split(sep).join("/")).filter((name) => INSIDE.test(name));
  return paths.map((name) => `${REALMS}/${name}`).sort();
}
