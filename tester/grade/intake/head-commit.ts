/** Reads which commit a clone has checked out. It doesn't run git, which would obey the folder's own configuration. */
import { isFile, isFolder } from "../../base/disk";
import { FolderTree } from "../../submission/folder-tree";
import { readTextOrEmpty } from "../../submission/source-text";

const COMMIT = /^[0-9a-f]{40,64}\b/;

/** Returns undefined unless the path is a clone. */
export function readHeadCommit(path: string): string | undefined {
  if (!isFolder(`${path}/.git`)) return undefined;
  const tree = new FolderTree(path);
  const read = (file: string): string =>
    isFile(`${path}/.git/${file}`) ? readTextOrEmpty(tree, [".git", ...file.split("/")]) : "";
  const head = read("HEAD");
  const branch = /^ref: (refs(?:\/[^./\\\s][^/\\\s]*)+)$/m.exec(head)?.[1];
  if (branch === undefined) return COMMIT.exec(head)?.[0];
  const packed = read("packed-refs").split(/\r?\n/);
  return COMMIT.exec(read(branch) || (packed.find((line) => line.endsWith(` ${branch}`)) ?? ""))?.[0];
}
