/**
 * Assembles the sources of a course's kit, by overlaying the course's own labs, starter and settings on the sources of
 * the installed raftlab package. course-kit.ts then builds them.
 */
import { createHash } from "node:crypto";
import { symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { BUILT, SITE_PARTS } from "../../base/outputs";
import { makeFolder } from "../../base/make-folder";
import { packageFolder } from "../../base/packages";
import { readFiles } from "../../base/read-text";
import { SETTINGS_FILE } from "../../base/kit-root";
import { UsageError } from "../../base/usage-error";
import { listFiles } from "../course-sources/lab-files";
import { listPackedFiles } from "./packed-files";
import { readManifest, allDependencies } from "./find-course";
import { readOmittedFiles } from "./unpacked";
import { generateCompleteSettings } from "./whole-settings";
import { withoutOverriddenLab } from "./yielding-lab";

const COURSE_FOLDERS = ["labs", "starter"];

/** A snapshot of a course's kit. The files are read once, so the hash always matches what is written. */
export class Overlay {
  /** The course's files, by path. */
  private readonly own: ReadonlyMap<string, Buffer>;
  /** The installed package's files, by path. */
  private readonly sources: ReadonlyMap<string, Buffer>;
  /**
   * The packages that the kit can resolve but the course can't, because they are nested or belong to a linked checkout.
   */
  private readonly links: readonly [name: string, folder: string][];

  constructor(kit: string, course: string) {
    const shipped = listPackedFiles(kit).filter((path) => !path.startsWith(BUILT) || path.startsWith(SITE_PARTS));
    const own = COURSE_FOLDERS.flatMap((folder) => listFiles(course, folder));
    this.sources = new Map([...readFiles(kit, withoutOverriddenLab(shipped, own)), ...readOmittedFiles(kit)]);
    const settings = generateCompleteSettings(kit, course);
    this.own = readFiles(course, own).set(SETTINGS_FILE, Buffer.from(settings));
    this.links = Object.keys(allDependencies(readManifest(kit))).flatMap((name): [string, string][] => {
      const folder = packageFolder(name, kit);
      return folder === undefined || folder === packageFolder(name, course) ? [] : [[name, folder]];
    });
  }

  /** Returns a hash that changes whenever the kit must be rebuilt. */
  hash(): string {
    const hash = createHash("sha256").update(JSON.stringify(this.links));
    for (const [path, bytes] of [...this.sources, ...this.own]) hash.update(`${path}\0${bytes.length}\0`).update(bytes);
    return hash.digest("hex").slice(0, 12);
  }

  labSources(): string[] {
    return [...this.own.keys()].filter((path) => /^labs\/.*\.ts$/.test(path));
  }

  /** @throws UsageError if a file of the course would replace a source file of the kit's labs */
  writeTo(folder: string): void {
    const clash = this.labSources().find((path) => this.sources.has(path));
    if (clash !== undefined) throw new UsageError(`Rename ${clash}: raftlab already has a file with that name.`);
    for (const [path, bytes] of new Map([...this.sources, ...this.own])) {
      makeFolder(dirname(join(folder, path)));
      writeFileSync(join(folder, path), bytes);
    }
    for (const [name, target] of this.links) {
      const link = join(folder, "node_modules", name);
      makeFolder(dirname(link));
      // Windows allows junctions without special privileges. Other systems create a plain symbolic link.
      symlinkSync(target, link, "junction");
    }
  }
}
