/**
 * Limits what the TypeScript compiler can see to the submission's files, the standard library and the kit's
 * declarations. Otherwise a submission could import any file on the machine, and learn its contents from the errors.
 */
import { realpathSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import * as ts from "typescript";
import { NODE_SPECIFIERS } from "../../engine/runtime/node-modules/names";
import { resolveRelativePath } from "../imports";
import type { Sources } from "../sources";
import { parseOnce } from "./parsed-once";

/** The virtual folder in which the compiler sees the submission's files. */
export const OWN_FOLDER = "/raftlab-submission/";

/**
 * Doc comments make up most of the standard library's declarations. Stripping them is much faster than parsing them.
 */
const DOC_COMMENT = /\/\*\*[^]*?\*\//g;

/**
 * A reference to a version of the language, such as `esnext`. An editor accepts it, so the check does too, but it
 * ignores the line, which would declare `Temporal` and more.
 */
const LANGUAGE_REFERENCE = /^\/\/\/\s*<reference\s+lib\s*=\s*["']es[\w.]+["'].*/gim;

/** Resolves links, and uses forward slashes, as TypeScript does even on Windows. */
function realPath(path: string): string {
  try {
    return realpathSync.native(path).replaceAll("\\", "/");
  } catch {
    return resolve(path).replaceAll("\\", "/"); // The path doesn't exist.
  }
}

/** The virtual path of the interfaces that demands.ts generates. */
export const INTERFACES_FILE = "/raftlab-interfaces.ts";

const QUOTED_NODE_MODULE = new RegExp(`["'](${NODE_SPECIFIERS.join("|")})["']`);

/** Whether a file declares Node's modules, and the submission names none of them. */
function isUnneeded(path: string, { files }: Sources): boolean {
  return path.endsWith("/node-modules.d.ts") && !files.some(({ text }) => QUOTED_NODE_MODULE.test(text));
}

/** @param interfaces the text of {@link INTERFACES_FILE} */
export function createRestrictedHost(
  options: ts.CompilerOptions,
  sources: Sources,
  kit: string,
  interfaces: string,
): ts.CompilerHost {
  const host = ts.createCompilerHost(options);
  // Doc comments don't affect the result.
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseForTypeErrors;
  const libFolder = dirname(ts.getDefaultLibFilePath(options));
  const visibleFolders = [libFolder, join(kit, "tester", "realm"), join(kit, "tester", "submission", "type-check")].map(
    (each) => `${realPath(each)}/`,
  );
  const api = realPath(join(kit, "tester", "api.ts"));
  const isVisible = (path: string): boolean => {
    const at = realPath(path);
    return at === api || visibleFolders.some((each) => at.startsWith(each));
  };
  const ownText = (path: string): string | undefined => {
    if (path === INTERFACES_FILE) return interfaces;
    if (!path.startsWith(OWN_FOLDER)) return undefined;
    const file = sources.findByName(path.slice(OWN_FOLDER.length));
    return file?.text.replace(/^\ufeff/, "").replace(LANGUAGE_REFERENCE, "");
  };
  const { fileExists, readFile, directoryExists } = host;
  host.fileExists = (path) => ownText(path) !== undefined || (isVisible(path) && fileExists.call(host, path));
  const visibleText = (path: string): string | undefined => {
    if (!isVisible(path)) return undefined;
    const text = isUnneeded(path, sources) ? "" : readFile.call(host, path);
    return path.startsWith(libFolder) ? text?.replace(DOC_COMMENT, "") : text;
  };
  host.readFile = (path) => ownText(path) ?? visibleText(path);
  // Tell the compiler that these folders exist, so that it searches them. A sandbox may allow access only to their
  // files.
  const known = [`${realPath(join(kit, "tester"))}/`, ...visibleFolders];
  host.directoryExists = (path) =>
    known.includes(`${realPath(path)}/`) || (isVisible(path) && directoryExists!.call(host, path));
  host.getDirectories = () => [];
  host.resolveModuleNameLiterals = createResolver(host, options, sources);
  return parseOnce(host, (path) => path.startsWith(libFolder));
}

/**
 * Resolves a submission's imports as compile.ts does. TypeScript itself resolves `raftlab` and the kit's own imports.
 */
export function createResolver(
  host: ts.ModuleResolutionHost,
  options: ts.CompilerOptions,
  sources: Pick<Sources, "resolveImport">,
): NonNullable<ts.CompilerHost["resolveModuleNameLiterals"]> {
  return (literals, importer) =>
    literals.map(({ text }) => {
      if (text === "raftlab" || !importer.startsWith(OWN_FOLDER))
        return ts.resolveModuleName(text, importer, options, host);
      const path = resolveRelativePath(importer.slice(OWN_FOLDER.length), text);
      const file = path === undefined ? undefined : sources.resolveImport(path, "types");
      if (file === undefined) return { resolvedModule: undefined };
      const [extension] = /(\.d)?\.m?ts$|\.\w+$/.exec(file)!;
      return { resolvedModule: { resolvedFileName: OWN_FOLDER + file, extension } };
    });
}
