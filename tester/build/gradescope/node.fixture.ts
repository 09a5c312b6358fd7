/** For tests: stands in for Node's download, so that a bundle's setup.sh needs no network for it. */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sha256 } from "../../base/platform/sha256";

/**
 * Packs the folder `root/node`, and pins that archive in the bundle in `root/source`.
 *
 * @returns a folder for PATH, whose curl delivers `root/node.tar.gz`, and writes the URL to `root/url`
 */
export function serveNode(root: string, version: string): string {
  const archive = join(root, "node.tar.gz");
  execFileSync("tar", ["-czf", archive, "-C", root, "node"]);
  const hash = sha256([readFileSync(archive)]);
  writeFileSync(join(root, "source", "node-version"), `${version}\n`);
  writeFileSync(join(root, "source", "node-sums"), `${hash}  node-v${version}-linux-${process.arch}.tar.gz\n`);
  const folder = join(root, "bin");
  const curl = `#!/bin/sh\nwhile [ "$1" != --output ]; do shift; done\necho "$3" > "${root}/url"\ncp "${archive}" "$2"\n`;
  mkdirSync(folder);
  writeFileSync(join(folder, "curl"), curl, { mode: 0o755 });
  return folder;
}
