/** Ends the installer or the update with a sentence for the student. */

/** A reason to stop, in a sentence for the student. */
class Stop extends Error {}

/** @param {() => boolean} work @returns {boolean} false if it failed, in which case the reason has been printed */
function attempt(work) {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof Stop) && error.syscall === undefined) throw error;
    const cause = ["ENOSPC", "EDQUOT"].includes(error.code) ? "The disk is full." : error.message;
    console.error(`raftlab: ${cause}${error instanceof Stop ? "" : "\nFix that, and run the same command again."}`);
    return false;
  }
}

module.exports = { attempt, Stop };
