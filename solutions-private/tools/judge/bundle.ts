/** Bundles suites into one file for mocha. Stryker starts a new process for some mutants, and a bundle loads much faster. */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { build, type Plugin } from "esbuild";
import { findLabs } from "../../../tester/build/course/lab-files";
import { withLabs } from "../../../tester/build/course/lab-list";

/** The bundle's path in Stryker's copy of the kit. */
export const BUNDLE = ".raftlab/judge-suites.js";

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
    'require("./solutions-private/tools/judge/jest-globals");',
    'require("./tester/load-course");',
    ...suites.map((suite) => `describe("${suite}", () => void require("./${suite}"));`),
  ];
  await build({
    stdin: { contents: lines.join("\n"), resolveDir: kit },
    outfile: join(kit, BUNDLE),
    bundle: true,
    platform: "node",
    packages: "external",
    target: "node20",
    logLevel: "error",
    plugins: [ownFolders, withLabs(kit, findLabs(kit))],
  });
}
