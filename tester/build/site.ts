/**
 * `make site` builds the playground and the handbook as a static folder that any web server can serve, under any path.
 */
import { unique, without } from "../base/lists";
import "../load-course";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { LIB_FOLDER, type Declarations } from "../playground/language/declarations";
import { SCENES, type DemoScene } from "../playground/scenes/scene";
import type { Kit } from "../playground/kit";
import { DECLARATIONS } from "../submission/type-check/declarations";
import { LIB_FILES } from "../submission/type-check/lib";
import { Sources } from "../submission/sources";
import { interfaceOf } from "../run/gate/compile";
import { defaultLabs, labNames, labPart, protocolOfLab, scenariosOf } from "../course/registry";
import { fullName } from "../course/choose-tests";
import { handRulesOf } from "../course/by-hand";
import { serviceFiles, services } from "../course/roles";
import { builtPath } from "../base/outputs";
import { expandTilde } from "../base/platform/tilde";
import { kitRoot, projectRoot } from "../base/kit-root";
import { readFiles, readJson, readText } from "../base/read-text";
import type { Shown } from "../base/text/shown";
import { UsageError } from "../base/usage-error";
import type { FolderContents } from "../base/written-folder";
import { bundleInMemory } from "./bundling";
import { buildRelease, chooseReleasedLabs, describeParts, type Release } from "./course-sources/release";
import { checkOutputFolder, checkRelease } from "./give-away/check-release";
import { describeGivenAway } from "./give-away/given-away";
import { collectReadings, describeUnstatedRules, listStarter } from "./handout/readings";
import { describeUndeclared, findUndeclared } from "./handout/undeclared";
import { renderHandbook, renderHandbookPages, renderEmbeddedPage, type HandbookPage } from "./handbook";
import { LICENSES, Licenses } from "./licenses";
import { readmesForPlayground } from "./site-readmes";
import { siteFolder } from "./site-folder";
import { keepReleasedHelpers } from "./site-helpers";
import { readReleasedLabs, writeSite } from "./site-output";
import { compressFile, prepareSiteParts } from "./site-parts";
import { withoutNode } from "./without-node";

/** Every example is a Raft implementation, so it has this file. */
const EXAMPLE_FILE = "raft.ts";

/** The files that the tester reads at run time. */
const RUNTIME_FILES = [
  "package.json",
  "tester/api.ts",
  ...(["inside.js", "node-modules.js", "timeline-page.js", "timeline-page.css"] as const).map(builtPath),
];

const WORKER = "playground-worker.js";

/**
 * Returns a lab part's subfolder of `starter/`, or "" for Raft. Each other protocol has a subfolder, submitted
 * separately.
 */
function starterFolderOf(root: string, lab: string): string {
  return existsSync(join(root, "starter", protocolOfLab(lab))) ? protocolOfLab(lab) : "";
}

/** Returns the source files that these lab parts need from one starter, in the order of the editor's tabs. */
function listStarterSources(release: Release, folder: string, labs: readonly string[]): string[] {
  const allStarterFolders = labNames().map((lab) => posix.join("starter", starterFolderOf(release.root, lab), "/"));
  const own = posix.join("starter", folder, "/");
  // Raft's starter contains the other protocols' folders, so leave out a file that belongs to a deeper starter.
  const isOwn = (path: string): boolean =>
    path.startsWith(own) && allStarterFolders.every((other) => other.length <= own.length || !path.startsWith(other));
  const filesToComplete = labs.flatMap((lab) => labPart(lab).gaps);
  const paths = listStarter({ ...release, labs }).filter((path) => path.endsWith(".ts") && isOwn(path));
  return unique([...filesToComplete.filter((path) => paths.includes(path)), ...paths]).map((path) =>
    path.slice(own.length),
  );
}

/** Returns all data that the site needs besides its scripts. */
export function collectSiteData(release: Release, readings: FolderContents): Kit {
  const { root } = release;
  const names = unique([...defaultLabs(), ...labNames()]).filter((lab) => release.labs.includes(lab));
  const pages = renderHandbookPages(readmesForPlayground(readings));
  const readmeOf = (lab: string): HandbookPage => pages.find(({ path }) => path === `labs/${lab}/README.md`)!;
  const labs = names.map((lab) => ({
    lab,
    title: labPart(lab).title,
    protocol: protocolOfLab(lab),
    main: interfaceOf(protocolOfLab(lab)).replica.file,
    entries: unique(serviceFiles()),
    readme: renderEmbeddedPage(readings, readmeOf(lab)),
    tests: scenariosOf(lab)
      .filter((test) => release.tests.includes(fullName(test)))
      .map(({ name, title }) => ({ name, title })),
    starter: starterFolderOf(root, lab),
    files: listStarterSources(release, starterFolderOf(root, lab), [lab]),
    // The rules for the playground's mode in which a student drives a run by hand.
    hand: handRulesOf(labPart(lab)),
  }));
  const starterIn = (folder: string): Record<string, string> => {
    const users = labs.filter(({ starter }) => starter === folder).map(({ lab }) => lab);
    return Object.fromEntries(
      listStarterSources(release, folder, users).map((name) => [name, readText(root, "starter", folder, name)]),
    );
  };
  return {
    labs,
    starters: Object.fromEntries(unique(labs.map(({ starter }) => starter)).map((each) => [each, starterIn(each)])),
    examples: {},
    files: Object.fromEntries(RUNTIME_FILES.map((file) => [`/${file}`, readText(root, file)])),
    scenes: readJson(root, SCENES) as DemoScene[],
  };
}

/** Returns the editor's files by their paths in a handout. */
function filesOfStarters(starters: Kit["starters"]): [string, Buffer][] {
  return Object.entries(starters).flatMap(([folder, files]) =>
    Object.entries(files).map(([name, text]): [string, Buffer] => [
      posix.join("starter", folder, name),
      Buffer.from(text),
    ]),
  );
}

function readExamples(folder: string): Kit["examples"] {
  const names = existsSync(folder)
    ? readdirSync(folder).filter((name) => existsSync(join(folder, name, EXAMPLE_FILE)))
    : [];
  if (names.length === 0)
    throw new UsageError(`${folder} has no examples. Put each example in its own subfolder, with its ${EXAMPLE_FILE}.`);
  const filesOf = (name: string): Record<string, string> => {
    const { files, problem } = new Sources(join(folder, name), undefined, serviceFiles());
    if (problem !== undefined) throw new UsageError(`The example ${name} is not a submission. ${problem}`);
    // Put raft.ts first, so that it gets the first tab.
    return { [EXAMPLE_FILE]: "", ...Object.fromEntries(files.map((file) => [file.name, file.text])) };
  };
  return Object.fromEntries(names.map((name) => [name, filesOf(name)]));
}

/** Reads these files of TypeScript's standard library, and all the files that they reference. */
function readLibFiles(names: readonly string[]): Map<string, string> {
  const folder = dirname(require.resolve("typescript"));
  const found = new Map<string, string>();
  const add = (name: string): void => {
    if (found.has(name)) return;
    const text = readText(folder, name);
    found.set(name, text);
    for (const [, lib] of text.matchAll(/^\/\/\/ <reference lib="(.+)" \/>$/gm)) add(`lib.${lib}.d.ts`);
  };
  names.forEach(add);
  return found;
}

function collectDeclarations(root: string): Declarations {
  const language = [...readLibFiles(LIB_FILES)].map(([name, text]) => [`${LIB_FOLDER}/${name}`, text]);
  const own = DECLARATIONS.map((file) => [`/${file}`, readText(root, file)]);
  return {
    files: Object.fromEntries([...language, ...own]) as Record<string, string>,
    replicas: Object.fromEntries(
      labNames()
        .map(protocolOfLab)
        .map((name) => [name, interfaceOf(name).replica]),
    ),
    services: services(),
  };
}

/**
 * Rebuilds the site, including the examples in `examplesFolder` if it is given.
 *
 * @param labs the lab parts as the user typed them; by default, those of the earlier site or else the usual ones
 * @returns the site's folder, and what to tell the instructor
 * @throws UsageError if the site would give a solution away, apart from the examples
 */
export async function buildSite(
  root: string,
  examplesFolder?: string,
  labs?: string,
): Promise<{ folder: string; notes: Shown[] }> {
  const examples = examplesFolder ? readExamples(examplesFolder) : {};
  const folder = join(projectRoot(), siteFolder(examplesFolder));
  const before = readReleasedLabs(folder);
  const release = buildRelease(root, chooseReleasedLabs(labs, before, folder));
  const readings = collectReadings(release);
  const kit = { ...collectSiteData(release, readings), examples };
  const undeclared = findUndeclared(release);
  const { starters, helpers } = keepReleasedHelpers(kit, folder, undeclared);
  await checkRelease(release, new Map([...readings, ...filesOfStarters(starters)]));
  const parts = await prepareSiteParts(root);
  const licenses = new Licenses(root);
  const options = withoutNode(root);
  const plugins = [release.plugin, licenses.plugin, ...options.plugins];
  const [worker] = await bundleInMemory(root, [WORKER], { ...options, alias: parts.forWorker, plugins });
  const files = new Map<string, string | Buffer>([
    ...readFiles(parts.files, readdirSync(parts.files)),
    ...renderHandbook(readings),
    ["index.html", readFileSync(join(root, "tester/playground/page/index.html"))],
    ["LICENSE", readFileSync(join(root, "LICENSE"))],
    [LICENSES, licenses.text(parts.licenses)],
    compressFile("kit.json", JSON.stringify({ ...kit, starters })),
    compressFile("declarations.json", JSON.stringify(collectDeclarations(root))),
    compressFile(WORKER, worker.contents),
    compressFile("quickjs.wasm", readFileSync(require.resolve("quickjs-wasi/quickjs.wasm"))),
  ]);
  const contents = new Map([...files].map(([path, data]) => [path, Buffer.from(data)]));
  const others = without(undeclared, helpers);
  if (existsSync(folder)) await checkOutputFolder(folder, contents, { release, via: "web", kept: others });
  const notes = [
    ...describeParts(release.labs, before),
    ...describeGivenAway(release),
    ...writeSite(folder, contents, others),
    ...describeUndeclared(helpers, helpers, "starter/"),
    ...describeUnstatedRules(release, readings),
  ];
  return { folder, notes };
}

if (require.main === module)
  buildSite(kitRoot(), process.env.EXAMPLES && expandTilde(process.env.EXAMPLES), process.env.LABS || undefined).then(
    ({ folder, notes }) => process.stdout.write([...notes, folder, ""].join("\n")),
    (error: unknown) => {
      process.stderr.write(`${(error as Error).message}\n`);
      process.exitCode = 1;
    },
  );
