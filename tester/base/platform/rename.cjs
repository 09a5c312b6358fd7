/**
 * The kit's only way to rename a file or a folder. On Windows, that fails while another program has one of the files
 * open, as a virus scanner does with each new file for a moment.
 *
 * graceful-fs retries only its asynchronous `rename`. A handout's installer also runs this file before any package is
 * installed, which is why it is plain JavaScript, and doesn't import system.ts.
 */
const fs = require("node:fs");

const IN_USE = ["EACCES", "EBUSY", "EPERM"];
const PATIENCE_MS = 10_000;
const PAUSE_MS = 25;

/** @param {NodeJS.ErrnoException} error @param {string} to @returns {boolean} whether a later attempt may succeed */
function isTemporary(error, to) {
  if ((process.env.RAFTLAB_SYSTEM || process.platform) !== "win32" || !IN_USE.includes(error.code)) return false;
  // Windows never replaces a folder, and gives the same code for that.
  return !fs.lstatSync(to, { throwIfNoEntry: false })?.isDirectory();
}

/** @param {string} from @param {string} to @param {{ patienceMs?: number }} options */
function rename(from, to, { patienceMs = PATIENCE_MS } = {}) {
  for (let waitedMs = 0; ; waitedMs += PAUSE_MS) {
    try {
      return fs.renameSync(from, to);
    } catch (error) {
      if (waitedMs >= patienceMs || !isTemporary(error, to)) throw error;
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MS);
  }
}

module.exports = { rename };
