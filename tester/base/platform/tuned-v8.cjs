/** Tunes V8 for a process that shares its cores. By default, it optimizes and collects garbage too eagerly. */
const { setFlagsFromString } = require("node:v8");

setFlagsFromString("--heap-growing-percent=300");
// Only Node 20 supports this option.
if (process.versions.node.startsWith("20.")) setFlagsFromString("--interrupt-budget=700000");
