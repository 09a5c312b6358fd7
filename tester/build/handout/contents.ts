/**
 * Generates the handout, the repository that students get. It depends on the kit's files alone, so the same kit always
 * gives the same bytes.
 *
 * With `--no-packed`, the handout also has the tester's sources. They are found by following imports from the students'
 * commands, which leaves out the grader.
 */
import { builtPath, OUTPUTS, outputsOf } from "../../base/outputs";
import { jsonFile } from "../../base/text/json";
import { HANDOUT_PACKAGE, projectRoot } from "../../base/kit-root";
import { readFiles, readJson, readText } from "../../base/read-text";
import type { FolderContents } from "../../base/written-folder";
import { DECLARATIONS } from "../../submission/type-check/declarations";
import { filesAt } from "../course-sources/lab-files";
import { LAB_LIST } from "../course-sources/lab-list";
import type { Release } from "../course-sources/release";
import { insideFiles } from "../inside-files";
import { LAUNCHER } from "../lab-scripts";
import { closureOf } from "../sources";
import { devContainerOf, versionFiles } from "../version-files";
import type { HandoutForm } from "./earlier";
import { installerOf } from "./installer";
import { manifestsOf } from "./manifest";
import { firstLab, readingsOf, readmeOf } from "./readings";
import { FORWARDER, NAMING_CLI, NAMING_TESTER, TAKEN, withInstalledPaths } from "./selection";
import { starterOf } from "./starter";
import { testerPackageOf } from "./tester-package";

/** A path in the handout, and its contents. */
type HandoutFile = readonly [path: string, data: string | Buffer];

/** The Makefile's line that includes the maintainers' targets. A handout has the students' targets in its place. */
const KIT_TARGETS = "include tester/kit.mk\n";
const OWN_TARGETS = "tester/build/handout/handout.mk";

const TASKS = ".vscode/tasks.json";

/** Lets an editor resolve the imports of the labs' tests. The jest suites import a bundle, which has no types. */
const LABS_CONFIG = { extends: "../my-tests/tsconfig.json", include: ["**/*.ts"], exclude: ["**/*.test.ts"] };

/** @param first the lab part that the help's examples name */
export function makefileOf(root: string, first = "2a"): string {
  const parts = readText(root, "Makefile").split(KIT_TARGETS);
  if (parts.length !== 2) throw new Error(`the Makefile must contain the line "${KIT_TARGETS.trim()}" exactly once`);
  return parts.join(readText(root, OWN_TARGETS)).replace("EXAMPLE := 2a", `EXAMPLE := ${first}`);
}

function tasksOf(release: Release): string {
  const tasks = readJson(release.root, TASKS) as { inputs: object[] };
  return jsonFile({ ...tasks, inputs: [{ ...tasks.inputs[0], options: release.labs, default: firstLab(release) }] });
}

/** Returns the jest suite of a lab part. */
function suiteOf(lab: string): HandoutFile {
  const tester = `../../${HANDOUT_PACKAGE}/${builtPath("lab.js")}`;
  return [`labs/${lab}/${lab}.test.ts`, `import { lab } from "${tester}";\n\nlab("${lab}");\n`];
}

/** Returns the files for make, jest and editors. */
function toolFilesOf(release: Release): HandoutFile[] {
  const { root, labs } = release;
  return [
    ...versionFiles(projectRoot()),
    devContainerOf(root, projectRoot()),
    ...NAMING_TESTER.map((path): HandoutFile => [path, withInstalledPaths(readText(root, path))]),
    ...labs.map(suiteOf),
    [TASKS, tasksOf(release)],
    ["Makefile", makefileOf(root, firstLab(release))],
    ["labs/tsconfig.json", jsonFile(LABS_CONFIG)],
    ["tsconfig.json", jsonFile({ extends: "./starter/tsconfig.json" })],
    // An editor looks here next for the tests in starter/, which need other globals than the code beside them.
    ["jsconfig.json", jsonFile({ extends: "./my-tests/tsconfig.starter.json" })],
  ];
}

/** Returns the paths of the public tests and laws, and of the files in labs/ that they import. */
function labSources({ root, texts }: Release): string[] {
  return [...closureOf(root, [LAB_LIST], texts, "labs/")].filter((path) => path !== LAB_LIST);
}

/** Returns the sources from which the students' tester is built. */
function testerSourcesOf({ root, texts }: Release): HandoutFile[] {
  const programs = outputsOf("package").filter((name) => OUTPUTS[name].runner !== "build");
  const sources = closureOf(root, [...programs.map((name) => OUTPUTS[name].entry), ...DECLARATIONS], texts);
  return [...readFiles(root, [...sources, ...insideFiles(root), LAUNCHER, FORWARDER]), ...texts];
}

function contentsOf(files: readonly HandoutFile[]): Map<string, Buffer> {
  return new Map(files.map(([path, data]) => [path, Buffer.from(data)]));
}

/**
 * Returns a handout's files, except for the tester's package and the files that install it.
 *
 * @throws UsageError if the starter contains a solution
 */
export function readableFilesOf(release: Release, { packed }: Pick<HandoutForm, "packed">): FolderContents {
  const { root } = release;
  const taken = [...TAKEN.flatMap((path) => filesAt(root, path)), ...starterOf(release), ...labSources(release)];
  const contents = contentsOf([
    ...readFiles(root, taken),
    ...(packed ? [] : testerSourcesOf(release)),
    ...readingsOf(release),
    ...toolFilesOf(release),
    ["README.md", readmeOf(release)],
  ]);
  const cli = builtPath("cli.js");
  for (const path of NAMING_CLI)
    contents.set(path, Buffer.from(String(contents.get(path)).replaceAll(cli, `${HANDOUT_PACKAGE}/${cli}`)));
  return contents;
}

/** Returns every file of a handout. @throws UsageError if the starter contains a solution */
export async function handoutOf(release: Release, form: HandoutForm): Promise<FolderContents> {
  const readable = readableFilesOf(release, form);
  const tester = await testerPackageOf(release);
  return contentsOf([
    ...readable,
    [tester.fileName, tester.bytes],
    ...installerOf(release.root, tester.manifest),
    ...Object.entries(manifestsOf(release, tester, form)),
  ]);
}
