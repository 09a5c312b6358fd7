/**
 * Stops a Node that is too old, before a missing built-in can look like a fault of the kit or of a submission. The
 * build, a handout's installer and every built program load this file first. npm only warns about `engines`.
 */
const OLDEST_MAJOR = 26;
const MACHINE_ERROR = 3;

if (parseInt(process.versions.node) < OLDEST_MAJOR) {
  const { node } = process.versions;
  process.stderr.write(`raftlab: Install Node ${OLDEST_MAJOR} or later, from nodejs.org. This is Node ${node}.\n`);
  process.exit(MACHINE_ERROR);
}
