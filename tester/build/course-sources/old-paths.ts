/** Lets tests, laws and lab parts written for version 0.2 keep importing the tester by that version's paths. */
import { existsSync, realpathSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import type { Plugin } from "esbuild";

/** Old paths, relative to the kit, each with its new location. The first match whose file exists wins. */
const MOVED: readonly [old: RegExp, now: string][] = [
  [/^tester\/(net|cluster|trace|faults)\//, "tester/engine/$1/"],
  [/^tester\/checks\//, "tester/laws/"],
  [/^tester\/scenarios\/(scenario|lab-part)$/, "tester/course/$1"],
  [/^tester\/scenarios\/steer$/, "tester/kit"],
  [/^tester\/scenarios\/change-of-leader$/, "labs/shared/cluster-steps"],
  [/^tester\/scenarios\/held-vote$/, "labs/shared/candidates"],
  [/^tester\/scenarios\/partitions-and-blackouts$/, "labs/shared/workload"],
  [/^tester\/scenarios\/([\w-]+)\//, "labs/$1/scenarios/"],
  [/^tester\/scenarios\//, "labs/shared/"],
];

/**
 * Matches imports that may use old paths. Each match costs a plugin call, so the pattern avoids most of the kit's
 * imports.
 */
const MAY_BE_OLD = /^(\.\.\/)+(tester\/)?(net|cluster|trace|faults|checks|scenarios)\/|^\.\.?\/(scenario|steer|law)$/;

export function withOldPaths(kit: string): Plugin {
  const root = realpathSync(kit);
  const fileAt = (path: string): string => join(root, `${path}.ts`);
  // If the old tester/scenarios/ exists, check every relative import: its files may import shared helpers under any
  // name.
  const filter = existsSync(join(root, "tester", "scenarios")) ? /^\.\.?\// : MAY_BE_OLD;
  return {
    name: "old-paths",
    setup(build) {
      build.onResolve({ filter }, ({ path, resolveDir }) => {
        const requested = relative(root, resolve(resolveDir, path)).replaceAll("\\", "/");
        const moved = MOVED.filter(([old]) => old.test(requested)).map(([old, now]) =>
          fileAt(requested.replace(old, now)),
        );
        const found = moved.find((file) => existsSync(file));
        return found === undefined || existsSync(fileAt(requested)) ? undefined : { path: found };
      });
    },
  };
}
