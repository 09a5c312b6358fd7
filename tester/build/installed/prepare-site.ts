/**
 * Builds the site's assets, and analyzes the sources for later handouts, before a checkout is packed. npm's `prepare`
 * and `raftlab init` run this.
 */
import { kitRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { UsageError } from "../../base/usage-error";
import { generateDeclarations } from "../handout/declarations";
import { savePrecomputed } from "../precomputed";
import { prepareSiteParts } from "../site-parts";
import { importsOf } from "../sources";
import { listPackedFiles } from "./packed-files";

async function prepare(kit: string): Promise<void> {
  for (const path of listPackedFiles(kit).filter((each) => each.endsWith(".ts"))) importsOf(readText(kit, path));
  generateDeclarations(kit);
  savePrecomputed();
  await prepareSiteParts(kit);
}

const isForNpm = process.argv.includes("--if-possible");
const npmCommand = isForNpm ? process.env.npm_command : undefined;

// npx runs a checkout's `prepare` before every command. The commands that need the assets build them themselves.
if (npmCommand !== "exec") {
  prepare(kitRoot()).catch((error: Error) => {
    process.stderr.write(`raftlab: ${error.message}\n`);
    // Don't fail an installation that lacks the development packages. It can still grade.
    if (!(error instanceof UsageError && isForNpm)) process.exitCode = 1;
  });
}
