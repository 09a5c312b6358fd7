/** `raftlab site`: writes the playground and the students' pages. */
import { createRequire } from "node:module";
import { relative } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { line, shownLine } from "../../base/text/shown";
import { buildOutputs } from "../../build/bundling";
import { prepareSiteParts } from "../../build/site-parts";
import { builtFilePath } from "../../run/kit-identity";
import { EXIT } from "../../run/outcome";
import { say } from "../say";

/**
 * Builds the site and returns the exit code. The builder is compiled on demand, so grading needs no Markdown or editor
 * code.
 */
export async function site({ labs, examples }: { labs?: string; examples?: string }): Promise<number> {
  const { forHandbook } = await prepareSiteParts(kitRoot());
  await buildOutputs(kitRoot(), ["site.js"], { alias: forHandbook });
  const builder = builtFilePath("site.js");
  const { buildSite } = createRequire(builder)(builder) as typeof import("../../build/site");
  const { folder, notes } = await buildSite(kitRoot(), examples, labs);
  say(line`Wrote the site to ${shownLine(relative(process.cwd(), folder))}. Serve it with any web server.`);
  for (const note of notes) say(note);
  return EXIT.pass;
}
