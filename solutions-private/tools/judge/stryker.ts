/** Runs Stryker on some source files, with the test runner of runner.ts. */
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { BUILT, builtPath } from "../../../tester/base/outputs";
import { run, say } from "../commands";
import { BUNDLE, bundlePlugin } from "./bundle";

/** Stryker isn't in package.json, so that only this tool installs it. */
const PACKAGE = "@stryker-mutator/core@10.3.0";
const INSTALLED = `${BUILT}/stryker`;
const STRYKER = `${INSTALLED}/node_modules/@stryker-mutator/core/bin/stryker.js`;

/** The folder of the reports, relative to the kit. */
export const REPORTS = `${BUILT}/judge`;
const PLUGIN = `${REPORTS}/plugin.cjs`;

export interface Target {
  /** The name of the report files. */
  name: string;
  /** Globs of source files, each with an optional range of lines. */
  sources: readonly string[];
  suites: readonly string[];
}

function install(): boolean {
  if (existsSync(join(kitRoot(), STRYKER))) return true;
  say(`Installing Stryker in ${INSTALLED} ...`);
  const options = ["--no-save", "--no-audit", "--no-fund", "--ignore-scripts", "--prefix", INSTALLED];
  return run("npm", ["install", ...options, PACKAGE]) === 0;
}

function configOf({ name, sources, suites }: Target, jobs: number): object {
  return {
    mutate: [...sources, "!**/*.{test,fixture}.ts"],
    testRunner: "bundle",
    plugins: [join(kitRoot(), PLUGIN)],
    bundle: BUNDLE,
    buildCommand: `node ${builtPath("tools.js")} bundle-suites ${suites.join(" ")}`,
    // The hostile programs include a loop of symbolic links, which can't be copied.
    ignorePatterns: [`/${BUILT}/*/**`, "/docs", "/solutions-private/programs/hostile/*/**", "/tester/released"],
    tempDirName: `${BUILT}/stryker-copies`,
    cleanTempDir: "always",
    disableTypeChecks: false,
    concurrency: jobs,
    // A timeout counts as a catch, so a busy machine must not cause one.
    timeoutFactor: 4,
    timeoutMS: 2_000,
    logLevel: "error",
    reporters: ["progress", "json", "html"],
    jsonReporter: { fileName: `${REPORTS}/${name}.json` },
    htmlReporter: { fileName: `${REPORTS}/${name}.html` },
  };
}

/** Writes the target's reports. Returns false if Stryker didn't finish. */
export function runStryker(target: Target, jobs: number): boolean {
  const config = join(kitRoot(), REPORTS, `${target.name}.config.json`);
  mkdirSync(join(kitRoot(), REPORTS), { recursive: true });
  writeFileSync(config, JSON.stringify(configOf(target, jobs)));
  bundlePlugin(kitRoot(), PLUGIN);
  // Loading extra certificates would slow the start of each of Stryker's processes.
  return install() && run(process.execPath, [STRYKER, "run", config], { NODE_EXTRA_CA_CERTS: undefined }) === 0;
}
