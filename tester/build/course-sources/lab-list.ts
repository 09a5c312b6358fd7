/**
 * Generates labs/labs.ts, the module that imports all lab parts, from the files that lab-files.ts has discovered. An
 * esbuild plugin bundles it in place of the checked-in version.
 */
import { existsSync, realpathSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import type { Plugin } from "esbuild";
import { unique } from "../../base/lists";
import { ADDED_KINDS, isSecret, describeSecretImport, type LabFiles } from "./lab-files";

export const LAB_LIST = "labs/labs.ts";

/** The module's only import from the tester. */
export const ADDED_IMPORT = "../tester/course/added";

/**
 * Returns the module's source. For each lab part, it exports `withAdded(lab, { lab: "2a", scenarios: {…}, modules: {…}
 * })` under the part's name. `scenarios`, `hidden` and `laws` have the definitions that lab.ts doesn't import, and
 * `modules` has the modules of the public tests by path.
 */
export function generateLabList(parts: readonly LabFiles[]): string {
  const imports: string[] = [];
  const addImport = (path: string, form: "" | "* as " = ""): string => {
    imports.push(`import ${form}file${imports.length + 1} from "./${path}";`);
    return `file${imports.length}`;
  };
  const exported = parts.map(({ lab, listed = [], ...files }, i) => {
    const added = ADDED_KINDS.filter((kind) => files[kind].length > 0).map((kind) => {
      const named = files[kind].map((name) => `"${name}": ${addImport(`${lab}/${kind}/${name}`)}`);
      return `, ${kind}: { ${named.join(", ")} }`;
    });
    const paths = unique([...listed, ...files.scenarios.map((name) => `labs/${lab}/scenarios/${name}.ts`)]);
    const modules = paths.map((path) => `"${path}": ${addImport(path.replace(/^labs\/|\.ts$/g, ""), "* as ")}`);
    added.push(`, modules: { ${modules.join(", ")} }`);
    const part = `withAdded(${addImport(`${lab}/lab`)}, { lab: "${lab}"${added.join("")} })`;
    return `const part${i} = ${part};\nexport { part${i} as "${lab}" };`;
  });
  const head = "/** The lab parts. The build finds them by their folders, so you don't need to edit this list. */";
  return [head, `import { withAdded } from "${ADDED_IMPORT}";`, ...imports, ...exported, ""].join("\n");
}

/**
 * Returns a plugin that bundles these texts in place of the kit's files. It also stops other folders from importing
 * `hidden/`.
 *
 * @param texts keyed by path, relative to `kit`
 */
export function withTexts(kit: string, texts: ReadonlyMap<string, string>): Plugin {
  // esbuild reports paths with symlinks resolved.
  const root = realpathSync(kit);
  const pathOf = (file: string): string => relative(root, file).replaceAll("\\", "/");
  const targetOf = (file: string): string => (existsSync(file) ? realpathSync(file) : file);
  const byTarget = new Map([...texts].map(([path, text]) => [pathOf(targetOf(join(root, path))), text]));
  const names = [...byTarget.keys()].map((path) => basename(path).replace(/[^\w-]+/g, ".+"));
  return {
    name: "course",
    setup(build) {
      build.onLoad({ filter: new RegExp(`(${names.join("|")})$`) }, ({ path }) => {
        const contents = byTarget.get(pathOf(path));
        return contents === undefined ? undefined : { contents, loader: "default" };
      });
      build.onResolve({ filter: /(^|[\\/])[Hh]idden([\\/]|$)/ }, ({ path, importer }) => {
        const [from, to] = [importer, resolve(dirname(importer), path)].map(pathOf);
        const isAllowed = !isSecret(to) || isSecret(from) || from === LAB_LIST;
        return isAllowed ? undefined : { errors: [{ text: describeSecretImport(from, to) }] };
      });
    },
  };
}

export function withLabs(kit: string, parts: readonly LabFiles[]): Plugin {
  return withTexts(kit, new Map([[LAB_LIST, generateLabList(parts)]]));
}
