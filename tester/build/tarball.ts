/**
 * Creates a tarball for `npm install`.
 *
 * It uses nanotar, because `npm pack` needs a file system, and its bytes depend on npm's version.
 */
import { gzipSync } from "fflate";
import { createTar } from "nanotar";
import { byName } from "../base/sort-by";
import { UsageError } from "../base/usage-error";

/** The maximum length of a name in a tar header. nanotar silently truncates longer names. */
const NAME_BYTES_MAX = 100;

/** nanotar omits these two empty blocks if the files fill its last record, and pnpm then rejects the archive. */
const END_OF_ARCHIVE = new Uint8Array(1_024);

/** Unlike Node's zlib, fflate gives the same bytes on every machine. */
function compressRepeatably(tar: Uint8Array): Uint8Array {
  return gzipSync(tar, { mtime: 0 });
}

/** Returns a package with these files. They have no timestamps, so by default the same files give the same bytes. */
export function packageTarball(
  files: readonly (readonly [path: string, data: string | Uint8Array])[],
  compress = compressRepeatably,
): Buffer {
  const entries = files.map(([path, data]) => ({ name: `package/${path}`, data }));
  const long = entries.find(({ name }) => Buffer.byteLength(name) > NAME_BYTES_MAX);
  if (long !== undefined) throw new UsageError(`Rename ${long.name.slice("package/".length)}: its path is too long.`);
  entries.sort(byName);
  const tar = createTar(entries, { attrs: { mtime: 0, mode: "644", uid: 0, gid: 0, user: "", group: "" } });
  return Buffer.from(compress(Buffer.concat([tar, END_OF_ARCHIVE])));
}
