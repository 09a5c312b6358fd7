/**
 * Reads a course's source files with esbuild, without running or bundling them.
 *
 * It doesn't use TypeScript's parser, because loading that would cost every command half a second.
 */
import { extname, posix, resolve } from "node:path";
import { parse, type Program } from "acorn";
import { buildSync, type BuildOptions, type Metafile } from "esbuild";

export interface ParsedSource {
  /** The paths in its imports and re-exports, as written. Those that name only types are left out. */
  imports: string[];
  exports: string[];
  /** The code without its types. */
  tree: Program;
}

const OUT = "parsed";

const OPTIONS = {
  metafile: true,
  write: false,
  outdir: OUT,
  logLevel: "silent",
  target: "es2022",
  // Keep unused imports, and ignore the course's own tsconfig.json.
  tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
} satisfies BuildOptions;

function toParsed({ imports, exports }: Metafile["outputs"][string], code: string): ParsedSource {
  const tree = parse(code, { ecmaVersion: "latest", sourceType: "module" });
  return { imports: imports.map(({ path }) => path), exports, tree };
}

function isSyntaxError(error: unknown): boolean {
  return error instanceof SyntaxError || Object.hasOwn(error as object, "errors");
}

/** @throws if any of the files has a syntax error */
function parseAll(root: string, paths: readonly string[]): ParsedSource[] {
  const endings = paths.map((path) => extname(path));
  const { metafile, outputFiles } = buildSync({
    ...OPTIONS,
    absWorkingDir: resolve(root),
    entryPoints: paths.map((path, i) => ({ in: `./${path}`, out: String(i) })),
    loader: Object.fromEntries(endings.map((ending) => [ending, /sx$/i.test(ending) ? "tsx" : "ts"] as const)),
  });
  const texts = new Map(outputFiles.map(({ path, text }) => [Number.parseInt(path.split(/[\\/]/).at(-1)!), text]));
  return paths.map((_, i) => toParsed(metafile.outputs[posix.join(OUT, `${i}.js`)], texts.get(i)!));
}

/** Parses a text as TypeScript. Returns undefined if it has a syntax error. */
export function parseText(contents: string): ParsedSource | undefined {
  try {
    const { metafile, outputFiles } = buildSync({ ...OPTIONS, format: "esm", stdin: { contents, loader: "ts" } });
    return toParsed(Object.values(metafile.outputs)[0], outputFiles[0].text);
  } catch (error) {
    if (!isSyntaxError(error)) throw error;
    return undefined;
  }
}

/** Returns undefined in place of each file that has a syntax error. One call of esbuild reads all files if none has. */
export function parseSources(root: string, paths: readonly string[]): (ParsedSource | undefined)[] {
  try {
    return parseAll(root, paths);
  } catch (error) {
    if (!isSyntaxError(error)) throw error;
    if (paths.length === 1) return [undefined];
    const half = Math.ceil(paths.length / 2);
    return [...parseSources(root, paths.slice(0, half)), ...parseSources(root, paths.slice(half))];
  }
}
