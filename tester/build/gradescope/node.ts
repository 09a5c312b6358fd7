/**
 * The Node that a Gradescope bundle grades with, regardless of the Node that built the bundle. setup.sh downloads the
 * archive that Node's makers publish, and verifies its hash.
 */

/** A release of the major version in `.nvmrc`. */
export const BUNDLED_NODE = "24.19.0";

/** The hashes of the `.tar.gz` archives for Linux, from the list SHASUMS in that release's announcement. */
const SHA256_BY_CPU = {
  arm64: "d28c8a5bf0a808f0ed434a1dce8c54ae98f0371c0bd86ac58abc613f73e6643f",
  x64: "f625d97cd707df4ff96254916fbc5ff014f09c09effe5a1e0ca8f6d41a8789d4",
};

/** The bundle's files that pin Node, by name. `sha256sum --check` reads the second. */
export const NODE_FILES: Readonly<Record<string, string>> = {
  "node-version": `${BUNDLED_NODE}\n`,
  "node-sums": Object.entries(SHA256_BY_CPU)
    .map(([cpu, hash]) => `${hash}  node-v${BUNDLED_NODE}-linux-${cpu}.tar.gz\n`)
    .join(""),
};
