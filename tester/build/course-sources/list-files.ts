import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";

/** Lists all files at or below a path, with forward slashes. Skips dotfiles unless the path itself names one. */
export function listFiles(root: string, path: string): string[] {
  if (!existsSync(join(root, path))) return [];
  if (!statSync(join(root, path)).isDirectory()) return [path];
  const entries = readdirSync(join(root, path), { withFileTypes: true }).filter(({ name }) => !name.startsWith("."));
  return entries
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => (entry.isFile() ? `${path}/${entry.name}` : listFiles(root, `${path}/${entry.name}`)));
}
