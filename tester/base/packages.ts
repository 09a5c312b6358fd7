/** Finds installed packages as Node does: they may be hoisted, nested or linked. */
import { existsSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";

/** Returns where code in `from` finds a package, which may be a link, or undefined if it isn't installed. */
export function packagePath(name: string, from: string): string | undefined {
  const folder = join(from, "node_modules", name);
  if (existsSync(join(folder, "package.json"))) return folder;
  return dirname(from) === from ? undefined : packagePath(name, dirname(from));
}

/** The same without links. */
export function packageFolder(name: string, from: string): string | undefined {
  const path = packagePath(name, from);
  return path === undefined ? undefined : realpathSync(path);
}
