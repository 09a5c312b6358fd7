/** Loads packages that are ES modules under jest, which supports only CommonJS. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { kitRoot } from "../../base/kit-root";

/** Bundles a package, and returns its exports. */
export function loadEsm<Exports>(name: string): Exports {
  const folder = mkdtempSync(join(tmpdir(), "esm-"));
  try {
    const outfile = join(folder, "bundle.js");
    const stdin = { contents: `export * from "${name}";`, resolveDir: kitRoot() };
    buildSync({ stdin, bundle: true, format: "cjs", platform: "node", outfile });
    // oxlint-disable-next-line typescript/no-require-imports -- the file is generated at run time
    return require(outfile) as Exports;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
