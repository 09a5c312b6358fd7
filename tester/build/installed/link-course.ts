/**
 * Links a course's labs and settings into the package's built programs, which base/linked-course.ts prepares for that.
 * Bundling each program again would take ten times as long. A linked program is still one self-contained file, as the
 * sandboxes and the graders' bundles require.
 */
import { realpathSync } from "node:fs";
import { join, sep } from "node:path";
import { build, type Plugin } from "esbuild";
import { BUILT } from "../../base/outputs";
import { SOURCE_MAP_OPTIONS } from "../../grade/course-code";
import { BUNDLING } from "../bundling";
import type { LabFiles } from "../course-sources/lab-files";
import { ADDED_IMPORT, LAB_LIST, withLabs } from "../course-sources/lab-list";
import { KIT } from "../course-sources/lab-source";
import { listImportedFiles } from "./imported-packages";

const PARAMETER = "raftlabLinkedCourse";

/** Refuses the kit's sources, because a second copy of a module wouldn't share the state of the program's copy. */
function withoutTester(root: string): Plugin {
  const tester = join(realpathSync(root), "tester") + sep;
  const errors = [{ text: `This is a file of raftlab itself. Import what you need from "${KIT}"` }];
  return {
    name: "without-tester",
    setup(build) {
      build.onResolve({ filter: /\/course\/added$/ }, ({ path }) =>
        path === ADDED_IMPORT ? { external: true } : null,
      );
      build.onLoad({ filter: /[\\/]tester[\\/]/ }, ({ path }) => (path.startsWith(tester) ? { errors } : null));
    },
  };
}

export class CourseLinker {
  /**
   * @param code declares `course`, which is a `LinkedCourse`
   * @param sourceMap a comment that maps the lines of `code`, and so those of a linked program, to the labs' files
   * @param importedFiles the files of packages that `code` was made from
   */
  private constructor(
    private readonly code: string,
    readonly sourceMap: string,
    readonly importedFiles: readonly string[],
  ) {}

  /** Bundles the labs in `root`. @throws esbuild's error if one of their files has an error */
  static async of(root: string, parts: readonly LabFiles[], settings: object, plugin: Plugin): Promise<CourseLinker> {
    const { outputFiles, metafile } = await build({
      ...BUNDLING.node,
      ...SOURCE_MAP_OPTIONS,
      entryPoints: [LAB_LIST],
      absWorkingDir: root,
      outdir: BUILT,
      external: [...BUNDLING.node.external, KIT],
      plugins: [withoutTester(root), withLabs(root, parts), plugin],
      banner: { js: "const runLabs = (require, module) => {" },
      write: false,
      metafile: true,
    });
    const { text } = outputFiles[0];
    const mapAt = text.lastIndexOf("//# sourceMappingURL=");
    const code = `${text.slice(0, mapAt)}return module.exports;
};
const course = {
  settings: ${JSON.stringify(settings)},
  loadLabs: (kit, added) =>
    runLabs((name) => ({ "${KIT}": kit, "${ADDED_IMPORT}": added })[name] ?? require(name), {}),
};`;
    return new CourseLinker(code, text.slice(mapAt), listImportedFiles(root, metafile));
  }

  /** Returns a built program with the course in it. The two get separate scopes, so that neither shadows a global. */
  link(program: string): string {
    return `((start) => { ${this.code}\nstart(course);\n})((${PARAMETER}) => {\n${program.replace(/^#!.*/, "")}\n});\n`;
  }
}

/** Whether a built file uses any labs or settings. */
export function needsCourse(program: Buffer): boolean {
  return program.includes(PARAMETER);
}
