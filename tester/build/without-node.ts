/** Lets the kit's sources run in a web worker, by replacing Node's modules with those in tester/playground/node/. */
import { existsSync } from "node:fs";
import { isBuiltin } from "node:module";
import { join } from "node:path";
import type { BuildOptions, Plugin } from "esbuild";
import { packageFolder } from "../base/packages";

const NODES = "node";

export function withoutNode(kit: string, typescript?: "with TypeScript") {
  const playground = join(kit, "tester", "playground");
  // The workers never call these packages, so they get an empty stub.
  const absent = ["cli-progress", ...(typescript === undefined ? ["typescript"] : [])];
  const plugin: Plugin = {
    name: "without-node",
    setup(build) {
      build.onResolve({ filter: /^[^.]/ }, ({ path, kind }) => {
        // The browser build of picocolors has no colors.
        if (path === "picocolors") return { path: join(packageFolder(path, kit)!, "picocolors.js") };
        if (kind === "entry-point" || (!isBuiltin(path) && !absent.includes(path))) return undefined;
        return { path: path.replace("node:", ""), namespace: NODES };
      });
      // Other languages need their compilers and Node, so leave them out.
      build.onLoad({ filter: /submission[\\/]language-list\.ts$/ }, () => ({
        contents: "export const LANGUAGE_LIST = [];",
      }));
      // Use CommonJS, so that the stub doesn't have to export names that are imported but never used.
      build.onLoad({ filter: /.*/, namespace: NODES }, ({ path }) => {
        const exports = existsSync(join(playground, "node", `${path}.ts`)) ? `require("./node/${path}")` : "{}";
        return { contents: `module.exports = ${exports};`, resolveDir: playground };
      });
    },
  };
  return {
    plugins: [plugin],
    inject: [join(playground, "node", "globals.ts")],
    // The kit derives its root folder from __dirname.
    define: { __dirname: '"/"' },
  } satisfies BuildOptions;
}
