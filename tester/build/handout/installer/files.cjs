/** Reads the files of a commit or a tree, and tells which of them the kit wrote. */
const { createHash } = require("node:crypto");
const { gitBytes, gitEntries, gitWith } = require("./git.cjs");

/** Every release changes this file, so it tells which release a folder has. */
const SUMS = "SHA256SUMS";
const MANIFEST = "package.json";
const LOCK = "package-lock.json";

/**
 * Names the course's commit that an update brought. As a file, it survives a rebase, a squash and a copy. If git merges
 * two updates, it keeps both lines.
 */
const RECORD = "tester/package/release.txt";

/** The folders of the student's own work. */
const OWN_FOLDERS = ["starter", "my-tests"];

/** @typedef {string} Version a file's mode, a space, and the id of its contents */
/** @typedef {Map<string, Version>} Files by path */

/** @param {string | undefined} tree @returns {Files} without the record */
function listFiles(tree) {
  const entries = tree === undefined ? [] : gitEntries("ls-tree", "-r", tree);
  const fields = entries.map((entry) => /^(\d+) \w+ (\w+)\t(.*)$/s.exec(entry));
  return new Map(fields.filter(([, , , path]) => path !== RECORD).map(([, mode, id, path]) => [path, `${mode} ${id}`]));
}

/** @param {Version | undefined} version @returns {string | undefined} */
function contentId(version) {
  return version?.split(" ")[1];
}

/** @param {Version | undefined} version @returns {Buffer | undefined} */
function readVersion(version) {
  return version && gitBytes("cat-file", "blob", contentId(version));
}

/** @param {Buffer | string} bytes @param {Version} like the version whose mode it gets @returns {Version} */
function storeVersion(bytes, like = "100644") {
  return `${like.split(" ")[0]} ${gitWith({ input: bytes }, "hash-object", "-w", "--stdin")}`;
}

/** @param {string} path @returns {boolean} whether it is the tester, its installer or the checksums */
function isTester(path) {
  return path === SUMS || path.startsWith("tester/package/") || /^raftlab-\d+\.\d+\.\d+[^/]*\.tgz$/.test(path);
}

/** The lines of one or more checksum files. */
class Sums {
  /** @param {(Buffer | undefined)[]} texts */
  constructor(texts) {
    this.lines = new Set(texts.flatMap((text) => text?.toString().match(/^[0-9a-f]{64} {2}.+$/gm) ?? []));
    this.paths = new Set([...this.lines].map((line) => line.slice(line.indexOf(" ") + 2)));
  }

  /** @param {string} path @param {Buffer | undefined} bytes @returns {boolean} whatever the line endings are */
  hasBytes(path, bytes) {
    if (bytes === undefined) return false;
    const forms = [bytes, bytes.toString().replaceAll("\r\n", "\n")];
    return forms.some((form) => this.lines.has(`${createHash("sha256").update(form).digest("hex")}  ${path}`));
  }

  /** @param {string} path @param {Version | undefined} version @returns {boolean} whether the kit wrote that */
  has(path, version) {
    return this.paths.has(path) && this.hasBytes(path, readVersion(version));
  }
}

module.exports = {
  contentId,
  isTester,
  listFiles,
  LOCK,
  MANIFEST,
  OWN_FOLDERS,
  readVersion,
  RECORD,
  storeVersion,
  SUMS,
  Sums,
};
