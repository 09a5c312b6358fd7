/**
 * Hashes the kit's code while ignoring comments, formatting, line endings, types and file paths. The hash tells whether
 * stored results are still valid.
 *
 * A hash of the built files would regrade a class after every changed hint, comment or path, and would never match
 * between a handout and a course. Hashing a minified bundle would be simpler than hashing each source, but esbuild
 * derives some names from paths, and a bundle can't be split by lab part.
 *
 * A renamed variable changes the hash, which errs on the safe side.
 */
import { tokenizer } from "acorn";
import { build, transform, type Loader } from "esbuild";
import { isBuiltin } from "node:module";
import { dirname, extname, resolve } from "node:path";
import { unique } from "../base/lists";
import { getOrInsert } from "../base/get-or-insert";
import { packagePath } from "../base/packages";
import { sha256 } from "../base/platform/sha256";
import { readJson, readUnixText } from "../base/read-text";
import { isFile } from "../base/disk";
import { Precomputed } from "./precomputed";

interface HashedModule {
  /** The SHA-256, in hex, of the code without its import paths. */
  hash: string;
  imports: string[];
  /** The hint texts that were removed before hashing, because they don't affect verdicts. */
  hints: string[];
}

/** Matches an import in esbuild's minified output. */
const IMPORT = /\b(from|import|import\(|require\()"([^"]+)"/g;

/** Matches the `often` text of a law. That text is a hint about the usual cause of a violation. */
const HINT = /(?<=\boften[:=])(?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`(?:[^`\\$]|\\.)*`)/g;

const LOADERS: Readonly<Record<string, Loader>> = { ".css": "css", ".json": "json" };

export function hashOf(...parts: readonly unknown[]): string {
  return sha256([JSON.stringify(parts)]);
}

/** Returns a file's lexical tokens. Use it to hash files whose types matter, since `CodeHasher` ignores types. */
export function tokensOf(file: string): string[] {
  const text = readUnixText(file);
  return [...tokenizer(text, { ecmaVersion: "latest" })].map(({ start, end }) => text.slice(start, end));
}

/** Hashes files with their imports, and reads each file only once. All paths are absolute. */
export class CodeHasher {
  private readonly modules = new Map<string, Promise<HashedModule>>();

  /**
   * @param aliases maps names such as `raftlab/kit` to files
   * @param isLabFile whether a file's packages are represented by their code, as a course may edit or link its own
   */
  constructor(
    private readonly aliases: ReadonlyMap<string, string>,
    private readonly isLabFile: (file: string) => boolean,
  ) {}

  /**
   * Hashes `roots` and all their direct and indirect imports. A package is represented by its version.
   *
   * @param shouldInclude whether to include an imported file; the imports of an excluded file aren't followed
   */
  async hash(
    roots: readonly string[],
    shouldInclude: (file: string) => boolean,
  ): Promise<{ code: string; hints: string[] }> {
    const reached = new Map<string, HashedModule>();
    for (let next = roots; next.length > 0;) {
      const modules = await Promise.all(next.map((file) => this.module(file)));
      next.forEach((file, i) => reached.set(file, modules[i]));
      next = unique(modules.flatMap(({ imports }) => imports)).filter(
        (file) => shouldInclude(file) && !reached.has(file),
      );
    }
    // An import is represented by the hash of the imported code, not by its path.
    const hashesOf = (files: readonly string[]) => files.flatMap((file) => reached.get(file)?.hash ?? []);
    const linked = [...reached.values()].map(({ hash, imports }) => hashOf(hash, hashesOf(imports)));
    const hints = [...reached.values()].flatMap(({ hints }) => (hints.length === 0 ? [] : [hashOf(hints)]));
    return { code: hashOf(hashesOf(roots), linked.sort()), hints };
  }

  private module(file: string): Promise<HashedModule> {
    return getOrInsert(this.modules, file, () => this.read(file));
  }

  private async read(file: string): Promise<HashedModule> {
    const { hash, names, hints } = await summarize(file);
    const imports = names.map((name) => this.aliases.get(name) ?? resolveImport(name, file));
    const packages = names.filter((name) => !name.startsWith(".") && !this.aliases.has(name));
    const versions = await Promise.all(
      packages.map(async (name) => (this.isLabFile(file) ? codeOf(name, file) : versionOf(name, file))),
    );
    return { hash: hashOf(hash, versions), imports: imports.filter((path) => path !== undefined), hints };
  }
}

/** What a file's text alone says. `names` are its imports, as written. */
type Summary = Omit<HashedModule, "imports"> & { names: string[] };

const summaries = new Precomputed<Summary>("code-hashes");

async function summarize(file: string): Promise<Summary> {
  const loader = LOADERS[extname(file)] ?? "ts";
  const text = readUnixText(file);
  const known = summaries.get(`${loader} ${text}`);
  if (known !== undefined) return known;
  const { code } = await transform(text, { loader, sourcefile: file, minifyWhitespace: true, legalComments: "none" });
  const names = [...code.matchAll(IMPORT)].map(([, , name]) => name);
  // A relative path is dropped, so that moving a file changes no hash. A package keeps its name.
  const bare = code.replace(IMPORT, (whole, keyword: string, name: string) => (name.startsWith(".") ? keyword : whole));
  return summaries.set(`${loader} ${text}`, {
    hash: hashOf(bare.replace(HINT, "")),
    names,
    hints: bare.match(HINT) ?? [],
  });
}

function resolveImport(name: string, importer: string): string | undefined {
  if (!name.startsWith(".")) return undefined;
  const path = resolve(dirname(importer), name);
  const candidates = [`${path}.ts`, path, path.replace(/\.js$/, ".ts"), `${path}.js`, `${path}.json`];
  return [...candidates, resolve(path, "index.ts"), resolve(path, "index.js")].find(isFile);
}

/** Returns the hash of what an import of a package loads, with the packages that it needs in turn. */
async function codeOf(name: string, importer: string): Promise<string> {
  if (versionOf(name, importer) === "") return "";
  const { outputFiles } = await build({
    stdin: { contents: `import * as all from ${JSON.stringify(name)}; export { all };`, resolveDir: dirname(importer) },
    external: ["raftlab"],
    bundle: true,
    platform: "node",
    minify: true,
    legalComments: "none",
    logLevel: "silent",
    write: false,
  });
  return hashOf(outputFiles[0].text);
}

/** Returns the installed version of the package that an import refers to, or "" if it isn't a package. */
function versionOf(name: string, importer: string): string {
  const own = /^(@[\w.-]+\/)?\w[\w.-]*(?=\/|$)/.exec(name)?.[0];
  if (own === undefined || isBuiltin(name)) return "";
  const folder = packagePath(own, dirname(importer));
  if (folder === undefined) return "";
  return (readJson(resolve(folder, "package.json")) as { version: string }).version;
}
