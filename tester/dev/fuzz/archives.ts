/** Fuzzes how `raftlab grade` reads submissions: folders and zips with odd names, links and damage. */
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import * as fc from "fast-check";
import { zipSync, type Zippable } from "fflate";
import { say } from "../../cli/say";
import { stageSubmission, readStagedFiles } from "../../grade/candidate/stage";
import { escapeDeep } from "../../base/text/displayed";
import { line, shown } from "../../base/text/shown";
import type { Boundary } from "./boundary";
import { anyEdits, anyTrickyText, mangle, type TextEdit } from "./mangle";

interface ArchiveCase {
  isZip: boolean;
  /** Each entry's path, kind and content. A link's content is its target. */
  entries: [path: string, kind: "file" | "link", content: string][];
  /** The edits to apply to the zip's bytes. */
  edits: TextEdit[];
}

const name = fc.oneof(
  fc.constantFrom("raft.ts", "raft.ts", "server.ts", "Raft.ts", "a.zip", "starter", "main", "node_modules", "..", "."),
  anyTrickyText,
);
const content = fc.oneof(fc.constantFrom("export {};\n", "/etc/passwd", "raft.ts", "\ufeffexport {};"), anyTrickyText);
const MODES = { file: 0o100644, link: 0o120777 };

function zipOf(entries: ArchiveCase["entries"]): Buffer {
  const files = entries.map(([path, kind, text]) => {
    return [path, [Buffer.from(text), { os: 3, attrs: MODES[kind] * 0x10000, mtime: "2026-01-01" }]];
  });
  return Buffer.from(zipSync(Object.fromEntries(files) as Zippable));
}

/** Creates the entries in a folder. Skips those that would be outside the folder, or that the system rejects. */
function makeTree(folder: string, entries: ArchiveCase["entries"]): void {
  mkdirSync(folder);
  for (const [path, kind, text] of entries) {
    const file = join(folder, path);
    if (!file.startsWith(join(folder, "/"))) continue;
    try {
      mkdirSync(dirname(file), { recursive: true });
      if (kind === "link") symlinkSync(text, file);
      else writeFileSync(file, text);
    } catch {
      // The name is invalid on this system, or the path already exists.
    }
  }
}

export const archives: Boundary<ArchiveCase> = {
  name: "archives",
  weight: 26,
  cases: fc.record({
    isZip: fc.boolean(),
    entries: fc.array(
      fc.tuple(
        fc.array(name, { minLength: 1, maxLength: 3 }).map((names) => names.join("/")),
        fc.constantFrom("file", "file", "file", "link"),
        content,
      ),
      { maxLength: 5 },
    ),
    edits: anyEdits,
  }),
  judge({ isZip, entries, edits }, folder) {
    const path = join(folder, isZip ? "ada.zip" : "ada");
    if (isZip) writeFileSync(path, Buffer.from(mangle(zipOf(entries).toString("latin1"), edits), "latin1"));
    else makeTree(path, entries);
    const staged = stageSubmission("ada", path, join(folder, "staged"));
    if (staged.fault !== undefined) throw new Error(staged.fault);
    const { notes, problem } = escapeDeep(staged);
    for (const each of problem === undefined ? notes : [...notes, problem]) say(each);
    for (const file of readStagedFiles(staged)) say(line`${shown(file.name)}: ${shown(file.text)}`);
  },
};
