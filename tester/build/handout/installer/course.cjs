/** Finds the course's repository, and fetches its latest release. */
const { listFiles, SUMS } = require("./files.cjs");
const { git, gitBytes, gitWith, inScratchFolder, objectId, run, tryGit } = require("./git.cjs");
const { Stop } = require("./stop.cjs");

/** The usual name for the original repository in a fork. */
const UPSTREAM = "upstream";

const NAME_THE_COURSE = "name the course's repository once:\n  make update FROM=URL";

/**
 * @typedef {object} Course
 * @property {string} url
 * @property {string} commit its latest
 * @property {import("./files.cjs").Files} files of that commit
 * @property {boolean} isNamed whether she has said that it is the course. Any other source may be her own fork.
 * @property {boolean} isPulled whether `git pull` fetches the same branch
 * @property {string | undefined} earlier the latest of her commits that this branch once had, even if it was rewritten
 */

/** @returns {string[]} */
function listRemotes() {
  return git("remote").match(/\S+/g) ?? [];
}

/** @param {string} source a remote or a URL @returns {string} */
function urlOf(source) {
  return tryGit("remote", "get-url", "--", source) ?? source;
}

/** @returns {string} @throws {Stop} */
function chooseRemote() {
  const remotes = listRemotes();
  const remote = [UPSTREAM, "origin"].find((name) => remotes.includes(name));
  if (remote !== undefined || remotes.length === 1) return remote ?? remotes[0];
  throw new Stop(`git doesn't know your course, so ${NAME_THE_COURSE}`);
}

/** @param {string} source @param {string} ref @returns {string | undefined} the commit */
function fetchRef(source, ref) {
  const isFetched = tryGit("fetch", "--quiet", "--no-tags", "--", source, ref) !== undefined;
  return isFetched ? git("rev-parse", "FETCH_HEAD") : undefined;
}

/**
 * git can't fetch between a SHA-1 and a SHA-256 repository, so this converts the course's history. A commit gets the
 * same id each time.
 *
 * @param {string} source @param {string} id the course's own id of a commit @returns {string} her id of it
 */
function importCommit(source, id) {
  const ref = "refs/raftlab/course";
  const input = inScratchFolder((clone) => {
    git("clone", "--quiet", "--bare", "--", urlOf(source), clone);
    git(`--git-dir=${clone}`, "update-ref", ref, id);
    return gitBytes(`--git-dir=${clone}`, "fast-export", "--reencode=yes", "--use-done-feature", ref);
  });
  gitWith({ input }, "fast-import", "--quiet", "--force", "--done");
  return git("rev-parse", ref);
}

/**
 * Fetches the default branch. A repository whose branch was renamed may have none, so a likely branch stands in.
 *
 * @param {string} source @param {string} branch hers @returns {string | undefined} the commit @throws {Stop}
 */
function fetchDefaultBranch(source, branch) {
  const { status, stdout, stderr } = run(["ls-remote", "--", source, "HEAD", "refs/heads/*"]);
  if (status !== 0)
    throw new Stop(
      `git can't read ${urlOf(source)}:\n${stderr.toString().trim()}\nCheck your network and your login.\nIf the address is wrong, ${NAME_THE_COURSE}`,
    );
  const refs = stdout.toString().match(/(?<=\t)(HEAD|refs\/heads\/.+)$/gm) ?? [];
  const likely = ["HEAD", ...[branch, "main", "master"].map((name) => `refs/heads/${name}`)];
  const ref = refs.length === 1 ? refs[0] : likely.find((each) => refs.includes(each));
  if (ref === undefined) return undefined;
  const lines = stdout.toString().split("\n");
  const [id] = lines.find((line) => line.endsWith(`\t${ref}`)).split("\t");
  if (id.length !== gitWith({ input: "" }, "hash-object", "--stdin").length) return importCommit(source, id);
  git("fetch", "--quiet", "--no-tags", "--", source, ref);
  return git("rev-parse", "FETCH_HEAD");
}

/** @param {string} url @param {boolean} isPulled @returns {string | undefined} see `Course.earlier` */
function findEarlier(url, isPulled) {
  const remotes = listRemotes().filter((remote) => urlOf(remote) === url);
  const names = isPulled ? ["@{upstream}"] : remotes.map((remote) => `refs/remotes/${remote}/HEAD`);
  const ref = names.find((name) => objectId(name) !== undefined);
  return ref && tryGit("merge-base", "--fork-point", git("rev-parse", "--symbolic-full-name", ref), "HEAD");
}

/** @param {string} from a URL, or "" @param {string} branch hers @returns {Course} @throws {Stop} */
function fetchCourse(from, branch) {
  const source = from || chooseRemote();
  const url = urlOf(source);
  const tracked = tryGit("config", `branch.${branch}.remote`) === source && tryGit("config", `branch.${branch}.merge`);
  const first = fetchRef(source, tracked || "HEAD");
  const commit = first ?? fetchDefaultBranch(source, branch);
  const files = listFiles(commit);
  if (![SUMS, "tester/package/update.cjs"].every((path) => files.has(path)))
    throw new Stop(`There is no handout in ${url}.\nAsk for the right address, and ${NAME_THE_COURSE}`);
  const isPulled = Boolean(tracked && first);
  const isNamed = from !== "" || source === UPSTREAM;
  return { url, commit, files, isNamed, isPulled, earlier: findEarlier(url, isPulled) };
}

/** @param {string} url */
function rememberCourse(url) {
  git("remote", listRemotes().includes(UPSTREAM) ? "set-url" : "add", "--", UPSTREAM, url);
}

module.exports = { fetchCourse, NAME_THE_COURSE, rememberCourse };
