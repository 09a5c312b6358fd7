/**
 * Lets one process at a time do a job in the handout, and tells it if the last one was killed.
 *
 * A lock is a folder whose time its owner keeps setting. A process id wouldn't do, because a restarted container uses
 * the same ids again. No package can help here, because this runs before any is installed.
 */
const { mkdirSync, rmSync, statSync, utimesSync } = require("node:fs");
const { dirname, join } = require("node:path");

const BEAT_MS = 250;

/** The owner of a lock that is this old has died. */
const SILENCE_MS = 3_000;

/** It runs in a thread, because the owner's own is blocked while git or npm runs. */
const HEARTBEAT = `setInterval(() => {
  require("node:fs").utimes(require("node:worker_threads").workerData, new Date(), new Date(), () => {});
}, ${BEAT_MS});`;

/** @param {string} job @returns {string} the lock, in which its owner may keep temporary files */
function lockFolder(job) {
  return join(__dirname, "..", "..", ".raftlab", `${job}.lock`);
}

/** @param {string} folder @returns {boolean} false if it exists */
function create(folder) {
  try {
    mkdirSync(folder);
    return true;
  } catch (error) {
    if (error.code === "EEXIST") return false;
    throw error;
  }
}

/** @param {string} job @returns {number | undefined} the last sign of life of an owner that has died */
function acquire(job) {
  const folder = lockFolder(job);
  mkdirSync(dirname(folder), { recursive: true });
  for (let waitedMs = 0; !create(folder); waitedMs += BEAT_MS) {
    const beatMs = statSync(folder, { throwIfNoEntry: false })?.mtimeMs;
    // oxlint-disable-next-line raftlab/deterministic -- a lock's age is real time
    if (beatMs !== undefined && Math.abs(Date.now() - beatMs) > SILENCE_MS) {
      utimesSync(folder, new Date(), new Date());
      return beatMs;
    }
    if (waitedMs === SILENCE_MS + BEAT_MS) console.error(`Waiting for another ${job} in this folder ...`);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, BEAT_MS);
  }
  return undefined;
}

/**
 * @template T @param {string} job
 * @param {(killedAtMs: number | undefined) => T} work gets the time at which the last such job was killed, if it was
 * @returns {T}
 */
function withLock(job, work) {
  const killedAtMs = acquire(job);
  const { Worker } = require("node:worker_threads");
  const heart = new Worker(HEARTBEAT, { eval: true, workerData: lockFolder(job) });
  try {
    return work(killedAtMs);
  } finally {
    void heart.terminate();
    rmSync(lockFolder(job), { recursive: true, force: true });
  }
}

module.exports = { lockFolder, withLock };
