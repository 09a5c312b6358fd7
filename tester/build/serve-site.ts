/** `make site-serve` serves the site on the loopback interface. Set PORT to use another port. */
import { join } from "node:path";
import { serveFolder } from "./folder-server";
import { siteFolder } from "./site-folder";

if (require.main === module)
  serveFolder(join(__dirname, "..", "..", siteFolder(process.env.EXAMPLES)), Number(process.env.PORT ?? 4174)).then(
    ({ address }) => process.stdout.write(`${address}\n`),
    (error: unknown) => {
      process.stderr.write(`The site can't be served: ${String(error)}\n`);
      process.exitCode = 1;
    },
  );
