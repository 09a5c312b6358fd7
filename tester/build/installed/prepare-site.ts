/** Builds the site's assets before a checkout is packed. npm's `prepare` and `raftlab init` run this. */
import { kitRoot } from "../../base/kit-root";
import { UsageError } from "../../base/usage-error";
import { prepareSiteParts } from "../site-parts";

const isForNpm = process.argv.includes("--if-possible");
const npmCommand = isForNpm ? process.env.npm_command : undefined;

// npx runs a checkout's `prepare` before every command. The commands that need the assets build them themselves.
if (npmCommand !== "exec") {
  prepareSiteParts(kitRoot()).catch((error: Error) => {
    process.stderr.write(`raftlab: ${error.message}\n`);
    // Don't fail an installation that lacks the development packages. It can still grade.
    if (!(error instanceof UsageError && isForNpm)) process.exitCode = 1;
  });
}
