/**
 * Decides which files of a folder make up a submission: its `.ts` files except tests, its ambient declarations, and
 * anything that these and the entry files import from subfolders. The tests, `submit-check`, the playground and the
 * grader all see exactly these files. A folder without an entry file may hold a submission in another language, which
 * has its own rules.
 *
 * The compiler and the type check read these files from memory, so neither the system nor a student's tsconfig.json
 * decides what an import means. Taking all subfolders would count other starters, tests and build output toward the
 * limits and the hash.
 */
import { isAscii } from "../base/text/ascii";
import { few } from "../base/text/few";
import { findAmbientFiles } from "./ambient";
import { archiveEnding, foldName, isPortable, isSimpleName, isTestFile, showName } from "./file-name";
import { findGapsInFile } from "./gaps";
import { IMPORTABLE, findImportedFile, resolveRelativePath, findRelativeSpecifiers } from "./imports";
import { LANGUAGES } from "./language-list";
import { languageOfFiles, loadLanguages } from "./languages";
import { Listing, type ListedItem } from "./listing";
import { describeJavaScriptFile, JAVASCRIPT_FILE, TYPESCRIPT_ADVICE } from "./plain-javascript";
import { bytesIn, FILE_BYTES_MAX, decodeSource, readTextOrEmpty } from "./source-text";
import { surveyFiles } from "./survey";
import { FILES_MAX, TOTAL_BYTES_MAX, type SubmittedFile, type FileSelection } from "./file-selection";
import { Refusal, Unreadable, type Path, type Tree } from "./tree";
import { byName } from "../base/sort-by";

export { FILES_MAX, TOTAL_BYTES_MAX, type SubmittedFile, type FileSelection } from "./file-selection";

/** The files that the labs load. */
const ENTRY_FILES: readonly string[] = ["raft.ts", "replica.ts", "server.ts", "client.ts"];

/** The maximum number of files that an error message lists. */
const NAMED_MAX = 3;

export function isEntryFile(name: string): boolean {
  return ENTRY_FILES.includes(foldName(name));
}

/** Whether a file holds the replica, in any language. */
export function isMainFile(name: string): boolean {
  return ["raft.ts", "replica.ts", ...LANGUAGES.map(({ entryFile }) => entryFile)].includes(foldName(name));
}

const NOT_TYPESCRIPT = "not a .ts file";

/** Returns why a submission can't have a file with this name, or undefined if it can. */
export function whyInvalidName(name: string): string | undefined {
  if (archiveEnding(name) !== undefined) return "an archive: submit the .ts files inside it";
  if (/\.ts\.txt$/i.test(name)) return "its name ends in .txt: remove that extension";
  if (!IMPORTABLE.test(name)) return NOT_TYPESCRIPT;
  return isPortable(name) ? undefined : "a name that some operating systems don't allow: use letters, digits, - and _";
}

/** Returns why an item can't be used even if a file imports it, or undefined if it can. */
function whyUnusable({ name, kind }: ListedItem): string | undefined {
  if (kind === "link") return "a link, and links are not followed";
  if (kind === "folder") return "a folder that nothing imports from";
  return kind === "other" ? "not a file" : whyInvalidName(name);
}

function whyUnused(name: string): string {
  if (name.endsWith(".json")) return NOT_TYPESCRIPT;
  if (isTestFile(name)) return "a test: only jest runs it";
  return name.endsWith("js") ? "JavaScript: submit the .ts file" : "nothing imports it";
}

/** Selects the files of one folder. Each method throws a Refusal if the folder can't be graded at all. */
class FileSelector {
  private readonly listing: Listing;
  private readonly texts = new Map<ListedItem, string>();
  /** The files that were needed but can't be used, each with the reason. */
  private readonly refused = new Map<ListedItem, string>();
  /** The files that the labs load, directly or through imports. */
  private readonly loaded = new Set<ListedItem>();
  private readonly notes = new Set<string>();
  /** Those of the notes that say why an imported file can't be used. */
  private readonly refusals = new Set<string>();
  /** The starts of sentences about imports that find no file, and whose names aren't ASCII. */
  private readonly unmatched: string[] = [];
  private bytes = 0;

  constructor(
    private readonly tree: Tree,
    private readonly folder: Path,
    private readonly main: string,
    private readonly entries: readonly string[],
  ) {
    this.listing = new Listing(tree, folder);
  }

  /**
   * Takes the entry files, the other `.ts` files at the top, any ambient files (which declare global types without
   * being imported), and then whatever the entry and ambient files import.
   */
  select({ takesAmbient }: { takesAmbient: boolean }): FileSelection {
    const { top } = this.listing;
    const entries = top.filter(
      ({ name }) => isEntryFile(name) || [this.main, ...this.entries].includes(foldName(name)),
    );
    for (const name of new Set(this.entries)) if (name.includes("/")) entries.push(...this.takeNested(name));
    if (entries.length === 0)
      return (
        this.selectInOtherLanguage() ?? { files: [], ignored: this.listIgnored(), notes: [], problem: this.whyEmpty() }
      );
    for (const entry of entries) this.takeEntry(entry);
    for (const item of top)
      if (item.name.endsWith(".ts") && isSimpleName(item.name) && !isTestFile(item.name)) this.take(item);
    if (takesAmbient) this.takeAmbientFiles();
    // The set grows during the loop.
    for (const item of this.loaded) this.takeImportsOf(item);
    const files = [...this.texts].map(([{ name }, text]) => ({ name, text })).sort(byName);
    checkCollisions(files);
    for (const entry of entries) this.noteJavaScriptBeside(entry);
    return {
      files,
      ignored: this.listIgnored(),
      notes: [...this.notes],
      ...(this.refusals.size > 0 && { refusals: [...this.refusals] }),
      ...this.doubtOfMisreadName(),
    };
  }

  /** An archive that isn't in Unicode doesn't say what its names are, so an unused file may be the imported one. */
  private doubtOfMisreadName(): Pick<FileSelection, "doubt"> {
    const mayBeMisread = (item: ListedItem): boolean =>
      !isAscii(item.name) && !this.loaded.has(item) && (item.kind === "folder" || IMPORTABLE.test(item.name));
    const other = this.unmatched.length > 0 ? this.listing.leaves.find(mayBeMisread) : undefined;
    if (other === undefined) return {};
    const cause = "if its name wasn't saved in UTF-8";
    return { doubt: `${this.unmatched[0]}, which is missing, or is ${showName(other.name)} ${cause}.` };
  }

  private selectInOtherLanguage(): FileSelection | undefined {
    return loadLanguages().reduce<FileSelection | undefined>(
      (found, each) => found ?? each.take(this.tree, this.folder),
      undefined,
    );
  }

  /** Adds a file in a subfolder. If it can't be used, only the labs that need it fail. */
  private takeNested(name: string): ListedItem[] {
    return this.listing.findByName(name).filter((item) => this.take(item));
  }

  private takeAmbientFiles(): void {
    for (const item of findAmbientFiles(this.tree, this.folder).flatMap((name) => this.takeNested(name)))
      this.loaded.add(item);
  }

  private takeEntry(entry: ListedItem): void {
    const { name, kind } = entry;
    if (!this.take(entry))
      throw new Refusal(`${name} can't be used: ${kind === "folder" ? "it is a folder" : this.refused.get(entry)}.`);
    this.loaded.add(entry);
    if (name !== foldName(name)) this.notes.add(`${name} is treated as ${foldName(name)}.`);
  }

  /** Returns the unused JavaScript file that is named like this `.ts` file. */
  private findJavaScriptTwin(name: string): ListedItem | undefined {
    const hasSameStem = (item: ListedItem): boolean =>
      JAVASCRIPT_FILE.test(item.name) && foldName(item.name.replace(JAVASCRIPT_FILE, ".ts")) === foldName(name);
    return this.listing.leaves.find((item) => hasSameStem(item) && !this.texts.has(item));
  }

  /** Next to an unfinished entry file, a JavaScript file of that name may be where the student has written her code. */
  private noteJavaScriptBeside(entry: ListedItem): void {
    const javaScriptFile = this.findJavaScriptTwin(entry.name);
    if (javaScriptFile === undefined || findGapsInFile({ name: entry.name, text: this.texts.get(entry)! }).length === 0)
      return;
    // JavaScript that was compiled from the unfinished file has the `todo` calls too.
    if (!readTextOrEmpty(this.tree, javaScriptFile.path).includes("todo"))
      this.notes.add(
        `${describeJavaScriptFile(javaScriptFile.name)} Only ${entry.name} is tested. ${TYPESCRIPT_ADVICE}`,
      );
  }

  private takeImportsOf(importer: ListedItem): void {
    if (importer.name.endsWith(".json")) return;
    const filesNamed = (name: string): ListedItem[] =>
      this.listing.findByName(name).filter(({ kind }) => kind !== "folder");
    for (const specifier of findRelativeSpecifiers(this.texts.get(importer)!)) {
      const path = resolveRelativePath(importer.name, specifier);
      if (path === undefined) continue;
      for (const purpose of ["code", "types"] as const) {
        const { files, isInOtherCase } = findImportedFile(path, purpose, (each) =>
          filesNamed(each).map(({ name }) => name),
        );
        const items = files.flatMap((file) => filesNamed(file).filter(({ name }) => name === file));
        const imports = `${showName(importer.name)} imports ${showName(specifier)}`;
        if (items.length === 0 && purpose === "types" && !isAscii(specifier)) this.unmatched.push(imports);
        for (const item of items) this.takeImported(item, imports, isInOtherCase);
      }
    }
  }

  /** @param imports the start of a sentence, such as "raft.ts imports ./log" */
  private takeImported(item: ListedItem, imports: string, isInOtherCase: boolean): void {
    const name = showName(item.name);
    if (!this.take(item)) {
      const refusal = `${imports}, but ${name} can't be used: ${this.refused.get(item)}.`;
      this.notes.add(refusal);
      this.refusals.add(refusal);
      return;
    }
    this.loaded.add(item);
    if (isInOtherCase && !isEntryFile(item.name))
      this.notes.add(`${imports}, which is treated as ${name}: the names differ only in case.`);
  }

  /** Adds a file to the submission, and returns whether that succeeded. */
  private take(item: ListedItem): boolean {
    if (!this.texts.has(item) && !this.refused.has(item)) {
      const why = whyUnusable(item) ?? this.read(item);
      if (why !== undefined) this.refused.set(item, why);
    }
    if (this.texts.size > FILES_MAX) throw new Refusal(`The submission exceeds the limit of ${FILES_MAX} .ts files.`);
    if (this.bytes > TOTAL_BYTES_MAX)
      throw new Refusal(`The submission's .ts files exceed the limit of ${TOTAL_BYTES_MAX / 1_024} KiB in total.`);
    return this.texts.has(item);
  }

  /** Reads a file. Returns undefined on success, and the reason on failure. */
  private read(item: ListedItem): string | undefined {
    try {
      const text = decodeSource(this.tree.read(item.path, FILE_BYTES_MAX));
      this.texts.set(item, text);
      this.bytes += bytesIn(text);
      return undefined;
    } catch (error) {
      if (error instanceof Unreadable) return error.message;
      throw error;
    }
  }

  /** Lists the ignored files with their reasons, apart from those whose reason is `except`. */
  private listIgnored(except?: string): string[] {
    const ignoredItems = this.listing.leaves.filter((item) => !this.texts.has(item)).sort(byName);
    return ignoredItems.flatMap((item) => {
      const why = this.refused.get(item) ?? whyUnusable(item) ?? whyUnused(item.name);
      if (why === except) return [];
      return `${showName(item.name)}${item.kind === "folder" ? "/" : ""} (${why})`;
    });
  }

  /** Returns a message if all code is in another language, and lacks that language's entry file. */
  private describeMissingEntryFile(): string | undefined {
    const names = surveyFiles(this.tree).files.map((file) => file.at(-1)!);
    const language = languageOfFiles(names.map((name) => ({ name })));
    if (language === undefined || names.some((name) => name === language.entryFile || /\.ts$/i.test(name)))
      return undefined;
    return `There is no ${language.entryFile} in the submission. Give that name to the main file of your Raft.`;
  }

  /** Explains why the submission has no entry file. */
  private whyEmpty(): string {
    const other = this.main === "raft.ts" ? this.describeMissingEntryFile() : undefined;
    if (other !== undefined) return other;
    const javaScriptFile = [this.main, ...ENTRY_FILES].map((name) => this.findJavaScriptTwin(name)).find(Boolean);
    if (javaScriptFile !== undefined) return `${describeJavaScriptFile(javaScriptFile.name)} ${TYPESCRIPT_ADVICE}`;
    const candidates = this.listIgnored(NOT_TYPESCRIPT);
    const hint = candidates.length === 0 ? "" : ` Ignored: ${few(candidates, NAMED_MAX).join(", ")}.`;
    return `There is no ${this.main}, server.ts or client.ts in the submission.${hint}`;
  }
}

/**
 * Rejects two names that Windows and macOS treat as the same, because which file counts would then depend on the
 * machine.
 */
function checkCollisions(files: readonly SubmittedFile[]): void {
  const folders = files.flatMap(({ name }) => [...name.matchAll(/\//g)].map(({ index }) => name.slice(0, index)));
  const seen = new Map<string, string>();
  for (const name of [...new Set(folders), ...files.map((file) => file.name)]) {
    const other = seen.get(foldName(name));
    if (other !== undefined)
      throw new Refusal(`${showName(other)} and ${showName(name)} differ only in case: rename one of them.`);
    seen.set(foldName(name), name);
  }
}

/**
 * Selects the submission's files from a folder of a tree. Never follows a link, runs code or writes a file.
 *
 * @param main the file with the class that the protocol requires
 * @param entries other files that the labs load, for the course's own services
 * @throws Error only if the operating system fails to read
 */
export function takeFiles(
  tree: Tree,
  folder: Path = [],
  main = "raft.ts",
  entries: readonly string[] = [],
): FileSelection {
  const select = (takesAmbient: boolean): FileSelection | Refusal => {
    try {
      return new FileSelector(tree, folder, main, entries).select({ takesAmbient });
    } catch (error) {
      if (error instanceof Refusal) return error;
      throw error;
    }
  };
  const whole = select(true);
  // A program may not need its ambient files, so they alone must not push it over a limit.
  const selection = whole instanceof Refusal ? select(false) : whole;
  if (!(selection instanceof Refusal)) return selection;
  return { files: [], ignored: [], notes: [], problem: selection.message, advice: selection.advice };
}
