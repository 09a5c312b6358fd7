/** Chooses the names of a download's folders and files. Whatever a student has typed, they stay inside her folder. */
import { foldName, isPortable } from "../submission/file-name";

const NAME_CHARS_MAX = 60;
const DEPTH_MAX = 8;

/** Returns a name that no other has taken, even where case is ignored, and takes it. */
function takeName(preferred: string, taken: Set<string>): string {
  let name = preferred;
  // Counting up would take minutes for thousands of equal names.
  for (let n = 2; taken.has(foldName(name)); n += n < 20 ? 1 : taken.size)
    name = preferred.replace(/(?=(\.[^./]*)?$)/, `-${n}`);
  taken.add(foldName(name));
  return name;
}

/** @param taken the names in use, folded */
export function takeFolderName(label: string, taken: Set<string>): string {
  const words = label
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .normalize("NFC")
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu);
  const name = [...(words ?? []).join("-")].slice(0, NAME_CHARS_MAX).join("");
  return takeName(isPortable(name) ? name : `submission-${name}`, taken);
}

function safeName(name: string): string {
  const plain = name.replace(/[<>:"|?*\\\p{C}\p{Zl}\p{Zp}\ufffd]|[. ]$/gu, "_");
  // The end of a name says what the file is.
  const short = [...plain].slice(-NAME_CHARS_MAX).join("");
  // In a folder with a `.git`, the instructor's git would obey the student's configuration.
  return isPortable(short) && foldName(short) !== ".git" ? short : `_${short}`;
}

/** Returns a relative path for each of a submission's files. */
export function pathsFor(names: readonly string[]): string[] {
  const paths = names.map((name) => name.split("/").filter(Boolean).slice(-DEPTH_MAX).map(safeName));
  const folders = paths.flatMap((parts) => parts.slice(1).map((_, i) => parts.slice(0, i + 1).join("/")));
  const taken = new Set(folders.map(foldName));
  return paths.map((parts) => takeName(parts.join("/") || "_", taken));
}
