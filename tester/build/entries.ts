/**
 * Resolves imports of a module's entry to the files behind it. An entry is an `index.ts` that only lists exports. If it
 * were loaded, it would load its whole module, so every command would start slowly and every page would need Node.
 */
import { readFileSync, realpathSync } from "node:fs";
import { dirname, join, posix, sep } from "node:path";
import type { Plugin } from "esbuild";
import { groupBy } from "../base/group-by";

/** Matches an import or an export of names from an entry. */
const IMPORT = /^((?:import|export)(?: type)?) \{([^}]*)\} from "(\.[^"]*\/index)";/gm;

/** Matches a lazy import of one name from an entry. */
const REQUIRE = /^( *const \{ (\w+) \} =[^;]*?require\(")(\.[^"]*\/index)"\) as typeof import\("\3"\)/gm;

/** Matches one name in an import, with its modifier and its alias. */
const NAME = /(?:type )?(\w+)(?: as \w+)?/g;

/** Returns a function from a name to the specifier of its file. A name that the entry doesn't list stays with it. */
function readEntry(importer: string, entry: string): (name: string) => string {
  const text = readFileSync(join(dirname(importer), `${entry}.ts`), "utf8");
  return (name) => {
    const file = new RegExp(String.raw`^export [^}]*[{,]\s+(?:type )?${name}\b[^}]*\} from "(.*)"`, "m").exec(
      text,
    )?.[1];
    return file === undefined ? entry : posix.join(entry, "..", file).replace(/^(?!\.)/, "./");
  };
}

/** Rewrites a source in the kit's tester/ to import the files behind the entries. Other lines keep their numbers. */
export function bypassEntries(kit: string, path: string, source: string): string {
  if (!path.startsWith(join(kit, "tester") + sep)) return source;
  return source
    .replace(IMPORT, (whole, keywords: string, names: string, entry: string) => {
      const fileOf = readEntry(path, entry);
      const statements = [...groupBy([...names.matchAll(NAME)], ([, name]) => fileOf(name))].map(
        ([file, found]) => `${keywords} { ${found.map(([written]) => written).join(", ")} } from "${file}";`,
      );
      return statements.join(" ") + whole.replace(/[^\n]/g, "");
    })
    .replace(REQUIRE, (_, start: string, name: string, entry: string) => `${start}${readEntry(path, entry)(name)}")`);
}

export function readSource(kit: string, path: string): string {
  return bypassEntries(kit, path, readFileSync(path, "utf8"));
}

export function withoutEntries(kit: string): Plugin {
  const root = realpathSync(kit);
  return {
    name: "without-entries",
    setup: (build) =>
      build.onLoad({ filter: /tester.*\.ts$/, namespace: "file" }, ({ path }) => ({
        contents: readSource(root, path),
        loader: "ts",
      })),
  };
}
