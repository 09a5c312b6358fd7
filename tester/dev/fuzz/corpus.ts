/**
 * The fuzzer's corpus of saved cases, one JSON file each. A case either once revealed a bug or represents a class of
 * inputs.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { sha256 } from "../../base/platform/sha256";
import { readJson } from "../../base/read-text";
import { listFolder } from "../../base/disk";
import { formatJsonFile } from "../../base/text/json";
import { kitRoot } from "../../base/kit-root";
import { writeWholeFile } from "../../base/whole-file";
import { BOUNDARIES, type GeneratedCase } from "./boundaries";
import type { CaseAnswer } from "./case-process";

const FOLDER = join("tester", "dev", "fuzz", "corpus");

export interface SavedCase extends GeneratedCase {
  file: string;
}

export function readCorpus(): SavedCase[] {
  return BOUNDARIES.flatMap((boundary) => {
    const folder = join(kitRoot(), FOLDER, boundary.name);
    return listFolder(folder)
      .sort()
      .map((name) => {
        const { input } = readJson(folder, name) as { input: unknown };
        return { file: `${boundary.name}/${name}`, boundary, input };
      });
  });
}

/**
 * Stores a case that revealed a bug, unless the corpus has one for the same bug. Returns its path, relative to the kit.
 */
export function saveToCorpus({ boundary, input }: GeneratedCase, { finding, output = "" }: CaseAnswer): string {
  // Cases for the same bug have the same top stack frame.
  const place = /^\s+at .*$/m.exec(output)?.[0] ?? "";
  const name = sha256([`${finding}${place}`]).slice(0, 8);
  const file = join(FOLDER, boundary.name, `${name}.json`);
  const text = formatJsonFile({ why: finding, input });
  if (!existsSync(join(kitRoot(), file))) writeWholeFile(join(kitRoot(), file), text);
  return file;
}
