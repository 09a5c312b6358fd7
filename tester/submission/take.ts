/**
 * The one rule for which files of a folder are a submission: the `.ts` files in it but tests, and whatever the labs' files import, from
 * any folder below. The tests, `submit-check`, the playground and the grader all see these files and no others.
 * A folder without any of the labs' files may hold a submission in another language, which has its own rule.
 */
import { archiveEnding, folded, isPortable, isSimple, isTestFile, OWN_FOLDER, showName } from "./file-name";
import { IMPORTABLE, meantBy, ownPath, specifiersIn } from "./imports";
import { LANGUAGES } from "./languages";
import { Listing, type Listed } from "./listing";
import { bytesIn, FILE_BYTES_MAX, sourceText } from "./source-text";
import { FILES_MAX, TOTAL_BYTES_MAX, type SubmittedFile, type Taken } from "./taken";
import { byName, Refusal, Unreadable, type Path, type Tree } from "./tree";

export { FILES_MAX, TOTAL_BYTES_MAX, type SubmittedFile, type Taken } from "./taken";

/** The files that the labs load. */
const ENTRY_FILES: readonly string[] = ["raft.ts", "replica.ts", "server.ts", "client.ts"];

/** Most files that a refusal names. */
const NAMED_MAX = 3;

/** Whether the labs load a file of that name, in any letter case. */
export function isEntryFile(name: string): boolean {
  return ENTRY_FILES.includes(folded(name));
}

const CANT_BE_TAKEN = "can't be used";

/** Whether a note says that an imported file isn't taken, and why. */
export function isRefusal(note: string): boolean {
  return note.includes(` ${CANT_BE_TAKEN}: `);
}

const NOT_TYPESCRIPT = "not a .ts file";

/** Why no submission can have a file of this name; `undefined` if one can. */
export function whyNotName(name: string): string | undefined {
  if (archiveEnding(name) !== undefined) return "an archive: submit the .ts files inside it";
  if (/\.ts\.txt$/i.test(name)) return "its name ends in .txt: remove that extension";
  if (!IMPORTABLE.test(name)) return NOT_TYPESCRIPT;
  return isPortable(name) ? undefined : "a name that some operating systems don't allow: use letters, digits, - and _";
}

/** Why something can't be used, whatever imports it. */
function whyNot({ name, kind }: Listed): string | undefined {
  if (kind === "link") return "a link, and links are not followed";
  if (kind === "folder") return "a folder that nothing imports from";
  return kind === "other" ? "not a file" : whyNotName(name);
}

/** Why a file that could be imported isn't taken. */
function whyUnused(name: string): string {
  if (name.endsWith(".json")) return NOT_TYPESCRIPT;
  if (isTestFile(name)) return `a test: it runs only in ${OWN_FOLDER}/`;
  return name.endsWith("js") ? "JavaScript: submit the .ts file" : "nothing imports it";
}

/** Takes the files of one folder. Each method throws a Refusal if nothing of the folder can be graded. */
class Taking {
  private readonly listing: Listing;
  private readonly texts = new Map<Listed, string>();
  /** Why a file that was wanted can't be used. */
  private readonly refused = new Map<Listed, string>();
  /** The files that the labs load, directly or by imports. */
  private readonly loaded = new Set<Listed>();
  private readonly notes = new Set<string>();
  private bytes = 0;

  constructor(
    private readonly tree: Tree,
    private readonly folder: Path,
    private readonly main: string,
    private readonly entries: readonly string[],
  ) {
    this.listing = new Listing(tree, folder);
  }

  all(): Taken {
    const { top } = this.listing;
    const entries = top.filter(({ name }) => isEntryFile(name) || [this.main, ...this.entries].includes(folded(name)));
    for (const name of new Set(this.entries)) if (name.includes("/")) entries.push(...this.below(name));
    if (entries.length === 0) return this.inOtherLanguage() ?? this.nothing();
    for (const entry of entries) this.takeEntry(entry);
    for (const item of top)
      if (item.name.endsWith(".ts") && isSimple(item.name) && !isTestFile(item.name)) this.take(item);
    // The set grows while this goes through it.
    for (const item of this.loaded) this.takeImportsOf(item);
    const files = [...this.texts].map(([{ name }, text]) => ({ name, text })).sort(byName);
    checkCollisions(files);
    return { files, ignored: this.ignored(), notes: [...this.notes] };
  }

  private inOtherLanguage(): Taken | undefined {
    return LANGUAGES.reduce<Taken | undefined>((found, each) => found ?? each.take(this.tree, this.folder), undefined);
  }

  /** A file that the labs load from a folder. One that can't be used costs only the labs that need it. */
  private below(name: string): Listed[] {
    return this.listing.named(name).filter((item) => this.take(item));
  }

  private takeEntry(entry: Listed): void {
    const { name, kind } = entry;
    if (!this.take(entry))
      throw new Refusal(`${name} can't be used: ${kind === "folder" ? "it is a folder" : this.refused.get(entry)}.`);
    this.loaded.add(entry);
    if (name !== folded(name)) this.notes.add(`${name} is treated as ${folded(name)}.`);
  }

  private takeImportsOf(importer: Listed): void {
    if (importer.name.endsWith(".json")) return;
    const filesNamed = (name: string): Listed[] => this.listing.named(name).filter(({ kind }) => kind !== "folder");
    for (const specifier of specifiersIn(this.texts.get(importer)!)) {
      const path = ownPath(importer.name, specifier);
      if (path === undefined) continue;
      for (const wanted of ["code", "types"] as const) {
        const { files, isInOtherCase } = meantBy(path, wanted, (each) => filesNamed(each).map(({ name }) => name));
        const items = files.flatMap((file) => filesNamed(file).filter(({ name }) => name === file));
        const imports = `${showName(importer.name)} imports ${showName(specifier)}`;
        for (const item of items) this.takeImported(item, imports, isInOtherCase);
      }
    }
  }

  /** @param imports who imports what, as the beginning of a sentence */
  private takeImported(item: Listed, imports: string, isInOtherCase: boolean): void {
    const name = showName(item.name);
    if (!this.take(item)) {
      this.notes.add(`${imports}, but ${name} ${CANT_BE_TAKEN}: ${this.refused.get(item)}.`);
      return;
    }
    this.loaded.add(item);
    if (isInOtherCase && !isEntryFile(item.name))
      this.notes.add(`${imports}, which is treated as ${name}: the names differ only in case.`);
  }

  /** @returns whether it is taken */
  private take(item: Listed): boolean {
    if (!this.texts.has(item) && !this.refused.has(item)) {
      const why = whyNot(item) ?? this.read(item);
      if (why !== undefined) this.refused.set(item, why);
    }
    if (this.texts.size > FILES_MAX) throw new Refusal(`The submission exceeds the limit of ${FILES_MAX} .ts files.`);
    if (this.bytes > TOTAL_BYTES_MAX)
      throw new Refusal(`The submission's .ts files exceed the limit of ${TOTAL_BYTES_MAX / 1_024} KiB in total.`);
    return this.texts.has(item);
  }

  /** @returns why it can't be read */
  private read(item: Listed): string | undefined {
    try {
      const text = sourceText(this.tree.read(item.path, FILE_BYTES_MAX));
      this.texts.set(item, text);
      this.bytes += bytesIn(text);
      return undefined;
    } catch (error) {
      if (error instanceof Unreadable) return error.message;
      throw error;
    }
  }

  private ignored(): string[] {
    const left = this.listing.leaves.filter((item) => !this.texts.has(item)).sort(byName);
    return left.map((item) => {
      const why = this.refused.get(item) ?? whyNot(item) ?? whyUnused(item.name);
      return `${showName(item.name)}${item.kind === "folder" ? "/" : ""} (${why})`;
    });
  }

  /** Without a file that the labs load. The problem names what was probably meant to be one. */
  private nothing(): Taken {
    const ignored = this.ignored();
    const meant = ignored.filter((each) => !each.endsWith(`(${NOT_TYPESCRIPT})`));
    const more = meant.length > NAMED_MAX ? `, and ${meant.length - NAMED_MAX} more` : "";
    const hint = meant.length === 0 ? "" : ` Ignored: ${meant.slice(0, NAMED_MAX).join(", ")}${more}.`;
    return {
      files: [],
      ignored,
      notes: [],
      problem: `There is no ${this.main}, server.ts or client.ts in the submission.${hint}`,
    };
  }
}

/** Two files or folders that are one on Windows and macOS: which of them counts would depend on the machine. */
function checkCollisions(files: readonly SubmittedFile[]): void {
  const folders = files.flatMap(({ name }) => [...name.matchAll(/\//g)].map(({ index }) => name.slice(0, index)));
  const seen = new Map<string, string>();
  for (const name of [...new Set(folders), ...files.map((file) => file.name)]) {
    const other = seen.get(folded(name));
    if (other !== undefined)
      throw new Refusal(`${showName(other)} and ${showName(name)} differ only in case: rename one of them.`);
    seen.set(folded(name), name);
  }
}

/**
 * Takes the files of a folder in a tree. It reads, follows no link, and runs and writes nothing.
 * @param main the file with the class that the labs' protocol demands
 * @param entries other files that the labs load: those of the course's own services
 * @throws Error only if the system refuses to read
 */
export function takeFiles(tree: Tree, folder: Path = [], main = "raft.ts", entries: readonly string[] = []): Taken {
  try {
    return new Taking(tree, folder, main, entries).all();
  } catch (error) {
    if (error instanceof Refusal) return { files: [], ignored: [], notes: [], problem: error.message };
    throw error;
  }
}
