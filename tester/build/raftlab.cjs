#!/usr/bin/env node
/**
 * The launcher behind make, npm's scripts and `npx raftlab`. In a checkout, it first brings the build up to date. Then
 * it starts the built command, with the code that V8 compiled last time.
 *
 * Recipes for clusters and images start `node .raftlab/cli.js` instead, because their copies of the kit have other
 * timestamps and may be read-only. A new clone installs all packages at once: installing only some would save seconds,
 * but every other command would then have to install the rest.
 */
const { existsSync } = require("node:fs");
const { join } = require("node:path");

// npm leaves the lock file out of every package, and a package is already built.
const isCheckout = existsSync(join(__dirname, "..", "..", "package-lock.json"));

if (isCheckout && !require("./refresh.cjs").refresh()) process.exitCode = 1;
else {
  require("../../.raftlab/cached-start.js");
  require("../../.raftlab/start.js").startCommand(() => require("../../.raftlab/cli.js"));
}
