#!/usr/bin/env node
/**
 * The launcher behind make, npm's scripts and `npx raftlab`. In a checkout, it first brings the build up to date. Then
 * it starts the built command, with the code that V8 compiled last time.
 */
const { existsSync } = require("node:fs");
const { join } = require("node:path");

// npm leaves the lock file out of every package, and a package is already built.
const isCheckout = existsSync(join(__dirname, "..", "..", "package-lock.json"));

if (isCheckout && !require("./refresh.cjs").refresh()) process.exitCode = 1;
else {
  require("../../.raftlab/cached-start.js");
  require("../../.raftlab/cli.js").start();
}
