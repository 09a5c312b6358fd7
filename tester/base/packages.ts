import { existsSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";

/** Returns the path at which Node would find a package from the folder `from`, if any. The path may be a symlink. */
export function packagePath(name: string, from: string): string | undefined {
  const folder = join(from, "node_modules", name);
  if (existsSync(join(folder, "package.json"))) return folder;
  return dirname(from) === from ? undefined : packagePath(name, dirname(from));
}

/** Like `packagePath`, but resolves symlinks. */
export function packageFolder(name: string, from: string): string | undefined {
  const path = packagePath(name, from);
  return path === undefined ? undefined : realpathSync(path);
}
