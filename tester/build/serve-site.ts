/** `make site-serve`: shows the site on this machine alone. PORT=8080 for another port. */
import { join } from "node:path";
import { serveFolder } from "./folder-server";
import { siteFolder } from "./site";

serveFolder(join(__dirname, "..", "..", siteFolder(process.env.EXAMPLES)), Number(process.env.PORT ?? 4174)).then(
  ({ address }) => process.stdout.write(`${address}\n`),
  (error: unknown) => {
    process.stderr.write(`The site can't be served: ${String(error)}\n`);
    process.exitCode = 1;
  },
);
