/**
 * Generates the handout, the repository that students get. It depends on the kit's files alone, so the same kit always
 * gives the same bytes.
 *
 * With `--no-packed`, the handout also has the tester's sources. They are found by following imports from the students'
 * commands, which leaves out the grader.
 */
import { builtPath, OUTPUTS, outputsOf } from "../../base/outputs";
import { formatJsonFile } from "../../base/text/json";
import { HANDOUT_PACKAGE, projectRoot } from "../../base/kit-root";
import { withUnixLineEnds } from "../../base/line-ends";
import { readFiles, readJson, readText } from "../../base/read-text";
import type { FolderContents } from "../../base/written-folder";
import { DECLARATIONS } from "../../submission/type-check/declarations";
import type { Release } from "../course-sources/release";
import { checkRelease } from "../give-away/check-release";
import { insideFiles } from "../inside-files";
import { LAUNCHER } from "../launcher";
import { collectImportClosure } from "../sources";
import { devContainerOf, versionFiles } from "../version-files";
import type { HandoutForm } from "./earlier";
import { collectInstallerFiles } from "./installer";
import { generateManifests } from "./manifest";
import { firstLab, collectReadings, generateReadme, listLabSources, listStarter } from "./readings";
import { FILES_WITH_CLI_PATH, FILES_WITH_TESTER_PATHS, COPIED_FILES, withInstalledPaths } from "./selection";
import { buildTesterPackage } from "./tester-package";

/** A path in the handout, and its contents. */
type HandoutFile = readonly [path: string, data: string | Buffer];

/** The Makefile's line that includes the maintainers' targets. A handout has the students' targets in its place. */
const KIT_TARGETS = "include tester/kit.mk\n";
const OWN_TARGETS = "tester/build/handout/handout.mk";

const TASKS = ".vscode/tasks.json";

/** Lets an editor resolve the imports of the labs' tests. The jest suites import a bundle, which has no types. */
const LABS_CONFIG = { extends: "../my-tests/tsconfig.json", include: ["**/*.ts"], exclude: ["**/*.test.ts"] };

/** @param first the lab part that the help's examples name */
export function generateMakefile(root: string, first = "2a"): string {
  const parts = readText(root, "Makefile").split(KIT_TARGETS);
  if (parts.length !== 2) throw new Error(`the Makefile must contain the line "${KIT_TARGETS.trim()}" exactly once`);
  return parts.join(readText(root, OWN_TARGETS)).replace("EXAMPLE := 2a", `EXAMPLE := ${first}`);
}

function generateEditorTasks(release: Release): string {
  const tasks = readJson(release.root, TASKS) as { inputs: object[] };
  return formatJsonFile({
    ...tasks,
    inputs: [{ ...tasks.inputs[0], options: release.labs, default: firstLab(release) }],
  });
}

/** Returns the jest suite of a lab part. */
function suiteOf(lab: string): HandoutFile {
  const tester = `../../${HANDOUT_PACKAGE}/${builtPath("lab.js")}`;
  return [`labs/${lab}/${lab}.test.ts`, `import { lab } from "${tester}";\n\nlab("${lab}");\n`];
}

/** Returns the files for make, jest and editors. */
function generateToolFiles(release: Release): HandoutFile[] {
  const { root, labs } = release;
  return [
    ...versionFiles(projectRoot()),
    devContainerOf(root, projectRoot()),
    ...FILES_WITH_TESTER_PATHS.map((path): HandoutFile => [path, withInstalledPaths(readText(root, path))]),
    ...labs.map(suiteOf),
    [TASKS, generateEditorTasks(release)],
    ["Makefile", generateMakefile(root, firstLab(release))],
    ["labs/tsconfig.json", formatJsonFile(LABS_CONFIG)],
    ["tsconfig.json", formatJsonFile({ extends: "./starter/tsconfig.json" })],
    // An editor looks here next for the tests in starter/, which need other globals than the code beside them.
    ["jsconfig.json", formatJsonFile({ extends: "./my-tests/tsconfig.starter.json" })],
  ];
}

/** Returns the sources from which the students' tester is built. */
function testerSourcesOf({ root, texts }: Release): HandoutFile[] {
  const programs = outputsOf("package").filter((name) => OUTPUTS[name].runner !== "build");
  const sources = collectImportClosure(root, [...programs.map((name) => OUTPUTS[name].entry), ...DECLARATIONS], texts);
  return [...readFiles(root, [...sources, ...insideFiles(root), LAUNCHER]), ...texts];
}

/** The handout's git changes CRLF to LF, and the checksums must hold in its clones. */
function contentsOf(files: readonly HandoutFile[]): Map<string, Buffer> {
  return new Map(files.map(([path, data]) => [path, withUnixLineEnds(Buffer.from(data))]));
}

/** Returns a handout's files, except for the tester's package and the files that install it. */
export function collectReadableFiles(release: Release, { packed }: Pick<HandoutForm, "packed">): FolderContents {
  const { root } = release;
  const copied = [...COPIED_FILES, ...listStarter(release), ...listLabSources(release)];
  const contents = contentsOf([
    ...readFiles(root, copied),
    ...(packed ? [] : testerSourcesOf(release)),
    ...collectReadings(release),
    ...generateToolFiles(release),
    ["README.md", generateReadme(release)],
  ]);
  const cli = builtPath("cli.js");
  for (const path of FILES_WITH_CLI_PATH)
    contents.set(path, Buffer.from(String(contents.get(path)).replaceAll(cli, `${HANDOUT_PACKAGE}/${cli}`)));
  return contents;
}

/** Returns every file of a handout. @throws UsageError if one gives a solution away */
export async function buildHandout(release: Release, form: HandoutForm): Promise<FolderContents> {
  const readable = collectReadableFiles(release, form);
  await checkRelease(release, readable);
  const tester = await buildTesterPackage(release);
  return contentsOf([
    ...readable,
    [tester.fileName, tester.bytes],
    ...collectInstallerFiles(release.root, tester.manifest),
    ...Object.entries(generateManifests(release, tester, form)),
  ]);
}
