/** Finds the source code in files that are about to be published: also in a page's code blocks, and in an archive. */
import { gunzipSync } from "node:zlib";
import { unzipSync } from "fflate";
import { parseTar } from "nanotar";
import { decodeText } from "../../base/text/decode";
import type { FolderContents } from "../../base/written-folder";

/** No submission has a larger source file. */
const SOURCE_BYTES_MAX = 1_000_000;

const CODE_BLOCK = /^ *(`{3,}|~{3,}).*\r?\n([^]*?)^ *\1/gm;

/** The students' tester, of this release or an earlier one. */
const TESTER = /^raftlab-\d[^/]*\.tgz$/;

export interface Source {
  /** A file in an archive has the archive's path as its folder. A code block has its page's path. */
  path: string;
  bytes: Buffer;
  /** A page may show a part of a class, which needs no `todo`. */
  isExcerpt?: boolean;
}

/** Returns no files for a damaged archive, as students can't open it either. */
function unpack(path: string, bytes: Buffer): [string, Uint8Array][] {
  try {
    if (/\.zip$/i.test(path))
      return Object.entries(unzipSync(bytes, { filter: ({ originalSize }) => originalSize <= SOURCE_BYTES_MAX }));
    const tar = /gz$/i.test(path) ? gunzipSync(bytes) : bytes;
    return parseTar(tar).flatMap(({ name, data }) => (data === undefined ? [] : [[name, data]]));
  } catch {
    return [];
  }
}

function sourcesIn(path: string, bytes: Buffer): Source[] {
  if (/\.(zip|tar|tgz|tar\.gz)$/i.test(path) && !TESTER.test(path))
    return unpack(path, bytes).flatMap(([name, data]) => sourcesIn(`${path}/${name}`, Buffer.from(data)));
  if (bytes.length > SOURCE_BYTES_MAX) return [];
  if (bytes.includes(0)) {
    // Only a text in UTF-16 loses its zeros in decoding.
    const { text } = decodeText(bytes);
    return text.includes("\0") ? [] : sourcesIn(path, Buffer.from(text));
  }
  if (!/\.md$/i.test(path)) return [{ path, bytes }];
  const blocks = [...bytes.toString("utf8").matchAll(CODE_BLOCK)];
  return blocks.map(([, , code]) => ({ path, bytes: Buffer.from(code), isExcerpt: true }));
}

export function listSources(files: FolderContents): Source[] {
  return [...files].flatMap(([path, bytes]) => sourcesIn(path, bytes));
}
