/** Vendors a copy of raftlab into a course, so that the course can be installed on any machine. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { gzipSync } from "node:zlib";
import { builtPath } from "../../base/outputs";
import { readFiles } from "../../base/read-text";
import { UsageError } from "../../base/usage-error";
import { packageTarball } from "../tarball";
import { readManifest } from "./find-course";
import { pathOfSpec } from "./new-course";
import { listPackedFiles } from "./packed-files";

const FOLDER = "vendor";

/** Returns the name and the bytes of the tarball that `npm pack` would create from a checkout. */
function packCheckout(checkout: string): [name: string, bytes: Buffer] {
  const { name, version } = readManifest(checkout);
  if (name !== "raftlab") throw new UsageError(`${checkout} is not a raftlab checkout.`);
  if (!existsSync(join(checkout, builtPath("course-kit.js"))))
    throw new UsageError(`${checkout} isn't built yet: run npm ci there.`);
  // `make` doesn't build the site's assets, so build them here. An installed package has them, and lacks this script.
  const prepare = join(checkout, builtPath("prepare-site.js"));
  if (existsSync(prepare) && spawnSync(process.execPath, [prepare], { stdio: ["ignore", 2, 2] }).status !== 0)
    throw new UsageError(`${checkout} can't build the site's assets: run npm ci there.`);
  const files = [...readFiles(checkout, listPackedFiles(checkout))];
  // This copy is written only once, so its speed matters more than repeatable bytes.
  return [`raftlab-${version}.tgz`, packageTarball(files, (tar) => gzipSync(tar, { level: 3 }))];
}

/**
 * Returns the raftlab specifier for the course's package.json, and the files to vendor for it. A URL or a version needs
 * no files.
 *
 * @param from the folder that a path in `spec` is relative to
 */
export function vendorKit(spec: string, from: string): { spec: string; files: [path: string, bytes: Buffer][] } {
  const path = pathOfSpec(spec, from);
  if (path === undefined) return { spec, files: [] };
  if (!existsSync(path))
    throw new UsageError(`${path} doesn't exist. --kit accepts a tarball, a checkout or a git URL.`);
  const [name, bytes] = statSync(path).isDirectory() ? packCheckout(path) : [basename(path), readFileSync(path)];
  return { spec: `file:${FOLDER}/${name}`, files: [[`${FOLDER}/${name}`, bytes]] };
}
