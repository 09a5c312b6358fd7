/**
 * Results of slow analyses of the kit's own files, such as their imports and their hashes. A checkout's build saves
 * them, and the package ships them, so that a course analyzes only the files that it adds.
 *
 * A result is stored under the hash of its whole input, and the file under the hash of the code that computed it. So no
 * result can be stale: a changed input or analysis just finds none.
 */
import { join } from "node:path";
import { sortBy } from "../base/sort-by";
import { kitRoot } from "../base/kit-root";
import { PRECOMPUTED } from "../base/outputs";
import { sha256 } from "../base/platform/sha256";
import { readJson, readText, tryReadJson } from "../base/read-text";
import { writeWholeFile } from "../base/whole-file";
import { listFiles } from "./course-sources/list-files";

interface Stored<T> {
  analyses: string;
  results: Record<string, T>;
}

let analysesHash: string | undefined;

/** Hashes the build's code, and the versions of the packages that it uses. */
function hashOfAnalyses(): string {
  if (analysesHash !== undefined) return analysesHash;
  const sources = listFiles(kitRoot(), "tester/build").filter((path) => /(?<!\.test|\.fixture)\.ts$/.test(path));
  const { dependencies } = readJson(kitRoot(), "package.json") as { dependencies?: object };
  return (analysesHash = sha256([
    JSON.stringify(dependencies ?? {}),
    ...sources.map((path) => readText(kitRoot(), path)),
  ]));
}

const tables: Pick<Precomputed<unknown>, "save">[] = [];

/** The results of one analysis, which must be JSON. */
export class Precomputed<T> {
  private stored: Map<string, T> | undefined;
  private readonly used = new Map<string, T>();

  constructor(private readonly name: string) {
    tables.push(this);
  }

  /** @param input everything that the result depends on */
  get(input: string): T | undefined {
    const key = keyOf(input);
    const result = this.used.get(key) ?? (this.stored ??= this.read()).get(key);
    if (result !== undefined) this.used.set(key, result);
    return result;
  }

  set(input: string, result: T): T {
    this.used.set(keyOf(input), result);
    return result;
  }

  /** Replaces the stored results with those that this process has used, if any of them is new. */
  save(): void {
    if ([...this.used.keys()].every((key) => this.stored?.has(key))) return;
    const results = Object.fromEntries(sortBy(this.used, ([key]) => key));
    writeWholeFile(this.file, JSON.stringify({ analyses: hashOfAnalyses(), results } satisfies Stored<T>));
  }

  private get file(): string {
    return join(kitRoot(), PRECOMPUTED, `${this.name}.json`);
  }

  private read(): Map<string, T> {
    const stored = tryReadJson(this.file) as Stored<T> | undefined;
    return new Map(stored !== undefined && stored.analyses === hashOfAnalyses() ? Object.entries(stored.results) : []);
  }
}

function keyOf(input: string): string {
  return sha256([input], "base64");
}

export function savePrecomputed(): void {
  for (const table of tables) table.save();
}
