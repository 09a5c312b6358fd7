/** `node install.cjs` runs `npm ci`, unless all packages are installed. make and npm's scripts start with it. */
const { join } = require("node:path");
const { hasAllPackages, installPackages } = require("./packages.cjs");

const KIT = join(__dirname, "..", "..");

if (require.main === module && !hasAllPackages(KIT)) process.exitCode = installPackages(KIT) ? 0 : 1;
