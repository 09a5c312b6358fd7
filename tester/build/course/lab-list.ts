/** Writes labs/labs.ts from the files that are found, and lets esbuild bundle that in place of the kit's own list. */
import { dirname, join, relative, resolve } from "node:path";
import type { Plugin } from "esbuild";
import { ADDED_KINDS, isSecret, rootsOf, secretImport, type Folders, type LabFiles, type Source } from "./lab-files";

/** The list, from the kit's folder. */
export const LAB_LIST = "labs/labs.ts";

function slashed(path: string): string {
  return path.replaceAll("\\", "/");
}

/**
 * Returns the text of the list.
 * @param kit the folder in which the list will lie; without it, all files are taken to lie in one folder with the list
 */
export function labList(parts: readonly LabFiles[], kit?: string): string {
  const imports: string[] = [];
  const imported = ({ root, path }: Source): string => {
    const from = slashed(relative(join(kit ?? root, "labs"), join(root, path))).replace(/\.ts$/, "");
    const name = `file${imports.length}`;
    imports.push(`import ${name} from ${JSON.stringify(from.startsWith("../") ? from : `./${from}`)};`);
    return name;
  };
  const exports = parts.map((part, i) => {
    const added = ADDED_KINDS.filter((kind) => part[kind].size > 0).map((kind) => {
      const files = [...part[kind]].map(([name, source]) => `"${name}": ${imported(source)}`);
      return `, ${kind}: { ${files.join(", ")} }`;
    });
    const found = `{ lab: "${part.lab}"${added.join("")} }`;
    return `const part${i} = withAdded(${imported(part.record)}, ${found});\nexport { part${i} as "${part.lab}" };`;
  });
  const head = "/** The lab parts. The build finds them by their folders, so this list needs no edit. */";
  return [head, 'import { withAdded } from "../tester/course/added";', ...imports, ...exports, ""].join("\n");
}

/** Bundles these lab parts, and refuses a file outside `hidden/` that imports from there. */
export function withLabs(folders: Folders, parts: readonly LabFiles[]): Plugin {
  const list = join(folders.kit, LAB_LIST);
  const pathsOf = (file: string) => rootsOf(folders).map((root) => slashed(relative(root, file)));
  return {
    name: "labs",
    setup(build) {
      build.onLoad({ filter: /[\\/]labs[\\/]labs\.ts$/ }, ({ path }) =>
        path === list ? { contents: labList(parts, folders.kit), loader: "ts" } : undefined,
      );
      build.onResolve({ filter: /(^|[\\/])[Hh]idden([\\/]|$)/ }, ({ path, importer }) => {
        const secret = pathsOf(resolve(dirname(importer), path)).find(isSecret);
        if (secret === undefined || importer === list || pathsOf(importer).some(isSecret)) return undefined;
        return { errors: [{ text: secretImport(pathsOf(importer)[0], secret) }] };
      });
    },
  };
}
