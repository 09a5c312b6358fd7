/**
 * Provides the kit's replacements for the files that MIT's Go labs hand out, such as persister.go. They are compiled
 * into the submission's packages.
 *
 * Students change the course's files, so the build adds a name only if the submission doesn't declare it. It uses the
 * student's own persister, and adds a save to the simulated disk to each method that sets the state or the snapshot.
 * The kit thus needs no copy of each year's files, and a student's additions to them work too.
 */
import type { SubmittedFile } from "../submission/file-selection";

/** The suffix of every file name that the kit adds. */
export const KIT_FILE_SUFFIX = "raftlab.go";

/** A file that goes into the build. */
export interface PlannedFile extends SubmittedFile {
  /**
   * Where the file comes from. Only the submission's files are instrumented. Of a `fallback` file, the build uses
   * the declarations that the submission lacks. Of an `on-demand` file, it uses those that the submission lacks and
   * refers to.
   */
  origin: "submission" | "kit" | "fallback" | "on-demand";
  /** If set, a fallback supplies only these methods, in place of the submission's own with the same signature. */
  replaces?: string[];
  /** The path that replaces each of these imports. */
  imports?: Record<string, string>;
}

/** The package of the submission to which a replacement file is added. */
export interface CoursePackage {
  folder: string;
  name: string;
}

export class CourseFiles {
  /** @param kitFile returns the source of a file in the kit's Go module, given its path */
  constructor(private readonly kitFile: (path: string) => string) {}

  /** Returns the kit's persister. Unless it `copies`, it shares its slices with the caller. */
  persister(into: CoursePackage, copies: boolean): PlannedFile {
    const source = this.kitFile("tester1/persister.go").replace("raftlabShares = false", `raftlabShares = ${!copies}`);
    return createFallback(into, "persister", source);
  }

  /** Returns the kit's copy of a course package, rewritten to import the other packages with `prefix`. */
  standIn(folder: string, path: string, prefix: string): SubmittedFile {
    const text = this.kitFile(path).replace(/"raftlab\//g, `"${prefix}`);
    return { name: `${folder}/stand-in-${KIT_FILE_SUFFIX}`, text: `//go:build go1.21\n\n${text}` };
  }

  /** Returns the files of package tester1, except for the persister. */
  tester(into: CoursePackage): PlannedFile[] {
    return ["annotations", "names", "clients"].map((file) =>
      createFallback(into, file, this.kitFile(`tester1/${file}.go`)),
    );
  }

  /** Returns the names that the course's tester declares in a student's package. */
  names(into: CoursePackage, kitFolder: string): PlannedFile {
    return { ...createFallback(into, "names", this.kitFile(`${kitFolder}/names.go`)), origin: "on-demand" };
  }
}

/**
 * Turns a file of the kit into a `fallback` file of the package `into`. The build constraint on its first line
 * lets it use generics, regardless of the version in the student's go.mod.
 */
function createFallback(into: CoursePackage, file: string, source: string): PlannedFile {
  const text = `//go:build go1.21\n\n${source.replace(/^package \w+/m, `package ${into.name}`)}`;
  return { name: `${into.folder}/${file}-${KIT_FILE_SUFFIX}`, text, origin: "fallback" };
}
