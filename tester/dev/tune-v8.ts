/** Sets the one V8 option for the suites that can't go in `npm run jest:kit`, because only Node 20 accepts it. */
import { setFlagsFromString } from "node:v8";

// Each suite loads its modules anew, so optimizing them early wastes a fifth of the CPU time.
if (process.versions.node.startsWith("20.")) setFlagsFromString("--interrupt-budget=1000000");
