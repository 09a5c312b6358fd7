/** `node fresh.cjs OUTPUT...` builds a checkout if a source has changed, and the named outputs in any case. */
const { refresh } = require("./refresh.cjs");

if (require.main === module && !refresh(process.argv.slice(2))) process.exitCode = 1;
