/** `node .raftlab/front.js 2a` is an old alias for `raftlab test 2a --variables`. The Makefiles of earlier handouts call it. */
import { join } from "node:path";
import { kitRoot } from "./base/kit-root";
import { builtPath } from "./base/outputs";

process.argv.splice(2, 1, "test", process.argv[2], "--variables");
// oxlint-disable-next-line typescript/no-require-imports -- an import would bundle a second copy of the command
(require(join(kitRoot(), builtPath("cli.js"))) as { main(): void }).main();
