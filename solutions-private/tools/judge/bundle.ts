/** Bundles the suites into one file, which the runner compiles once, and the runner into another. */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { build, buildSync, type Plugin } from "esbuild";
import { findLabs } from "../../../tester/build/course-sources/lab-files";
import { withLabs } from "../../../tester/build/course-sources/lab-list";

/** The bundle's path in Stryker's copy of the kit. */
export const BUNDLE = ".raftlab/judge-suites.js";

const FOR_NODE = { bundle: true, platform: "node", packages: "external", target: "node26", logLevel: "error" } as const;

/** Gives each suite the `__dirname` of its source file. */
const ownFolders: Plugin = {
  name: "own-folders",
  setup: (bundler) =>
    bundler.onLoad({ filter: /\.test\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replaceAll("__dirname", JSON.stringify(dirname(path))),
      loader: "ts",
    })),
};

/** Bundles the suites in the working directory, which is Stryker's instrumented copy of the kit. */
export async function bundleSuites(suites: readonly string[]): Promise<void> {
  const kit = process.cwd();
  const lines = [
    'require("./tester/load-course");',
    ...suites.map((suite) => `describe("${suite}", () => void require("./${suite}"));`),
  ];
  await build({
    stdin: { contents: lines.join("\n"), resolveDir: kit },
    outfile: join(kit, BUNDLE),
    ...FOR_NODE,
    plugins: [ownFolders, withLabs(kit, findLabs(kit))],
  });
}

export function bundlePlugin(kit: string, path: string): void {
  buildSync({
    ...FOR_NODE,
    entryPoints: [join(kit, "solutions-private/tools/judge/plugin.ts")],
    outfile: join(kit, path),
  });
}
