/** Finds the files whose types apply to a whole program without an import, as they do in an editor. */
import { blankCommentsAndStrings } from "./blank";
import { isSimpleName, isTestFile } from "./file-name";
import { FILES_MAX, type SubmittedFile } from "./file-selection";
import { readTextOrEmpty } from "./source-text";
import { surveyFiles } from "./survey";
import type { Path, Tree } from "./tree";

const isDeclarations = (name: string): boolean => name.endsWith(".d.ts");

/**
 * Whether a file declares global types, and so applies without an import. An ordinary module doesn't, and neither does
 * a `.d.ts` file that a compiler wrote for one. A script with values doesn't count either, because its values wouldn't
 * exist at run time.
 */
export function isAmbient({ name, text }: SubmittedFile): boolean {
  if (!name.endsWith(".ts")) return false;
  const code = blankCommentsAndStrings(text);
  const isModule = /^(import|export)\b/m.test(code);
  if (/\bdeclare\s+global\b/.test(code)) return true;
  if (isDeclarations(name)) return !isModule || /\bdeclare\s+module\b/.test(code);
  return !isModule && /^(interface|type)\b/m.test(code) && !/^(const|let|var|function|async|class|enum)\b/m.test(code);
}

/** Returns the ambient files in a folder and its subfolders, by their names relative to that folder. */
export function findAmbientFiles(tree: Tree, folder: Path): string[] {
  const isSource = (name: string): boolean => name.endsWith(".ts") && isSimpleName(name) && !isTestFile(name);
  const paths = surveyFiles(tree, folder).files.filter((path) => isSource(path.at(-1)!));
  return paths.slice(0, FILES_MAX).flatMap((path) => {
    const name = path.slice(folder.length).join("/");
    return isAmbient({ name, text: readTextOrEmpty(tree, path) }) ? [name] : [];
  });
}
