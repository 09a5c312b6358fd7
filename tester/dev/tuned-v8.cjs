/**
 * `make` loads this into the linter and the formatter, because V8's defaults optimize and collect garbage too eagerly for them.
 */
const { setFlagsFromString } = require("node:v8");

setFlagsFromString("--heap-growing-percent=300");
// Only Node 20 supports this option.
if (process.versions.node.startsWith("20.")) setFlagsFromString("--interrupt-budget=700000");
