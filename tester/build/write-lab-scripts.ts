/** `npm run lab-scripts`: rewrites the labs' npm scripts in package.json. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { readJson } from "../base/read-text";
import { formatJsonFile } from "../base/text/json";
import { labParts, withLabScripts, type NpmScripts } from "./lab-scripts";

function writeLabScripts(kit: string): void {
  const file = join(kit, "package.json");
  const manifest = readJson(file) as { scripts: NpmScripts };
  const scripts = withLabScripts(labParts(kit), manifest.scripts);
  writeFileSync(file, formatJsonFile({ ...manifest, scripts }));
}

if (require.main === module) writeLabScripts(join(__dirname, "..", ".."));
