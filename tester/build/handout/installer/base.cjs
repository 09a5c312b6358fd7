/**
 * Finds the base of an update: the course's files as the student last got them.
 *
 * git's merge base is wrong or missing after a rebase, a squash, a copy or a rewritten release. So her SHA256SUMS says
 * which release she has, and history only helps to find that release's files. A commit that the course doesn't have may
 * contain her work, so it is the base only for files in which a mistake can't replace that work.
 */
const { contentId, listFiles, MANIFEST, OWN_FOLDERS, readVersion, RECORD, SUMS, Sums } = require("./files.cjs");
const { git, gitBytes, gitWith, objectId, tryGit } = require("./git.cjs");

/** @typedef {import("./files.cjs").Files} Files */
/** @typedef {import("./course.cjs").Course} Course */

/**
 * @typedef {object} Checksums
 * @property {Sums} current of her release
 * @property {Sums} received of every release that she has had
 * @property {Sums} released of the course's latest release
 */

/**
 * @typedef {object} Base
 * @property {(path: string) => string | undefined} versionOf
 * @property {Checksums} checksums
 * @property {boolean} isShared whether it is also git's merge base
 * @property {boolean} isAhead whether she has a later release than the source, which is then her own fork
 */

/** @param {string} tip @param {string | undefined} sums an id @returns {string[]} commits with it, oldest first */
function listReleases(tip, sums) {
  const commits = git("rev-list", "--reverse", tip).split("\n");
  const input = commits.map((commit) => `${commit}:${SUMS}\n`).join("");
  const ids = gitWith({ input }, "cat-file", "--batch-check=%(objectname)").split("\n");
  return commits.filter((_, i) => ids[i] === sums);
}

/** @param {string[]} commits @param {Files} files @returns {string | undefined} the first that differs least */
function findClosest(commits, files) {
  const distances = commits.map((commit) => {
    const own = listFiles(commit);
    return [...new Set([...own.keys(), ...files.keys()])].filter((path) => own.get(path) !== files.get(path)).length;
  });
  return commits[distances.indexOf(Math.min(...distances))];
}

/** @param {string} path @returns {boolean} */
function isInOwnFolder(path) {
  return OWN_FOLDERS.some((folder) => path.startsWith(`${folder}/`));
}

/**
 * Returns the versions in a commit that the course doesn't have, as far as they are safe to use. The instructor's own
 * files have no checksums, so they count only if the commit has none of the student's code.
 *
 * @param {string | undefined} commit @param {Course} course @param {Checksums} checksums
 * @param {{ wasFetched: boolean }} options whether it came from the course, so that it has none of her other files
 * @returns {Base["versionOf"]}
 */
function safeVersions(commit, course, { received, released }, { wasFetched }) {
  const files = listFiles(commit);
  const isVerified = (path) => files.get(path) === course.files.get(path) || received.has(path, files.get(path));
  const isUntouched = [...files.keys()].filter(isInOwnFolder).every(isVerified);
  const isInstructors = (path) =>
    wasFetched || (course.files.has(path) && path !== MANIFEST && !released.has(path, course.files.get(path)));
  return (path) => (isVerified(path) || (isUntouched && isInstructors(path)) ? files.get(path) : undefined);
}

/** @param {string | undefined} sums an id @returns {boolean} false if it is missing, or has the marks of a conflict */
function isIntact(sums) {
  return sums !== undefined && !git("cat-file", "blob", sums).includes("<<<<<<<");
}

/**
 * @param {Files} mine @param {string[]} arrivals her commits that changed them @param {Course} course @returns
 *   {Checksums}
 */
function readChecksums(mine, arrivals, course) {
  const texts = arrivals.map((commit) => gitBytes("cat-file", "blob", `${commit}:${SUMS}`));
  const own = readVersion(mine.get(SUMS));
  return {
    current: new Sums([texts[0] ?? own]),
    received: new Sums([own, ...texts]),
    released: new Sums([readVersion(course.files.get(SUMS))]),
  };
}

/** @param {Files} mine @param {Course} course @returns {Base} */
function findBase(mine, course) {
  // After an interrupted update, the folder may have the new checksums without their files.
  const sums = objectId(`HEAD:${SUMS}`) ?? contentId(mine.get(SUMS));
  const hasHerRelease = (commit) => Boolean(commit && sums) && objectId(`${commit}:${SUMS}`) === sums;
  const arrivals = tryGit("rev-list", "HEAD", "--", SUMS)?.match(/\w+/g) ?? [];
  const checksums = readChecksums(mine, arrivals, course);
  const shared = tryGit("merge-base", course.commit, "HEAD");
  const baseAt = (commit) => {
    const files = listFiles(commit);
    return { checksums, versionOf: (path) => files.get(path), isShared: commit === shared, isAhead: false };
  };

  const releases = listReleases(course.commit, sums);
  const recorded = tryGit("cat-file", "blob", `HEAD:${RECORD}`)?.match(/^[0-9a-f]+$/)?.[0];
  const known = releases.findLast((commit) => commit === shared || commit === recorded);
  const likely = [recorded, course.earlier, arrivals[0]].find(hasHerRelease);
  if (known !== undefined && (likely === undefined || releases.includes(likely))) return baseAt(known);

  const hasNoNewRelease = shared !== undefined && objectId(`${shared}:${SUMS}`) === contentId(course.files.get(SUMS));
  if (releases.length === 0 && hasNoNewRelease && isIntact(sums) && !hasHerRelease(course.earlier))
    return { ...baseAt(shared), isAhead: true };

  // One of the two histories was rewritten or copied.
  const safe = safeVersions(likely, course, checksums, { wasFetched: [recorded, course.earlier].includes(likely) });
  const nearest = baseAt(known ?? findClosest(releases, likely === undefined ? mine : listFiles(likely)) ?? shared);
  const ifUnchanged = (path) => {
    const theirs = course.files.get(path);
    return releases.length === 0 && checksums.current.has(path, theirs) ? theirs : undefined;
  };
  return {
    ...nearest,
    versionOf: (path) => safe(path) ?? ifUnchanged(path) ?? nearest.versionOf(path),
    isShared: false,
  };
}

module.exports = { findBase };
