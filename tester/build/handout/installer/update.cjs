/**
 * `node update.cjs [URL]` merges the course's latest release into the student's repository, and installs its tester.
 * `make update` runs it. It needs only Node and git, so it also works if the packages are missing or broken.
 *
 * `git pull` isn't enough: on git's default settings it refuses to merge, and a template's copy shares no history with
 * the course.
 */
const { spawnSync } = require("node:child_process");
const { existsSync, realpathSync } = require("node:fs");
const { join } = require("node:path");
const { listConflicts, settleConflicts } = require("./conflicts.cjs");
const { git, gitPaths, HANDOUT, Stop, tryGit } = require("./git.cjs");

/** The usual name for the original repository in a fork. */
const UPSTREAM = "upstream";

/** Every release changes this file, so it tells which release a folder has. */
const SUMS = "SHA256SUMS";

const NAME_REMOTE_ADVICE = "name the course's repository once:\n  make update FROM=URL";

/** The folders that hold the student's own work. */
const OWN_FOLDERS = ["starter", "my-tests"];

/** @returns {string} the current branch @throws {Stop} if git can't merge here */
function checkRepository() {
  const top = tryGit("rev-parse", "--show-toplevel");
  if (top === undefined) throw new Stop("This folder isn't a git repository. Run git init, and try again.");
  if (realpathSync.native(top) !== realpathSync.native(HANDOUT))
    throw new Stop("This folder is inside a larger repository. Clone the course's, and copy your files into it.");
  const branch = tryGit("symbolic-ref", "--short", "HEAD");
  const isMerging = tryGit("rev-parse", "--verify", "MERGE_HEAD") !== undefined || listConflicts().length > 0;
  if (branch === undefined || isMerging)
    throw new Stop("First finish or abort your merge or rebase, or switch to a branch.\ngit status shows how.");
  return branch;
}

/** @returns {string} @throws {Stop} */
function courseRemote() {
  const remotes = git("remote").split("\n");
  const remote = [UPSTREAM, "origin"].find((name) => remotes.includes(name));
  if (remote === undefined) throw new Stop(`This repository has no remote, so ${NAME_REMOTE_ADVICE}`);
  return remote;
}

/** @param {string} source a remote or a URL @param {string} branch @returns {string} the course's latest commit */
function fetchCourse(source, branch) {
  const isTracked = tryGit("config", `branch.${branch}.remote`) === source;
  const ref = isTracked ? git("config", `branch.${branch}.merge`) : "HEAD";
  git("fetch", "--quiet", "--", source, ref);
  return git("rev-parse", "FETCH_HEAD");
}

/** @param {string} source a remote or a URL */
function rememberCourse(source) {
  const url = tryGit("remote", "get-url", "--", source) ?? source;
  git("remote", tryGit("remote", "get-url", UPSTREAM) === undefined ? "add" : "set-url", "--", UPSTREAM, url);
}

/** @param {string} commit @returns {boolean} */
function isMerged(commit) {
  return tryGit("merge-base", "--is-ancestor", commit, "HEAD") !== undefined;
}

/** @param {string} course @returns {string | undefined} the course's first commit with this folder's release */
function currentRelease(course) {
  const own = tryGit("hash-object", SUMS);
  const releases = git("rev-list", course, "--", SUMS).match(/\w+/g) ?? [];
  return own && releases.findLast((commit) => tryGit("rev-parse", `${commit}:${SUMS}`) === own);
}

/** git refuses to commit until it has been told a name. */
function ensureIdentity() {
  if (tryGit("var", "GIT_COMMITTER_IDENT") !== undefined) return;
  for (const role of ["AUTHOR", "COMMITTER"])
    Object.assign(process.env, { [`GIT_${role}_NAME`]: "student", [`GIT_${role}_EMAIL`]: "student@localhost" });
}

/**
 * Commits the student's changes and new code, and other new files that the course has too.
 *
 * @param {string} course
 */
function commitWork(course) {
  const shared = gitPaths("ls-tree", "-r", "--name-only", course).filter((path) => existsSync(join(HANDOUT, path)));
  const tracked = new Set(gitPaths("ls-files"));
  const added = shared.filter((path) => !tracked.has(path));
  if (added.length > 0) git("--literal-pathspecs", "add", "--force", "--", ...added);
  git("add", "--update");
  for (const folder of OWN_FOLDERS) tryGit("add", "--", folder);
  if (gitPaths("diff", "--cached", "--name-only").length === 0) return;
  git("commit", "--message", "Save my work before an update");
  console.log("Committed your changes first.");
}

/** @param {string} course @throws {Stop} */
function merge(course) {
  const message = ["--message", "Merge the course's release"];
  try {
    git("merge", "--ff", "--no-edit", ...message, course);
  } catch (error) {
    if (listConflicts().length === 0) throw error;
    const unresolved = settleConflicts(console.log);
    if (unresolved.length > 0)
      throw new Stop(`git has marked conflicts in ${unresolved.join(", ")}.\nResolve them, and run git commit -a.`);
    git("commit", ...message);
  }
}

/**
 * @param {string} source a URL
 * @param {string} course the course's latest commit
 * @param {string | undefined} origin the release that the student's repository was copied from, if it is a copy
 */
function mergeRelease(source, course, origin) {
  ensureIdentity();
  commitWork(course);
  // A copy of a template has the release's files without its history. This gives the next merge its base.
  if (origin !== undefined)
    git(
      "merge",
      "--ff",
      "--strategy=ours",
      "--allow-unrelated-histories",
      "--message",
      "Join the course's history",
      origin,
    );
  const before = git("rev-parse", "HEAD");
  merge(course);
  const pages = gitPaths("diff", "--name-only", "--no-renames", "--diff-filter=A", before, "--", "labs/*/README.md");
  console.log(`Merged what is new in ${source}.`);
  for (const page of pages) console.log(`New: Lab ${page.split("/")[1].toUpperCase()}, in ${page}`);
}

/** @param {string} from a URL, or "" @throws {Stop} */
function update(from) {
  const branch = checkRepository();
  const source = from || courseRemote();
  const course = fetchCourse(source, branch);
  const isCopy = tryGit("merge-base", course, "HEAD") === undefined;
  const origin = isCopy ? currentRelease(course) : undefined;
  if (isCopy && origin === undefined)
    throw new Stop(`Your handout doesn't come from ${source}, so ${NAME_REMOTE_ADVICE}`);
  if (from) rememberCourse(from);
  const sums = tryGit("hash-object", SUMS);
  const url = tryGit("remote", "get-url", "--", source) ?? source;
  if (isMerged(course)) console.log(`Nothing is new in ${url}.`);
  else mergeRelease(url, course, origin);
  if (!from && sums === tryGit("hash-object", SUMS))
    console.log(`If that is your own fork or copy, ${NAME_REMOTE_ADVICE}`);
}

try {
  update(process.argv[2] ?? "");
  // The release may have a newer installer, so start another process.
  process.exitCode = spawnSync(process.execPath, [join(__dirname, "install.cjs")], { stdio: "inherit" }).status ?? 1;
} catch (error) {
  if (!(error instanceof Stop)) throw error;
  console.error(`raftlab: ${error.message}`);
  process.exitCode = 1;
}
