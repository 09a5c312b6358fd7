/**
 * Generates the installer, a small package in each handout that npm links to. It unpacks the tester into its own
 * folder, and brings the course's later releases into the student's repository.
 */
import { basename } from "node:path";
import { HANDOUT_PACKAGE } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { LAUNCHER } from "../launcher";
import { listPatterns } from "./repository";

const FOLDER = "tester/build/handout/installer";

/** The parts of `make update`. */
const UPDATER = [
  "base",
  "changes",
  "checkout",
  "commits",
  "course",
  "files",
  "git",
  "merge-file",
  "repository",
  "two-releases",
  "update",
];

/** The scripts that lie next to each other in the package. */
const SCRIPTS = [
  "tester/base/platform/needs-node.cjs",
  "tester/base/platform/rename.cjs",
  "tester/build/packages.cjs",
  ...[...UPDATER, "install", "jest-preset", "lock", "stop", "unpack"].map((name) => `${FOLDER}/${name}.cjs`),
];

/** Makes git ignore the unpacked files. It outranks the list in repository.ts, so it names each file too. */
const IGNORED = [
  "*",
  ...listPatterns([".gitattributes", ".gitignore", "package.json", "release.txt", LAUNCHER]),
  ...listPatterns(SCRIPTS.map((path) => basename(path))),
  "",
].join("\n");

/** The updater can't start with conflict markers in its files. Partners may record different commits of the course. */
const ATTRIBUTES = "* merge=binary\nrelease.txt merge=union\n";

/** Returns the package's files, with their paths in the handout. @param manifest the tester's package.json */
export function collectInstallerFiles(root: string, manifest: string): [path: string, text: string][] {
  const files = [
    [".gitattributes", ATTRIBUTES],
    [".gitignore", IGNORED],
    ["package.json", manifest],
    [LAUNCHER, readText(root, `${FOLDER}/launcher.cjs`)],
    ...SCRIPTS.map((path) => [basename(path), readText(root, path)]),
  ];
  return files.map(([path, text]) => [`${HANDOUT_PACKAGE}/${path}`, text]);
}
