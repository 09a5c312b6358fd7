import { existsSync, lstatSync, readdirSync, readlinkSync, statSync } from "node:fs";
import { join } from "node:path";
import { byName } from "../../base/sort-by";
import { UsageError } from "../../base/usage-error";

/** @throws UsageError if the path is a link that leads nowhere. What it stood for would otherwise be left out. */
export function checkIsNoBrokenLink(root: string, path: string): void {
  const file = join(root, path);
  if (!existsSync(file) && lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink())
    throw new UsageError(
      `${path} is a link to ${readlinkSync(file)}, which doesn't exist. Restore that, or remove the link.`,
    );
}

/**
 * Lists all files at or below a path, with forward slashes. Skips dotfiles unless the path itself names one.
 *
 * @param onMissing is called for a path that doesn't exist; by default, it throws for a broken link
 */
export function listFiles(root: string, path: string, onMissing = checkIsNoBrokenLink): string[] {
  if (!existsSync(join(root, path))) {
    onMissing(root, path);
    return [];
  }
  if (!statSync(join(root, path)).isDirectory()) return [path];
  const entries = readdirSync(join(root, path), { withFileTypes: true }).filter(({ name }) => !name.startsWith("."));
  return entries
    .sort(byName)
    .flatMap((entry) =>
      entry.isFile() ? `${path}/${entry.name}` : listFiles(root, `${path}/${entry.name}`, onMissing),
    );
}
