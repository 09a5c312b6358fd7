/**
 * Finds the base of an update: the course's files as the student last got them.
 *
 * git's merge base is wrong or missing after a rebase, a squash, a copy or a rewritten release. So her SHA256SUMS says
 * which release she has, and history only helps to find that release's files. A commit that the course doesn't have may
 * be her own, even if she fetched it. So it never shows that a file without a checksum may be deleted.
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
 * @property {boolean} isRelated whether the source has a commit or a release that she has had
 * @property {boolean} isAhead whether she has a later release than the source, which is then her own fork
 */

/** @param {...string} range @returns {Map<string, string>} the id of each commit's checksums, in git's order */
function listSums(...range) {
  const commits = tryGit("rev-list", ...range)?.match(/\w+/g) ?? [];
  const input = commits.map((commit) => `${commit}:${SUMS}\n`).join("");
  const ids = gitWith({ input }, "cat-file", "--batch-check=%(objectname)").split("\n");
  return new Map(commits.map((commit, i) => [commit, ids[i]]));
}

/** @param {string[]} commits @param {Files} files @returns {string | undefined} the first that differs least */
function findClosest(commits, files) {
  const distances = commits.map((commit) => {
    const own = listFiles(commit);
    return [...new Set([...own.keys(), ...files.keys()])].filter((path) => own.get(path) !== files.get(path)).length;
  });
  return commits[distances.indexOf(Math.min(...distances))];
}

/**
 * @param {string} path @param {string} commit one that differs from the course in that file @param {Course} course
 * @param {Sums} released @returns {boolean} whether the instructor has written a version that is new to that commit
 */
function isInstructorsChange(path, commit, course, released) {
  const theirs = course.files.get(path);
  const isHers = path === MANIFEST || OWN_FOLDERS.some((folder) => path.startsWith(`${folder}/`));
  if (theirs === undefined || isHers || released.has(path, theirs)) return false;
  return !git("rev-list", "--objects", commit, "--", path).includes(contentId(theirs));
}

/**
 * Returns the versions in a commit that the course doesn't have, as far as they are safe to use. The instructor's own
 * files have no checksums, so they count only if nothing else in the commit could be the student's work.
 *
 * @param {string | undefined} commit @param {Course} course @param {Checksums} checksums @returns {Files}
 */
function safeVersions(commit, course, { received, released }) {
  const files = [...listFiles(commit)];
  const isVerified = ([path, version]) => version === course.files.get(path) || received.has(path, version);
  const isUntouched = files.every((file) => isVerified(file) || isInstructorsChange(file[0], commit, course, released));
  return new Map(isUntouched ? files : files.filter(isVerified));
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

/**
 * @param {string | undefined} sums an id @param {Set<string>} published the source's checksums @param {Course} course
 * @returns {boolean} whether she got that release elsewhere, and the source may be her own fork
 */
function isFromElsewhere(sums, published, { isNamed, earlier }) {
  return !isNamed && !published.has(sums) && isIntact(sums) && !(earlier && objectId(`${earlier}:${SUMS}`) === sums);
}

/** @param {Files} mine @param {Course} course @returns {Base} */
function findBase(mine, course) {
  // After an interrupted update, the folder may have the new checksums without their files.
  const sums = objectId(`HEAD:${SUMS}`) ?? contentId(mine.get(SUMS));
  const hasHerRelease = (commit) => Boolean(commit && sums) && objectId(`${commit}:${SUMS}`) === sums;
  const arrivals = listSums("HEAD", "--", SUMS);
  const history = listSums("--reverse", course.commit);
  const published = new Set(history.values());
  const checksums = readChecksums(mine, [...arrivals.keys()], course);
  const shared = tryGit("merge-base", course.commit, "HEAD");
  const isRelated = shared !== undefined || [sums, ...arrivals.values()].some((id) => published.has(id));
  const baseAt = (commit) => {
    const files = listFiles(commit);
    return { checksums, versionOf: (path) => files.get(path), isShared: commit === shared, isRelated, isAhead: false };
  };

  const hasNoNewRelease = history.get(shared) === history.get(course.commit);
  if (hasNoNewRelease && [sums, contentId(mine.get(SUMS))].some((id) => isFromElsewhere(id, published, course)))
    return { ...baseAt(shared), isAhead: true };

  const releases = [...history.keys()].filter((commit) => history.get(commit) === sums);
  const recorded = tryGit("cat-file", "blob", `HEAD:${RECORD}`)?.match(/^[0-9a-f]+$/gm) ?? [];
  const known = releases.findLast((commit) => commit === shared || recorded.includes(commit));
  const likely = [...recorded, course.earlier, ...arrivals.keys()].find(hasHerRelease);
  if (known !== undefined && (likely === undefined || releases.includes(likely))) return baseAt(known);

  // One of the two histories was rewritten or copied.
  const safe = safeVersions(likely, course, checksums);
  const nearest = baseAt(known ?? findClosest(releases, likely === undefined ? mine : listFiles(likely)) ?? shared);
  const ifUnchanged = (path) => {
    const theirs = course.files.get(path);
    return releases.length === 0 && checksums.current.has(path, theirs) ? theirs : undefined;
  };
  // She may never have had the nearest commit, and she can't have deleted a file that she never had.
  const hasHad = (path) => mine.has(path) || Boolean(tryGit("rev-list", "-1", "HEAD", "--", path));
  return {
    ...nearest,
    versionOf: (path) => (hasHad(path) ? (safe.get(path) ?? ifUnchanged(path) ?? nearest.versionOf(path)) : undefined),
    isShared: false,
  };
}

module.exports = { findBase };
