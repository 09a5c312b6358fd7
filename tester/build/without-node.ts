/** Lets the kit run in a web worker, by replacing Node's modules with those in tester/playground/node-shims/. */
import { existsSync } from "node:fs";
import { isBuiltin } from "node:module";
import { join } from "node:path";
import type { BuildOptions, Plugin } from "esbuild";
import { packageFolder } from "../base/packages";
import { LANGUAGES } from "../submission/language-list";

const STUB_NAMESPACE = "node";

/** Matches the list of languages, and the entry of each. */
const LANGUAGE_FILES = new RegExp(
  ["submission.language-list", ...LANGUAGES.map(({ id }) => `tester.${id}.index`)]
    .map((path) => `${path}.ts$`)
    .join("|"),
);

export function withoutNode(kit: string, typescript?: "with TypeScript") {
  const playground = join(kit, "tester", "playground");
  // The web workers never call these packages, so the packages are replaced with empty stubs.
  const stubbedPackages = ["cli-progress", ...(typescript === undefined ? ["typescript"] : [])];
  const plugin: Plugin = {
    name: "without-node",
    setup(build) {
      build.onResolve({ filter: /^[^.]/ }, ({ path, kind }) => {
        // Use the Node build of picocolors, because its browser build outputs no colors.
        if (path === "picocolors") return { path: join(packageFolder(path, kit)!, "picocolors.js") };
        if (kind === "entry-point" || (!isBuiltin(path) && !stubbedPackages.includes(path))) return undefined;
        return { path: path.replace("node:", ""), namespace: STUB_NAMESPACE };
      });
      // Support for other languages needs Node and a compiler, so the browser build leaves it out.
      build.onLoad({ filter: LANGUAGE_FILES }, () => ({
        contents: "export const LANGUAGES = [];",
      }));
      // Use CommonJS, so that the stub doesn't have to export names that are imported but never used.
      build.onLoad({ filter: /.*/, namespace: STUB_NAMESPACE }, ({ path }) => {
        const exports = existsSync(join(playground, "node-shims", `${path}.ts`))
          ? `require("./node-shims/${path}")`
          : "{}";
        return { contents: `module.exports = ${exports};`, resolveDir: playground };
      });
    },
  };
  return {
    plugins: [plugin],
    inject: [join(playground, "node-shims", "globals.ts")],
    // The kit derives its root folder from __dirname.
    define: { __dirname: '"/"' },
  } satisfies BuildOptions;
}
