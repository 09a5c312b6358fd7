/** Packs the grader as a Gradescope autograder zip. */
import { zipSync, type Zippable, type ZippableFile } from "fflate";
import { sortBy } from "../../base/sort-by";
import { readFiles, readUnixText } from "../../base/read-text";
import { UsageError } from "../../base/usage-error";
import { DECLARATIONS } from "../../submission/type-check/declarations";
import { loadLanguages, type ByLanguage } from "../../submission/languages";
import { describeVersionMismatch } from "../../submission/course-version";
import type { SubstituteReplica } from "../../submission/substitute-file";
import { readBuiltGrader } from "../bundling";
import { insideFiles } from "../inside-files";
import { LICENSES, licenseSection } from "../licenses";
import { graderManifests } from "../runtime-lock";
import { NODE_FILES } from "./node";

const SCRIPTS = ["setup.sh", "run_autograder"];
const PROGRAMS = [
  ...SCRIPTS,
  ...loadLanguages().flatMap(({ id, releasePrograms }) => releasePrograms.map((path) => `${id}/${path}`)),
];

/** The contents of a bundle, by path. */
export type BundleFiles = Map<string, string | Buffer>;

export interface BundleOptions {
  /** The arguments of `raftlab grade-one`, without the submission's folder and the output files. */
  args: readonly string[];
  salt?: string | undefined;
  /** The file or folder for `--replica`. */
  replica?: SubstituteReplica["bundled"] | undefined;
  /** The folders of the Linux compilers to include in the bundle. */
  compilers?: ByLanguage<string>;
}

/** Returns a zip whose bytes depend only on these files. */
export function createZip(files: BundleFiles): Uint8Array {
  const entries = sortBy(files, ([path]) => path);
  return zipSync(
    Object.fromEntries(
      entries.map(([name, text]) => [name, zipEntry(name, typeof text === "string" ? Buffer.from(text) : text)]),
    ) as Zippable,
  );
}

/** Returns the autograder zip. Its bytes depend only on the kit and the options. `kit` is the kit's root folder. */
export function buildGradescopeBundle(kit: string, { args, salt, compilers = {}, replica }: BundleOptions): Uint8Array {
  const files: BundleFiles = new Map([...readBuiltGrader(kit), ...readFiles(kit, ["LICENSE", ...DECLARATIONS])]);
  for (const language of loadLanguages().filter(({ id }) => compilers[id] !== undefined)) {
    const release = language.release(compilers[language.id]!);
    const advice = `Pass the course's version, or change ${language.versionFile}.`;
    const difference = describeVersionMismatch(language, release.version, `The folder of --${language.id}`, advice);
    if (difference !== undefined) throw new UsageError(difference);
    for (const [name, content] of readFiles(kit, insideFiles(kit))) files.set(name, content);
    for (const [name, content] of release.files) files.set(`${language.id}/${name}`, content);
    const license = licenseSection(`${language.name}, in the folder ${language.id}/`, release.license);
    files.set(LICENSES, files.get(LICENSES)!.toString() + license);
  }
  for (const name of SCRIPTS) files.set(name, readUnixText(kit, "tester/build/gradescope", name));
  const texts: Record<string, string> = {
    ...graderManifests(kit),
    ...NODE_FILES,
    options: [...args, ...(replica === undefined ? [] : ["--replica", `source/${replica.path}`])]
      .map((word) => `${word}\n`)
      .join(""),
    ...(salt === undefined ? {} : { salt }),
  };
  for (const { name, text } of replica?.files ?? []) texts[name] = text;
  return createZip(new Map([...files, ...Object.entries(texts)]));
}

/**
 * Returns a zip entry with a fixed date. Zip files store local time, so a local date gives the same bytes in any time
 * zone.
 */
function zipEntry(name: string, content: Buffer): ZippableFile {
  const mode = PROGRAMS.includes(name) || name.endsWith("-run.sh") ? 0o100755 : name === "salt" ? 0o100600 : 0o100644;
  const level = loadLanguages().some(({ id }) => name.startsWith(`${id}/`)) ? 4 : 9;
  // The upper 16 bits hold the Unix mode. `>>> 0` keeps the number unsigned.
  return [content, { mtime: new Date(1980, 0, 1), os: 3, attrs: (mode << 16) >>> 0, level }];
}
