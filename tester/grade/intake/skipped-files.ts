/** Decides what it means for a grade if a file of a download's zip couldn't be unpacked. */
import { few } from "../../base/text/few";
import { archiveEnding, isDocument } from "../../submission/file-name";
import { IMPORTABLE } from "../../submission/imports";
import { languageOfFile } from "../../submission/languages";
import { originalName } from "../../submission/restored-names";
import type { TreeItem } from "../../submission/tree";
import type { Skipped, Unpacked } from "../../submission/unpack-zip";

export const NOTHING_UNPACKED: Unpacked = { skipped: [], notes: [], hasLegacyNames: false };

const LEGACY_NAMES =
  "Some names in the zip aren't in UTF-8. If they look wrong, unpack the zip on the machine that made it.";

const SENTENCES_MAX = 20;

function mayBeCode({ path }: Skipped): boolean {
  const name = originalName(path.at(-1) ?? "").toLowerCase();
  if (archiveEnding(name) !== undefined) return !isDocument(name);
  return IMPORTABLE.test(name) || languageOfFile(name) !== undefined;
}

/**
 * Combines the unpacking results of a download and of its wrapper, the only folder or zip `name` inside it. Paths
 * become relative to the wrapper.
 */
export function enterWrapper(outer: Unpacked, name: string, inner: Unpacked): Unpacked {
  const skipped = outer.skipped.map((each) => (each.path[0] === name ? { ...each, path: each.path.slice(1) } : each));
  return {
    skipped: [...skipped, ...inner.skipped],
    notes: [...outer.notes, ...inner.notes],
    hasLegacyNames: outer.hasLegacyNames || inner.hasLegacyNames,
  };
}

/** Returns an item for each submission that is missing on disk, so that its author doesn't count as absent. */
export function lostItems(items: readonly TreeItem[], { skipped }: Unpacked): TreeItem[] {
  const names = new Set(skipped.filter(mayBeCode).map(({ path }) => path[0]));
  for (const { name } of items) names.delete(name);
  return [...names].map((name) => ({ name, kind: "other" }));
}

/** Returns why a submission can't be graded without its skipped files. It can if they plainly aren't its code. */
export function objectionToSkipped(skipped: readonly Skipped[], { hasCode }: { hasCode: boolean }): string | undefined {
  const needed = skipped.find(mayBeCode) ?? (hasCode ? undefined : skipped.at(0));
  return needed && `${needed.sentence} To settle this, download the zip again, or unpack it and name the folder.`;
}

export function warningsAbout({ skipped, notes, hasLegacyNames }: Unpacked): string[] {
  const lists = [hasLegacyNames ? [LEGACY_NAMES] : [], notes, skipped.map(({ sentence }) => sentence)];
  return lists.flatMap((sentences) => few(sentences, SENTENCES_MAX));
}
