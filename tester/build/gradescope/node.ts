/**
 * The Node that a Gradescope bundle grades with, regardless of the Node that built the bundle. setup.sh downloads the
 * archive that Node's makers publish, and verifies its hash.
 */

/** A release of the major version in `.nvmrc`. */
export const BUNDLED_NODE = "26.15.1";

/** The hashes of the `.tar.gz` archives for Linux, from the list SHASUMS in that release's announcement. */
const SHA256_BY_CPU = {
  arm64: "445cbe20f8dd106dabd470c81bcb0f7758684dac81dc2b68dffcb8af6de927b5",
  x64: "1866b4e5a0116e006cdffd40c32980429760613406df18fa5e8900efd0a662cd",
};

/** The bundle's files that pin Node, by name. `sha256sum --check` reads the second. */
export const NODE_FILES: Readonly<Record<string, string>> = {
  "node-version": `${BUNDLED_NODE}\n`,
  "node-sums": Object.entries(SHA256_BY_CPU)
    .map(([cpu, hash]) => `${hash}  node-v${BUNDLED_NODE}-linux-${cpu}.tar.gz\n`)
    .join(""),
};
