/**
 * Compares the options of a new autograder zip with those of the one that it replaces. A forgotten option, such as the
 * salt (the secret behind hidden seeds), would change grades.
 */
import { strFromU8, unzipSync } from "fflate";
import { without } from "../base/lists";
import { LANGUAGES } from "../submission/language-list";

/** The files in which the bundles of the various platforms record their options. */
const OPTION_FILES = ["options", "autograder.py", "serverFilesCourse/raftlab/prairielearn-run.sh", "salt"];

/** Returns a bundle's options with their values. A file that isn't a bundle has none. */
function readOptions(zip: Uint8Array): string[] {
  const folders = new Set<string>();
  const filter = ({ name }: { name: string }): boolean => {
    folders.add(name.split("/")[0]);
    return OPTION_FILES.includes(name);
  };
  try {
    const files = unzipSync(zip, { filter });
    const [listed, script, shell, salt] = OPTION_FILES.map((name) => (name in files ? strFromU8(files[name]) : ""));
    const inScript = JSON.parse(/^options = (.*)$/m.exec(script)?.[1] ?? "[]") as string[];
    const inShell = /^options=\((.*)\)$/m.exec(shell)?.[1].replaceAll("'", "") ?? "";
    const options = [...listed.split("\n"), ...inScript, inShell].join(" ").match(/--.+?(?= --| *$)/g) ?? [];
    return [
      ...options.map((option) => (option === "--salt-file -" ? `--salt ${salt}` : option)),
      ...LANGUAGES.filter(({ id }) => folders.has(id)).map(({ id }) => `--${id}`),
    ];
  } catch {
    return [];
  }
}

/** Whether a file is a bundle, and not a class's download, say. Every bundle has options. */
export function isBundle(zip: Uint8Array): boolean {
  return readOptions(zip).length > 0;
}

/** Returns the earlier bundle's options that the new one lacks or sets differently. The salt's value is left out. */
export function droppedOptions(earlier: Uint8Array, bundle: Uint8Array): string[] {
  const current = readOptions(bundle);
  const dropped = without(readOptions(earlier), current);
  return dropped.map((option) => (option.startsWith("--salt ") ? "--salt" : option));
}
