/**
 * `node update.cjs [URL]` brings the course's latest release into the student's repository, and installs its tester.
 * `make update` runs it. It needs only Node and git, so it also works if the packages are missing or broken.
 *
 * It compares files, and never runs `git merge`, which needs a shared history and can stop halfway. It builds the whole
 * result as a commit, and only then moves her branch there.
 */
const { spawnSync } = require("node:child_process");
const { readFileSync, rmSync, statSync } = require("node:fs");
const { join } = require("node:path");
const { findBase } = require("./base.cjs");
const { listChanges } = require("./changes.cjs");
const { checkOut } = require("./checkout.cjs");
const { changeTree, Committer, exists, storeWork } = require("./commits.cjs");
const { fetchCourse, NAME_THE_COURSE, rememberCourse } = require("./course.cjs");
const { listFiles, LOCK, MANIFEST, readVersion, RECORD, storeVersion, SUMS } = require("./files.cjs");
const { git, gitEntries, HANDOUT, isAncestor, objectId, tryGit } = require("./git.cjs");
const { withLock } = require("./lock.cjs");
const { npm } = require("./packages.cjs");
const { canFinishMerge, checkRepository } = require("./repository.cjs");
const { attempt, Stop } = require("./stop.cjs");
const { finishMergeOfReleases } = require("./two-releases.cjs");

/** @typedef {import("./base.cjs").Base} Base */
/** @typedef {import("./course.cjs").Course} Course */
/** @typedef {import("./files.cjs").Files} Files */
/** @typedef {Map<string, string | undefined>} Changes */

const MESSAGE = "Update the course's files";

/**
 * Whether the update should be a merge commit, so that `git pull` and a fork's web page see the release as merged. No
 * later update needs that. It would harm a rebase onto her own fork, which would replay the course's commits.
 *
 * @param {Course} course @param {string} branch @returns {boolean}
 */
function suitsMerge({ isPulled }, branch) {
  const rebase = tryGit("config", `branch.${branch}.rebase`) ?? tryGit("config", "pull.rebase") ?? "false";
  return isPulled || /^(false|no|off|0)$/i.test(rebase);
}

/**
 * @param {Committer} committer @param {string} saved her commit @param {Changes} changes @param {Course} course
 * @param {{ isMerge: boolean }} options @returns {string} the commit with the update
 */
function commitUpdate(committer, saved, changes, course, { isMerge }) {
  const merged = isMerge && !isAncestor(course.commit, saved) ? course.commit : undefined;
  if (merged !== undefined && isAncestor(saved, merged)) return merged;
  // A source that has a record is a student's repository, and its record names the course's commit.
  const record = tryGit("cat-file", "blob", `${course.commit}:${RECORD}`) ?? course.commit;
  const tree = changeTree(saved, new Map([...changes, [RECORD, storeVersion(`${record}\n`)]]));
  return committer.commit(tree, MESSAGE, saved, merged);
}

/** @param {string} path @returns {Buffer | undefined} undefined if it isn't a file */
function readOwn(path) {
  const file = join(HANDOUT, path);
  return statSync(file, { throwIfNoEntry: false })?.isFile() ? readFileSync(file) : undefined;
}

/** @param {string} path @param {Course} course @returns {{ path: string; beside: string; bytes: Buffer }} */
function offerCourseVersion(path, course) {
  const bytes = readVersion(course.files.get(path)) ?? Buffer.alloc(0);
  let beside = `${path}.new`;
  while (exists(beside) && !readOwn(beside)?.equals(bytes)) beside += ".new";
  return { path, beside, bytes };
}

/** Deletes each NAME.new that an earlier update left, if NAME has just become equal to it. @param {Changes} changes */
function removeCopies(changes) {
  const tracked = new Set(gitEntries("ls-files"));
  for (const path of changes.keys()) {
    const copy = tracked.has(`${path}.new`) ? undefined : readOwn(`${path}.new`);
    if (copy !== undefined && readOwn(path)?.equals(copy)) rmSync(join(HANDOUT, `${path}.new`));
  }
}

/**
 * Adds her own packages to the course's lock file. Without a network, the next install does that.
 *
 * @param {Committer} committer @param {Course} course
 */
function lockOwnPackages(committer, course) {
  if (listFiles("HEAD").get(MANIFEST) === course.files.get(MANIFEST)) return;
  npm(HANDOUT, "install --package-lock-only", { isQuiet: true });
  const { all } = storeWork(course.files);
  if (all !== objectId("HEAD^{tree}"))
    git("reset", "--quiet", committer.commit(all, "Add my packages to the lock file", "HEAD"), "--");
}

/** @param {Files} files @param {Files} others @returns {string[]} the lab parts that only `files` has */
function listExtraLabs(files, others) {
  const paths = [...files.keys()].filter((path) => !others.has(path));
  return paths.flatMap((path) => /^labs\/([^/]+)\/README\.md$/.exec(path)?.[1] ?? []);
}

/** @param {Files} mine @param {Base} base @param {Course} course @throws {Stop} if it looks like another course */
function checkSameCourse(mine, base, course) {
  const folders = listExtraLabs(mine, course.files).map((lab) => `labs/${lab}`);
  if (base.isRelated || folders.length === 0) return;
  throw new Stop(
    `This looks like another course:\n  ${course.url}\nIt has none of your releases, and lacks ${folders.join(", ")}.\nIf it is yours, move what it lacks out of labs/, and run the same command again.\nOtherwise, ${NAME_THE_COURSE}`,
  );
}

/**
 * @param {ReturnType<typeof storeWork>} work @param {Base} base @param {Course} course @param {string} branch
 * @returns {boolean} false if nothing is new
 */
function bringRelease(work, base, course, branch) {
  const mine = listFiles(work.all);
  const { changes, conflicts } = listChanges(mine, base, course);
  // An update that was interrupted at its last step has brought the files, but hasn't committed them.
  const isUncommitted = !base.isAhead && listFiles(objectId("HEAD") ?? work.all).get(SUMS) !== mine.get(SUMS);
  if (changes.size + conflicts.length === 0 && !isUncommitted && objectId("MERGE_HEAD") === undefined) return false;

  const committer = new Committer();
  const head = objectId("HEAD");
  const saved = committer.saveWork(work);
  // A version without a checksum may be a partner's. If a merge commit left it out, her next push would revert it.
  const isComplete = conflicts.every((path) => base.checksums.released.has(path, course.files.get(path)));
  const isMerge = isComplete && base.isShared && suitsMerge(course, branch);
  const updated = commitUpdate(committer, saved, changes, course, { isMerge });
  git("reset", "--quiet", saved, "--");
  if (saved !== head) console.log("Committed your changes first.");
  const offers = conflicts.map((path) => offerCourseVersion(path, course));
  checkOut(saved, updated, new Map(offers.map(({ beside, bytes }) => [beside, bytes])));

  removeCopies(changes);
  for (const { path, beside } of offers)
    console.log(`You and the course have both changed ${path}.\nYours stays, and the course's is ${beside}.`);
  if (!isComplete && !course.isNamed)
    console.log("If you share this repository, those may be a partner's changes. Then run:\n  git pull --no-rebase");
  if (changes.get(LOCK) !== undefined) lockOwnPackages(committer, course);
  return true;
}

/** @param {string} from a URL, or "" @param {number | undefined} killedAtMs of the last update @throws {Stop} */
function update(from, killedAtMs) {
  const branch = checkRepository(killedAtMs);
  const course = fetchCourse(from, branch);
  if (canFinishMerge()) finishMergeOfReleases();
  const work = storeWork(course.files);
  const mine = listFiles(work.all);
  const base = findBase(mine, course);
  checkSameCourse(mine, base, course);
  if (from) rememberCourse(course.url);
  const before = listFiles(objectId("HEAD") ?? work.all);
  const isUpdated = bringRelease(work, base, course, branch);
  const after = isUpdated ? listFiles("HEAD") : before;
  console.log(isUpdated ? `Updated from ${course.url}.` : `Nothing is new in ${course.url}.`);
  for (const lab of listExtraLabs(after, before))
    console.log(`New: Lab ${lab.toUpperCase()}, in labs/${lab}/README.md`);
  if (!course.isNamed && after.get(SUMS) === before.get(SUMS))
    console.log(`If that is your own fork or copy, ${NAME_THE_COURSE}`);
}

/** @returns {boolean} whether the tester is installed @throws {Stop} */
function updateAndInstall() {
  // With npm in place of make, she may write the URL alone, as `FROM=URL`, or into the environment.
  const from = (process.argv[2] ?? process.env.FROM ?? "").replace(/^FROM=/, "");
  withLock("update", (killedAtMs) => update(from, killedAtMs));
  // The release may have a newer installer, so start another process.
  return spawnSync(process.execPath, [join(__dirname, "install.cjs")], { stdio: "inherit" }).status === 0;
}

process.exitCode = attempt(updateAndInstall) ? 0 : 1;
