/** Names the files that are added to the playground's editor, so that their zip opens on every system. */
import { foldName } from "../submission/file-name";
import { MemoryTree } from "../submission/memory-tree";
import { findSourceFolder } from "../submission/source-folder";
import { whyInvalidName } from "../submission/take";
import type { ExpectedFiles } from "./chosen-files";
import type { FileTexts } from "./file-texts";
import { withNumber } from "./numbered-name";

/** Whether the tester may load a file of this name. Any other file, such as a note, is only kept. */
export function isCode(name: string): boolean {
  return whyInvalidName(name) === undefined;
}

/** Spells a path as these files and their folders do, because names may not differ only in case. */
export function spellLike(known: readonly string[], path: string): string {
  const spelled: string[] = [];
  for (const name of path.split("/")) {
    const folded = foldName([...spelled, name, ""].join("/"));
    const same = known.find((each) => foldName(`${each}/`).startsWith(folded));
    spelled.push(same?.split("/")[spelled.length] ?? name);
  }
  return spelled.join("/");
}

/**
 * Returns the files under the names that they get among the known ones. Of two whose names differ only in case, the
 * second gets a number.
 */
export function nameAmong(known: readonly string[], files: FileTexts): { files: FileTexts; notes: string[] } {
  const named = new Map<string, string>();
  const notes: string[] = [];
  const names = Object.keys(files).sort((a, b) => Number(known.includes(b)) - Number(known.includes(a)));
  for (const name of names) {
    const spell = (path: string): string => spellLike([...known, ...named.keys()], path);
    let own = spell(name);
    for (let n = 2; named.has(own) || (n > 2 && own in files); n++) own = spell(withNumber(name, n));
    if (own !== name) notes.push(`${name} opens as ${own}, because names may not differ only in case.`);
    named.set(own, files[name]);
  }
  return { files: Object.fromEntries(named), notes };
}

/** Returns why these files can't get a new one of this name, or undefined if they can. */
export function whyNotNew(files: FileTexts, name: string, { protocol, entries }: ExpectedFiles): string | undefined {
  const invalid = whyInvalidName(name);
  if (invalid !== undefined) return invalid;
  const clash = Object.keys(files).find((each) => each.startsWith(`${name}/`) || name.startsWith(`${each}/`));
  if (clash !== undefined) return `a file and a folder can't have the same name, and you have ${clash}`;
  const { folder } = findSourceFolder(new MemoryTree({ ...files, [name]: "" }), protocol, entries);
  return folder.length === 0 ? undefined : `the grader would then take only the files in ${folder.join("/")}/`;
}
