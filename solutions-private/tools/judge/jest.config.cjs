/** The suites of `make check-judge`: the direct tests of each part of the judge, and the quick tests of the code around it. */
const { parts, otherSuites } = require("./parts.json");
const select = require("../../../tester/dev/suites/select.cjs");

module.exports = select([...Object.values(parts).flatMap(({ suites }) => suites), ...otherSuites, "!*.slow"]);
