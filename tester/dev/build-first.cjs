/** jest's global setup for all projects. Many suites load or start built files, which must match the sources. */
const { refresh } = require("../build/refresh.cjs");

/** @returns {void} */
module.exports = function buildFirst() {
  if (!refresh()) throw new Error("The kit doesn't build, so no test was run.");
};
