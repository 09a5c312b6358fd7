/**
 * Selects the files of a Go submission: the Raft package, the service packages, and everything they import or embed.
 *
 * This file and edition.ts read Go with regular expressions, and can't use the kit's real parser (inside/adapter/).
 * They run before any sandbox exists, and on machines without Go, such as one that only fills a grading queue. They
 * also decide a submission's hash, which must not depend on the toolchain.
 */
import { posix } from "node:path";
import { Refusal, Unreadable, type Path, type Tree, type TreeItem } from "../submission/tree";
import { byName } from "../base/sort-by";
import { bytesIn, FILE_BYTES_MAX, decodeSource, readTextOrEmpty } from "../submission/source-text";
import { FILES_MAX, TOTAL_BYTES_MAX, type SubmittedFile, type FileSelection } from "../submission/file-selection";
import { isPortable, showName } from "../submission/file-name";
import { isSourceName, isTestName, mayBeIncluded } from "./constraints";
import { isCourseName } from "./course-names";
import { embedPatternsIn, isEmbedded } from "./embeds";
import { FolderListings, RAFT_FILE, type GoPlace } from "./find";
import { isCoursePackage } from "./gaps";
import { declaredIn, parseHeader, localsIn, wordsIn } from "./header";
import { findCandidateFolders, GO_MOD } from "./module";
import {
  HELPERS_FOLDER,
  isCourseFile,
  KV_FOLDER,
  OLDER_KV_PACKAGE,
  PERSISTER_FILE,
  RAFT_FOLDERS,
  SERVICE_FOLDERS,
  TESTER_FOLDER,
} from "./packages";

/** The maximum depth below a package at which embedded files are found. */
const EMBED_DEPTH_MAX = 4;

/** This many files of the course's tester don't count toward the limits on files and bytes. */
const TESTER_FILES_MAX = 12;

const NO_MODULE_NOTE = `The submission has no ${GO_MOD}, so the newest Go semantics apply: each loop iteration has its own variables.`;

/** Whether a package comes with the course. An import in the course's tester is no reason to take such a package. */
function belongsToCourse(folder: string): boolean {
  return isCoursePackage(folder) || SERVICE_FOLDERS.some((name) => `/${folder}`.endsWith(`/${name}`));
}

/** Whether a package's files mention one of these names, although neither they nor the course declare it. */
function usesAny(sources: readonly string[], names: readonly string[], pkg: string): boolean {
  if (names.length === 0) return false;
  const words = new Set(sources.flatMap(wordsIn));
  const used = names.filter((name) => name !== "_" && words.has(name) && !isCourseName(pkg, name));
  if (used.length === 0) return false;
  const own = new Set([...sources.flatMap(declaredIn), ...sources.flatMap(localsIn)]);
  return used.some((name) => !own.has(name));
}

/**
 * Collects a submission's files by following imports from the Raft package and the services. It throws a `Refusal` if
 * the submission can't be graded.
 */
class GoFileSelector {
  private readonly files: SubmittedFile[] = [];
  private readonly ignored: string[] = [];
  private readonly notes: string[] = [];
  /** The package folders visited so far, relative to the root. */
  private readonly seen = new Set<string>();
  private readonly testerFiles = new Set<string>();
  private goMod: string | undefined;
  /** True while reading Raft and its dependencies, which every lab needs. */
  private isReadingRaft = true;

  constructor(
    private readonly folders: FolderListings,
    private readonly place: GoPlace,
  ) {}

  select(): FileSelection {
    const { root, raft } = this.place;
    this.goMod = this.folders.has(root, GO_MOD) ? this.read([GO_MOD], "file") : undefined;
    if (this.goMod === undefined) this.notes.push(NO_MODULE_NOTE);
    else this.add(GO_MOD, this.goMod);
    const folder = raft.slice(root.length).join("/");
    const beside = (name: string): string => posix.join(posix.dirname(folder), name);
    // Mark the course's test helpers as visited, so that no import takes them. The kit has its own.
    this.seen.add(beside(HELPERS_FOLDER));
    this.takePackage(folder);
    if (!this.place.lacksRaft && !this.files.some(({ name }) => posix.basename(name) === RAFT_FILE))
      throw new Refusal(`${RAFT_FILE} can't be used: it is in package main, or its build constraint excludes it.`);
    this.takePersister(beside(TESTER_FOLDER).split("/"));
    this.isReadingRaft = false;
    // If a newer edition's raft1 exists, the folders raft and kvraft are left over from an older edition.
    const isLeftOver = posix.basename(folder) === "raft1" && this.isFolder(beside("raft").split("/"));
    if (this.place.store !== undefined) this.takeStore(this.place.store, beside(KV_FOLDER));
    else if (!isLeftOver) this.takePackage(beside(KV_FOLDER));
    if (posix.basename(folder) === RAFT_FOLDERS[0]) for (const name of SERVICE_FOLDERS) this.takeService(beside(name));
    return { files: this.files.sort(byName), ignored: this.ignored.sort(), notes: this.notes };
  }

  /** Adds a store from another source tree, as if it were in `folder`. */
  private takeStore(store: Path, folder: string): void {
    const other = new GoFileSelector(this.folders, { root: store.slice(0, -1), raft: [], others: [] });
    other.isReadingRaft = false;
    // Skip that tree's own raft folder, because the submission's Raft has already been chosen.
    other.seen.add(RAFT_FOLDERS[1]);
    other.takePackage(KV_FOLDER);
    for (const { name, text } of other.files) this.add(posix.join(folder, "..", name), text);
    this.ignored.push(...other.ignored);
    this.notes.push(...other.notes);
  }

  /**
   * Adds a service's package. A package that exceeds a limit is skipped entirely, so that the other labs can still be
   * graded.
   */
  private takeService(folder: string): void {
    const count = this.files.length;
    const seen = new Set(this.seen);
    try {
      this.takePackage(folder);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      this.files.length = count;
      // Another lab may need one of the packages that the skipped package imported.
      for (const each of this.seen) if (!seen.has(each) && each !== folder) this.seen.delete(each);
      this.notes.push(`The package ${folder} was skipped. ${error.message}`);
    }
  }

  /** Lists a folder, given its path from the root. */
  private items(folder: Path): TreeItem[] {
    return this.folders.items([...this.place.root, ...folder]);
  }

  /** Whether every element of a path is a real folder, so that no import can follow a link or leave the tree. */
  private isFolder(segments: Path): boolean {
    return segments.every((segment, i) =>
      this.folders.has([...this.place.root, ...segments.slice(0, i)], segment, "folder"),
    );
  }

  private takePackage(folder: string): void {
    const segments = folder === "" ? [] : folder.split("/");
    if (this.seen.has(folder) || !this.isFolder(segments)) return;
    this.seen.add(folder);
    const studentSources: string[] = [];
    for (const { name, kind } of this.items(segments)) {
      const text = kind !== "folder" && isSourceName(name) ? this.read([...segments, name], kind) : undefined;
      if (text === undefined) continue;
      const shown = showName(posix.join(folder, name));
      if (!mayBeIncluded(text)) this.ignored.push(`${shown} (excluded by its build constraint)`);
      else this.takeFile(segments, name, text);
      if (mayBeIncluded(text) && !isCourseFile({ name, text })) studentSources.push(text);
    }
    this.takeTests(segments, studentSources);
  }

  /** Adds a package's test files if its `own` files may use one of their names, as `go test` allows. */
  private takeTests(segments: Path, own: readonly string[]): void {
    if (own.length === 0) return;
    const pkg = parseHeader(own[0]).package;
    const tests = this.items(segments)
      .filter(({ name, kind }) => kind === "file" && isTestName(name) && isPortable(name))
      .slice(0, TESTER_FILES_MAX)
      .map(({ name }) => ({ name, text: readTextOrEmpty(this.folders.tree, [...this.place.root, ...segments, name]) }))
      .filter(({ text }) => mayBeIncluded(text) && parseHeader(text).package === pkg);
    const declared = tests.flatMap(({ text }) => declaredIn(text));
    if (usesAny(own, declared, pkg)) for (const { name, text } of tests) this.takeFile(segments, name, text);
  }

  /**
   * Adds the student's persister. Since 2025 it is in the course's tester package, and a student may have extended it.
   */
  private takePersister(segments: Path): void {
    const isUsed = this.files.some(({ text }) => text.includes(`/${TESTER_FOLDER}"`));
    if (!isUsed || !this.isFolder(segments) || !this.folders.has([...this.place.root, ...segments], PERSISTER_FILE))
      return;
    this.takeFile(segments, PERSISTER_FILE, this.read([...segments, PERSISTER_FILE], "file")!);
  }

  /**
   * Adds a file and its dependencies. A file that was submitted without a folder goes into one named after its package.
   */
  private takeFile(packagePath: Path, file: string, text: string): void {
    const header = parseHeader(text);
    if (header.package === "main") return;
    const folder = packagePath.join("/") || header.package.replace(OLDER_KV_PACKAGE, KV_FOLDER) || "raft";
    this.add(`${folder}/${file}`, text);
    const patterns = embedPatternsIn(text);
    if (patterns.length > 0) this.takeEmbedded(packagePath, [], folder, patterns);
    const imported = header.imports.flatMap(({ path }) => findCandidateFolders(path, folder, this.goMod));
    const isTester = isCourseFile({ name: file, text });
    for (const each of imported) if (!isTester || !belongsToCourse(each)) this.takePackage(each);
  }

  /**
   * Adds the embedded files in the subfolder `inner` of the package at `packagePath`, and names them relative to
   * `folder`.
   */
  private takeEmbedded(packagePath: Path, inner: Path, folder: string, patterns: readonly string[]): void {
    for (const { name, kind } of this.items([...packagePath, ...inner])) {
      const path = [...inner, name].join("/");
      if (kind === "folder" && inner.length < EMBED_DEPTH_MAX)
        this.takeEmbedded(packagePath, [...inner, name], folder, patterns);
      if (kind === "folder" || name.endsWith(".go") || !patterns.some((pattern) => isEmbedded(pattern, path))) continue;
      const isTaken = this.files.some((each) => each.name === `${folder}/${path}`);
      const text = isTaken ? undefined : this.read([...packagePath, ...inner, name], kind);
      if (text !== undefined) this.add(`${folder}/${path}`, text);
    }
  }

  private add(path: string, text: string): void {
    const name = path.normalize("NFC");
    if (!isPortable(name))
      throw new Refusal(`${showName(name)} has a name that some operating systems don't allow: rename it.`);
    if (this.files.some((each) => each.name.toLowerCase() === name.toLowerCase()))
      throw new Refusal(`The submission has two files named ${showName(name)}: remove one of them.`);
    this.files.push({ name, text });
    if (this.testerFiles.size < TESTER_FILES_MAX && isCourseFile({ name, text })) this.testerFiles.add(name);
    const counted = this.files.filter((each) => !this.testerFiles.has(each.name));
    if (counted.length > FILES_MAX) throw new Refusal(`The submission exceeds the limit of ${FILES_MAX} .go files.`);
    if (counted.reduce((sum, each) => sum + bytesIn(each.text), 0) > TOTAL_BYTES_MAX)
      throw new Refusal(`The submission's .go files exceed the limit of ${TOTAL_BYTES_MAX / 1_024} KiB in total.`);
  }

  /**
   * Reads a source file. An unreadable file rejects the submission only if Raft needs it, so that Lab 3 can't block
   * Lab 2.
   */
  private read(path: Path, kind: TreeItem["kind"]): string | undefined {
    try {
      if (kind === "link") throw new Unreadable("a link, and links are not followed");
      return decodeSource(this.folders.tree.read([...this.place.root, ...path], FILE_BYTES_MAX));
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      const name = showName(path.join("/"));
      const sentence = `${name} can't be used: ${error.message}.`;
      if (this.isReadingRaft) throw new Refusal(sentence);
      this.ignored.push(`${name} (${error.message})`);
      this.notes.push(sentence);
      return undefined;
    }
  }
}

/** Returns the submission's files, named relative to the root. @throws Refusal if nothing can be graded */
export function selectGoFiles(tree: Tree, place: GoPlace): FileSelection {
  return new GoFileSelector(new FolderListings(tree), place).select();
}
