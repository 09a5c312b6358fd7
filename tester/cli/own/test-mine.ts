/** `raftlab test mine`: runs the student's own scenarios, then the student's jest tests. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { line } from "../../base/text/shown";
import { packageFolder } from "../../base/packages";
import { projectRoot } from "../../base/kit-root";
import { UsageError } from "../../base/usage-error";
import { fullName, type ListedScenario } from "../../course/choose-tests";
import { OWN_FOLDER } from "../../course/own-scenario";
import { DEFAULT_IMPL } from "../../report/run-commands";
import { builtFilePath } from "../../run/kit-identity";
import { EXIT, worstExitCode } from "../../run/outcome";
import { say, whenPrinted } from "../say";
import { ownJestFiles, loadOwnScenarios } from "./own-files";

const JEST_CONFIG = `${OWN_FOLDER}/jest.config.json`;

interface OwnTestOptions {
  impl: string;
  name?: string;
  first?: boolean;
  json?: string;
  /** Aborts the running tests. */
  signal: AbortSignal;
}

type RunByNames = (names: readonly string[]) => Promise<number>;

/** Runs one suite per protocol, since a submission implements only one. */
async function testScenarios(
  scenarios: readonly ListedScenario[],
  options: OwnTestOptions,
  test: RunByNames,
): Promise<number[]> {
  const byProtocol = Map.groupBy(scenarios, ({ labProtocol }) => labProtocol);
  if (byProtocol.size > 1 && options.json !== undefined)
    throw new UsageError(
      `--json supports only one protocol, but your scenarios use ${[...byProtocol.keys()].join(" and ")}.`,
    );
  const codes: number[] = [];
  for (const tests of byProtocol.values()) {
    if (codes.length > 0) say(line``);
    codes.push(await test(tests.map(fullName)));
    if (options.signal.aborted || (options.first && codes.at(-1) !== EXIT.pass)) break;
  }
  return codes;
}

/** @param mustMatch true if no scenario matches the name, in which case at least one jest test must match */
function jestArguments(files: readonly string[], { name, first }: OwnTestOptions, mustMatch: boolean): string[] {
  const root = projectRoot();
  const folder = packageFolder("jest", root);
  if (folder === undefined || !existsSync(join(root, JEST_CONFIG)))
    throw new UsageError(`${files[0]} needs jest and ${JEST_CONFIG}. In a handout, run npm ci to install jest.`);
  const pattern = name === undefined ? [] : [`--testNamePattern=${name.replace(/[^\w ]/g, "\\$&")}`];
  // Jest silently skips a named file that its configuration doesn't cover.
  const roots = new Set(files.map((file) => `--roots=<rootDir>/${file.split("/")[0]}`));
  const options = [
    "--config",
    JEST_CONFIG,
    ...roots,
    // ts-jest reads no global types from a file that counts as a test.
    `--testMatch=**/@(${files.map((file) => basename(file).replace(/[^\w.-]/g, "?")).join("|")})`,
    "--watchman=false",
    "--runInBand",
    "--verbose",
    ...(first ? ["--bail"] : []),
    ...(mustMatch ? ["--reporters=default", `--reporters=${builtFilePath("no-match-reporter.js")}`] : []),
  ];
  return [join(folder, "bin", "jest.js"), ...options, ...pattern, "--runTestsByPath", ...files];
}

async function runJest(files: readonly string[], options: OwnTestOptions, mustMatch: boolean): Promise<number> {
  const args = jestArguments(files, options, mustMatch);
  const env = { ...process.env, IMPL: options.impl === DEFAULT_IMPL ? "" : resolve(options.impl) };
  await new Promise<void>(whenPrinted);
  // Jest reports on standard error. Redirect that to standard output, because the report is this command's main output.
  const jest = spawn(process.execPath, args, { cwd: projectRoot(), env, stdio: ["ignore", 1, 1] });
  const stop = (): void => void jest.kill();
  if (options.signal.aborted) stop();
  options.signal.addEventListener("abort", stop);
  const [status] = (await once(jest, "exit")) as [number | null];
  return status === 0 ? EXIT.pass : status === 1 ? EXIT.fail : EXIT.unknown;
}

export async function testMine(options: OwnTestOptions, test: RunByNames): Promise<number> {
  const all = loadOwnScenarios();
  const files = ownJestFiles();
  if (all.length + files.length === 0)
    throw new UsageError(
      `There are no tests in ${OWN_FOLDER}/ yet. docs/students/own-tests.md shows how to write one.`,
    );
  const nameFilter = options.name?.toLowerCase() ?? "";
  const matching = all.filter(
    ({ name, title }) => name.includes(nameFilter) || title.toLowerCase().includes(nameFilter),
  );
  // If no scenario matches and there are no jest tests, give `test` all scenarios, so that it reports the unknown name.
  const codes = await testScenarios(matching.length + files.length === 0 ? all : matching, options, test);
  const shouldContinue = !options.first || worstExitCode(codes) === EXIT.pass;
  if (files.length > 0 && shouldContinue && !options.signal.aborted) {
    if (codes.length > 0) say(line``);
    codes.push(await runJest(files, options, nameFilter !== "" && matching.length === 0));
  }
  return worstExitCode(codes);
}
