/**
 * Assembles the files of a course's kit, by overlaying the course's own labs, starter and settings on the files of the
 * installed raftlab package. course-build.ts then links the labs and settings into its programs.
 */
import { statSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { BUILT, builtPath, outputsOfCourse, PRECOMPUTED, SITE_PARTS } from "../../base/outputs";
import { isFolder, listFolder } from "../../base/disk";
import { withUnixLineEnds } from "../../base/line-ends";
import { makeFolder } from "../../base/make-folder";
import { packageFolder } from "../../base/packages";
import { sha256 } from "../../base/platform/sha256";
import { readFiles, readTextOrEmpty } from "../../base/read-text";
import { SETTINGS_FILE } from "../../base/kit-root";
import { UsageError } from "../../base/usage-error";
import { checkIsNoBrokenLink, listFiles } from "../course-sources/list-files";
import { listPackedFiles } from "./packed-files";
import { readManifest, allDependencies } from "./find-course";
import { Remembered } from "./remembered";
import { readOmittedFiles } from "./unpacked";
import { generateCompleteSettings } from "./whole-settings";

const COURSE_FOLDERS = ["labs", "starter"];

const COPIED_OUTPUTS = [SITE_PARTS, PRECOMPUTED, ...outputsOfCourse().map(builtPath)];

/** Whether a course's kit gets this file of the package. */
function isCopied(path: string): boolean {
  return !path.startsWith(BUILT) || COPIED_OUTPUTS.some((output) => path.startsWith(output));
}

/** @throws UsageError if a folder of tests is a submodule that this clone of the course has left empty */
function checkSubmodulesArePresent(course: string): void {
  for (const [, path] of readTextOrEmpty(course, ".gitmodules").matchAll(/^\s*path\s*=\s*((?:labs|starter)\b.*)$/gm))
    if (isFolder(join(course, path)) && listFolder(join(course, path)).length === 0)
      throw new UsageError(`${path} is an empty submodule. Get its files with git submodule update --init.`);
}

function hashOfFiles(files: Iterable<readonly [string, Buffer]>): string {
  return sha256([...files].flatMap(([path, bytes]) => [`${path}\0${bytes.length}\0`, bytes]));
}

/** A snapshot of a course's kit. The files are read once, so the hash always matches what is written. */
export class Overlay {
  /** The course's files, by path. */
  private readonly own: ReadonlyMap<string, Buffer>;
  /** The paths of the installed package's files. */
  private readonly shipped: readonly string[];
  private hashOfSources: string | undefined;
  private shippedFiles: ReadonlyMap<string, Buffer> | undefined;
  /**
   * The packages that the kit can resolve but the course can't, because they are nested or belong to a linked checkout.
   */
  private readonly links: readonly [name: string, folder: string][];

  constructor(
    private readonly kit: string,
    private readonly course: string,
  ) {
    checkIsNoBrokenLink(course, SETTINGS_FILE);
    checkSubmodulesArePresent(course);
    const own = COURSE_FOLDERS.flatMap((folder) => listFiles(course, folder));
    this.shipped = listPackedFiles(kit);
    const settings = generateCompleteSettings(kit, course);
    // Git for Windows checks a course out with CRLF, and its kit must be the same as elsewhere.
    const files = [...readFiles(course, own)].map(([path, bytes]) => [path, withUnixLineEnds(bytes)] as const);
    this.own = new Map(files).set(SETTINGS_FILE, Buffer.from(settings));
    this.links = Object.keys(allDependencies(readManifest(kit))).flatMap((name): [string, string][] => {
      const folder = packageFolder(name, kit);
      return folder === undefined || folder === packageFolder(name, course) ? [] : [[name, folder]];
    });
  }

  private get sources(): ReadonlyMap<string, Buffer> {
    const { kit, shipped } = this;
    return (this.shippedFiles ??= new Map([...readFiles(kit, shipped.filter(isCopied)), ...readOmittedFiles(kit)]));
  }

  /**
   * Returns a hash that changes whenever the kit must be rebuilt. It covers the packages that the last build of these
   * files imported.
   *
   * @param imported their files, if a build has just listed them
   */
  hash(imported?: readonly string[]): string {
    this.hashOfSources ??= sha256([JSON.stringify(this.links), this.hashOfPackage(), hashOfFiles(this.own)]);
    const last = new Remembered(this.course, "imported-packages", this.hashOfSources);
    if (imported?.length) last.set(imported.join("\n"));
    const files = imported ?? last.get()?.split("\n") ?? [];
    return sha256([this.hashOfSources, ...files.map((file) => `${readTextOrEmpty(file)}\0`)]).slice(0, 12);
  }

  /** Like git, this reads the package's files only if the system says that one of them has been written. */
  private hashOfPackage(): string {
    const states = this.shipped.map((path) => {
      const { size, mtimeMs, ctimeMs } = statSync(`${this.kit}/${path}`);
      return `${path} ${size} ${mtimeMs} ${ctimeMs}`;
    });
    const last = new Remembered(this.course, "package-hash", states.join("\n"));
    return last.get() ?? last.set(hashOfFiles([...this.sources].filter(([path]) => !path.startsWith(PRECOMPUTED))));
  }

  labSources(): string[] {
    return [...this.own.keys()].filter((path) => /^labs\/.*\.ts$/.test(path));
  }

  /** @throws UsageError if a file of the course would replace a source file of the kit's labs */
  writeTo(folder: string): void {
    const clash = this.labSources().find((path) => this.sources.has(path));
    if (clash !== undefined) throw new UsageError(`Rename ${clash}: raftlab already has a file with that name.`);
    const files = new Map([...this.sources, ...this.own]);
    for (const each of new Set([...files.keys()].map((path) => dirname(path)))) makeFolder(join(folder, each));
    for (const [path, bytes] of files) writeFileSync(join(folder, path), bytes);
    for (const [name, target] of this.links) {
      const link = join(folder, "node_modules", name);
      makeFolder(dirname(link));
      // Windows allows junctions without special privileges. Other systems create a plain symbolic link.
      symlinkSync(target, link, "junction");
    }
  }
}
