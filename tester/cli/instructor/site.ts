/** `raftlab site`: writes the playground and the students' pages. */
import { createRequire } from "node:module";
import { relative } from "node:path";
import { kitRoot, line, shownLine } from "../../base/index";
import { buildOutputs, siteParts } from "../../build/index";
import { builtFilePath, EXIT } from "../../run/index";
import { say } from "../say";

/**
 * Builds the site and returns the exit code. The builder is compiled on demand, so grading needs no Markdown or editor
 * code.
 */
export async function site({ labs, examples }: { labs?: string; examples?: string }): Promise<number> {
  const { forHandbook } = await siteParts(kitRoot());
  await buildOutputs(kitRoot(), ["site.js"], { alias: forHandbook });
  const builder = builtFilePath("site.js");
  const { buildSite } = createRequire(builder)(builder) as typeof import("../../build/site");
  const folder = relative(process.cwd(), await buildSite(kitRoot(), examples, labs));
  say(line`Wrote the site to ${shownLine(folder)}. Serve it with any web server.`);
  return EXIT.pass;
}
