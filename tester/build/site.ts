/** `make site`: the playground and the handbook as a folder that any web server can show, under any path. */
import "../load-course";
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { BuildOptions } from "esbuild";
import type { Kit } from "../playground/kit";
import { LANGUAGE, type Declarations } from "../playground/language/declarations";
import { LIB_FILES } from "../submission/type-check/lib";
import { interfaceOf } from "../run/gate/compile";
import { defaultProtocol, labPart, labsAbout, scenariosOf } from "../course/registry";
import { Sources } from "../submission/sources";
import type { Contents } from "../base/written-folder";
import { buildOutputs } from "./bundling";
import { labsFrom, releaseOf, type Release } from "./course/release";
import { readingsOf } from "./handout/readings";
import { starterOf } from "./handout/starter";
import { handbookPages, standalone, writeHandbook, type HandbookPage } from "./handbook";
import { kitRoot, projectRoot } from "../base/kit-root";
import { UsageError } from "../base/usage-error";
import { BUILT, builtPath, SITE, type OutputName } from "../base/outputs";
import { WITH_TYPESCRIPT, WITHOUT_NODE } from "./without-node";
import { services } from "../course/roles";

/** A site with examples has a folder of its own: a Raft with one mistake is nearly a solution, and students must not get it. */
const LECTURE_SITE = `${BUILT}/lecture-site`;

/** Where the site is, from the kit's folder. */
export function siteFolder(examples: string | undefined): string {
  return examples ? LECTURE_SITE : SITE;
}

const STARTER = ["raft.ts", "server.ts", "client.ts"];

/** What the tester reads while it runs. */
const READ = [
  "package.json",
  "tester/api.ts",
  ...(["inside.js", "timeline-page.js", "timeline-page.css"] as const).map(builtPath),
];

/** The kit's own declarations for submissions. */
const DECLARED = ["tester/api.ts", "tester/realm/globals.d.ts", "tester/submission/type-check/required-classes.ts"];

const PAGE = [
  "playground.js",
  "playground.css",
  "playground-unpack.js",
  "handbook.js",
  "handbook.css",
] satisfies OutputName[];
const WORKER = "playground-worker.js";
const LANGUAGE_WORKER = "playground-language.js";

/** Files of packages, by the names that they get. */
const ENGINES = {
  "quickjs.wasm": "quickjs-wasi/quickjs.wasm",
  "esbuild.wasm": "esbuild-wasm/esbuild.wasm",
};

/**
 * Returns all texts that the site gets besides its scripts.
 * @throws UsageError if the playground would have no lab part, or if the starter holds a solution
 */
export function kitOf(release: Release, readings: Contents): Kit {
  const labs = labsAbout(defaultProtocol()).filter((lab) => release.labs.includes(lab));
  if (labs.length === 0) throw new UsageError("The playground runs only the labs about Raft: name one in --labs.");
  const pages = handbookPages(readings);
  const handoutOf = (lab: string): HandbookPage => pages.find(({ path }) => path === `labs/${lab}/README.md`)!;
  const textOf = (file: string): string => readFileSync(join(release.root, file), "utf8");
  const given = starterOf({ ...release, labs })
    .filter((path) => path.endsWith(".ts"))
    .map((path) => path.slice("starter/".length));
  const tabs = new Set([...STARTER.filter((name) => given.includes(name)), ...given]);
  return {
    labs: labs.map((lab) => ({
      lab,
      title: labPart(lab).title,
      handout: standalone(readings, handoutOf(lab)),
      tests: scenariosOf(lab)
        .filter(({ name }) => release.tests.includes(`${lab}/${name}`))
        .map(({ name, title }) => ({ name, title })),
    })),
    starter: Object.fromEntries([...tabs].map((name) => [name, textOf(`starter/${name}`)])),
    examples: {},
    files: Object.fromEntries(READ.map((file) => [`/${file}`, textOf(file)])),
  };
}

/** The programs in the subfolders of a folder. @throws Error if there are none */
function examplesIn(folder: string): Kit["examples"] {
  const names = existsSync(folder)
    ? readdirSync(folder).filter((name) => existsSync(join(folder, name, STARTER[0])))
    : [];
  if (names.length === 0)
    throw new UsageError(`${folder} has no examples. Put each one into a subfolder, with its ${STARTER[0]}.`);
  const filesOf = (name: string): Record<string, string> => {
    const { files, problem } = new Sources(join(folder, name));
    if (problem !== undefined) throw new UsageError(`The example ${name} is not a submission. ${problem}`);
    // The first tab is that of the Raft.
    return { [STARTER[0]]: "", ...Object.fromEntries(files.map((file) => [file.name, file.text])) };
  };
  return Object.fromEntries(names.map((name) => [name, filesOf(name)]));
}

/** These files of TypeScript's language, and all that they refer to. */
function languageFiles(names: readonly string[]): Map<string, string> {
  const folder = dirname(require.resolve("typescript"));
  const found = new Map<string, string>();
  const add = (name: string): void => {
    if (found.has(name)) return;
    const text = readFileSync(join(folder, name), "utf8");
    found.set(name, text);
    for (const [, lib] of text.matchAll(/^\/\/\/ <reference lib="(.+)" \/>$/gm)) add(`lib.${lib}.d.ts`);
  };
  names.forEach(add);
  return found;
}

/** What a submission is checked against. */
function declarationsOf(root: string): Declarations {
  const language = [...languageFiles(LIB_FILES)].map(([name, text]) => [`${LANGUAGE}/${name}`, text]);
  const own = DECLARED.map((file) => [`/${file}`, readFileSync(join(root, file), "utf8")]);
  return {
    files: Object.fromEntries([...language, ...own]) as Record<string, string>,
    replica: interfaceOf().replica,
    services: services(),
  };
}

/** Packed with xz: a third less than with gzip. */
function xz(contents: string | Buffer): Promise<Buffer> {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- an optional package
  const { compress } = require("lzma-native") as typeof import("lzma-native");
  return new Promise((resolve) => compress(contents, { preset: 6 }, resolve));
}

/**
 * Writes the site anew, with the examples in a folder if one is named.
 * @param labs the lab parts as typed; all of them if it is absent
 * @returns its folder
 */
export async function buildSite(root: string, examplesFolder?: string, labs?: string): Promise<string> {
  const examples = examplesFolder ? examplesIn(examplesFolder) : {};
  const release = releaseOf(root, labsFrom(labs));
  const readings = readingsOf(release);
  const kit = { ...kitOf(release, readings), examples };
  const buildReleased = (names: readonly OutputName[], more: BuildOptions = {}) =>
    buildOutputs(root, names, { ...more, plugins: [release.plugin, ...(more.plugins ?? [])] });
  await buildReleased(PAGE);
  await buildReleased([WORKER], WITHOUT_NODE);
  await buildReleased([LANGUAGE_WORKER], WITH_TYPESCRIPT);
  const folder = join(projectRoot(), siteFolder(examplesFolder));
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const name of PAGE) copyFileSync(join(root, builtPath(name)), join(folder, name));
  copyFileSync(join(root, "tester/playground/page/index.html"), join(folder, "index.html"));
  writeHandbook(readings, folder, handbookPages(readings));
  const packed: Record<string, string | Buffer> = {
    "kit.json": JSON.stringify(kit),
    "declarations.json": JSON.stringify(declarationsOf(root)),
  };
  for (const name of [WORKER, LANGUAGE_WORKER] as const) packed[name] = readFileSync(join(root, builtPath(name)));
  for (const [name, file] of Object.entries(ENGINES)) packed[name] = readFileSync(require.resolve(file));
  for (const [name, contents] of Object.entries(packed))
    writeFileSync(join(folder, `${name}.packed`), await xz(contents));
  return folder;
}

if (require.main === module)
  buildSite(kitRoot(), process.env.EXAMPLES, process.env.LABS || undefined).then(
    (folder) => process.stdout.write(`${folder}\n`),
    (error: unknown) => {
      process.stderr.write(`${(error as Error).message}\n`);
      process.exitCode = 1;
    },
  );
