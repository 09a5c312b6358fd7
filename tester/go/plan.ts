/**
 * Plans the build of a Go submission: its packages in dependency order, with the files that the kit adds. The planner
 * starts at the packages that the lab requires, and follows their imports. A skeleton is the starter code of one
 * edition of a course.
 */
import { posix } from "node:path";
import type { BuildWarning } from "../engine/runtime/program";
import type { GoService } from "../submission/language-list";
import type { Problem } from "../submission/compiler/problem";
import type { SubmittedFile } from "../submission/file-selection";
import { KIT_FILE_SUFFIX, CourseFiles, type CoursePackage, type PlannedFile } from "./course-files";
import { findRaftFolder, detectSkeleton, type GoTarget } from "./edition";
import { embedPatternsIn, isEmbedded } from "./embeds";
import { isCoursePackage } from "./gaps";
import { generateGlue } from "./glue";
import { declaredIn, parseHeader } from "./header";
import { COURSE_PREFIX, generateRaftMain, generateServiceFiles, generateStoreMain } from "./main-package";
import { findCandidateFolders, GO_MOD, parseLanguageVersion } from "./module";
import { declares, hasCourseFields, type Mention, type GoFileSummary } from "./file-summary";
import { PERSISTER_READS, restoredWarnings } from "./originals";
import {
  API_FOLDER,
  GIVEN_FILES,
  classifyImport,
  isCourseFile,
  KV_FOLDER,
  parseModuleName,
  NAMES_FOLDERS,
  PERSISTER_FILE,
  TESTER_FOLDER,
  type Imported,
} from "./packages";
import { withOwnMethods } from "./service-table";
import type { Skeleton } from "./skeletons/skeleton";

export interface GoPackage {
  /** The import path. */
  path: string;
  files: PlannedFile[];
  isRaft?: boolean;
  hasPersister?: boolean;
  /** The files that each `//go:embed` pattern of the package matches. */
  embedded?: [pattern: string, files: SubmittedFile[]][];
}

/** A place where a submission uses a name, a package or a syntax that this Go may lack. */
export interface Use {
  file: string;
  line: number;
  name: string;
}

export interface GoPlan {
  /** Each package comes after those that it imports. The last is the kit's package main. */
  packages: GoPackage[];
  // The standard packages that the build imports.
  standard: string[];
  /**
   * The minor language version in go.mod, if there is one. It determines the semantics of loop variables and timers.
   */
  language: number | undefined;
  isService: boolean;
  /** The submission's Go files that are in the packages. */
  sources: GoFileSummary[];
  /** The submission's other files that the build uses: go.mod and the embedded files. */
  data: SubmittedFile[];
  // The student's errors that planning has found, such as a missing package or a forbidden import.
  problems: Problem[];
  /** The changes to the course's files that the build undoes. */
  warnings: BuildWarning[];
  /** The imports that this Go's standard library lacks, but that a newer one may have. */
  unknown: Use[];
  /**
   * The names that `go test` would find but the build lacks: those declared in the submitted tester and test files, and
   * the import paths of missing course packages.
   */
  testerNames: string[];
  /** Why the kit can't build this submission. It completes the sentence "raftlab …". */
  gap?: string;
  skeleton: Skeleton;
}

/** The planner's access to the kit and the Go toolchain. */
export interface GoWorld {
  /** Returns the text of a file in the kit's own module. */
  kitFile(path: string): string;
  isStandard(path: string): boolean;
  mayBecomeStandard(path: string): boolean;
}

const IMPORT_RULE = "a submission may import only Go's standard library, the course's packages and its own packages";

/** Forbidden directives, which could reach into the runtime or the host. */
const FORBIDDEN_DIRECTIVE = /^\/\/go:(linkname|wasmimport|wasmexport|cgo_)/;

/** Whether a file is a persister that can't be connected to the simulated disk. The kit's persister replaces it. */
function isReplaced(file: GoFileSummary): boolean {
  const isPersister = declares([file], "Persister") || posix.basename(posix.dirname(file.name)) === TESTER_FOLDER;
  return posix.basename(file.name) === PERSISTER_FILE && isPersister && !hasCourseFields(file);
}

class Planner {
  readonly plan: GoPlan;
  private readonly goMod: string | undefined;
  private readonly raftFolder: string;
  private readonly visited = new Set<string>();
  private readonly course: CourseFiles;

  constructor(
    private readonly files: readonly SubmittedFile[],
    private readonly sources: readonly GoFileSummary[],
    isService: boolean,
    private readonly world: GoWorld,
  ) {
    const goMod = files.find(({ name }) => name === GO_MOD);
    this.course = new CourseFiles((path) => world.kitFile(path));
    this.raftFolder = findRaftFolder(files);
    this.goMod = goMod?.text;
    const language = parseLanguageVersion(this.goMod);
    this.plan = {
      packages: [],
      standard: [],
      language,
      isService,
      sources: [],
      data: goMod ? [goMod] : [],
      problems: [],
      warnings: [],
      unknown: [],
      testerNames: files.filter(isCourseFile).flatMap(({ text }) => declaredIn(text)),
      skeleton: detectSkeleton(files),
    };
  }

  /** Returns the folder of one of the course's other packages. */
  private besideRaft(name: string): string {
    return posix.join(posix.dirname(this.raftFolder), name);
  }

  /** The inverse of {@link besideRaft}. */
  private fromRaft(folder: string): string {
    return posix.relative(`/${posix.dirname(this.raftFolder)}`, `/${folder}`);
  }

  /** Up to 2025, all servers share one process, so a Raft has a Kill method. */
  private get raftHasKill(): boolean {
    return this.filesIn(this.raftFolder).some(({ declared }) => declared.some((name) => name.endsWith(".Kill")));
  }

  /**
   * The stand-in for package raftapi. In 2025, a service returns its Raft through an interface that has a Kill method.
   */
  private get apiStandIn(): string {
    return this.plan.isService && this.raftHasKill ? `${API_FOLDER}/killable` : API_FOLDER;
  }

  private get persisterFolder(): string | undefined {
    const { persister } = this.plan.skeleton;
    return persister && (persister.folder === undefined ? this.raftFolder : this.besideRaft(persister.folder));
  }

  private filesIn(folder: string): GoFileSummary[] {
    return this.sources.filter((file) => posix.dirname(file.name) === folder && !isReplaced(file));
  }

  addRaft(): void {
    if (!this.addRequired(this.raftFolder)) return;
    const folders = { raft: this.raftFolder, disk: this.persisterFolder };
    this.addMain([generateRaftMain(this.plan.skeleton, folders, this.filesIn(this.raftFolder))]);
  }

  addKeyValue(): void {
    const folders = { raft: this.raftFolder, disk: this.persisterFolder, kvraft: this.besideRaft(KV_FOLDER) };
    if (this.addRequired(this.raftFolder) && this.addRequired(folders.kvraft))
      this.addMain([generateStoreMain(this.plan.skeleton, folders)]);
  }

  /** Adds the packages of a service, given the lab's table of its Go constructors, methods and fields. */
  addService(table: GoService): void {
    const filesIn = (folder: string): GoFileSummary[] => this.filesIn(this.besideRaft(folder));
    const named = withOwnMethods(table, filesIn);
    // A string is the reason why the kit can't recognize one of the service's RPCs.
    if (typeof named === "string") {
      this.plan.gap ??= named;
      return;
    }
    const submitted = {
      declares: (folder: string, name: string) => declares(filesIn(folder), name),
      serversShareGlobals: this.raftHasKill,
    };
    this.addMain(generateServiceFiles(named, submitted));
  }

  /** Adds a package that the lab requires. Returns whether the submission has it. */
  private addRequired(folder: string): boolean {
    const isSubmitted = this.filesIn(folder).length > 0 || GIVEN_FILES.has(this.fromRaft(folder));
    if (isSubmitted || folder === this.persisterFolder) this.addPackage(folder);
    else if (!this.visited.has(folder)) this.plan.problems.push({ text: `The submission has no package ${folder}.` });
    this.visited.add(folder);
    return isSubmitted;
  }

  private addMain(files: readonly SubmittedFile[]): void {
    const planned = files.map((file) => this.withImports(file));
    this.plan.packages.push({ path: "main", files: planned });
  }

  /** Redirects the imports of one of the kit's own files, and adds the imported packages to the plan. */
  private withImports(file: SubmittedFile): PlannedFile {
    const imports: Record<string, string> = {};
    for (const { path } of parseHeader(file.text).imports) {
      if (this.world.isStandard(path)) this.plan.standard.push(path);
      if (!path.startsWith(COURSE_PREFIX)) continue;
      const folder = this.besideRaft(path.slice(COURSE_PREFIX.length));
      this.addRequired(folder);
      imports[path] = `submission/${folder}`;
    }
    return { ...file, origin: "kit", imports };
  }

  /**
   * Adds a package to the plan, after the packages that it imports. If the submission lacks one of the course's
   * packages, the kit's version is used.
   */
  private addPackage(folder: string): void {
    if (this.visited.has(folder)) return;
    this.visited.add(folder);
    const own = this.filesIn(folder);
    const given = own.length === 0 ? GIVEN_FILES.get(this.fromRaft(folder)) : undefined;
    if (given !== undefined) {
      const files = [this.withImports(this.course.standIn(folder, given, COURSE_PREFIX))];
      this.plan.packages.push({ path: `submission/${folder}`, files });
      return;
    }
    // The only package that can be without files here is the persister's, which the kit then supplies.
    const name = own.length === 0 ? "tester" : own[0].package || "raft";
    const isRaft = folder === this.raftFolder;
    const hasPersister = folder === this.persisterFolder;
    const files: PlannedFile[] = [
      ...own.map((file) => this.planSubmittedFile(file)),
      { name: `${folder}/${KIT_FILE_SUFFIX}`, text: generateGlue({ name, hasPersister }), origin: "kit" },
      ...this.timeZones(folder, name),
      ...this.courseFiles({ folder, name }),
    ];
    this.plan.sources.push(...own);
    this.warnOfRestored(own, files);
    const embedded = this.embeddedIn(folder);
    this.plan.packages.push({ path: `submission/${folder}`, files, isRaft, hasPersister, embedded });
  }

  /**
   * Warns about each changed declaration of the course that the build restores. A method is restored only if one of the
   * `planned` files replaces it.
   */
  private warnOfRestored(own: readonly GoFileSummary[], planned: readonly PlannedFile[]): void {
    const methods = planned.flatMap(({ replaces = [] }) => replaces);
    const isRestored = ({ text }: Mention): boolean => !text.includes(".") || methods.includes(text);
    for (const { name, changed } of own) this.plan.warnings.push(...restoredWarnings(name, changed.filter(isRestored)));
  }

  /**
   * Embeds the time zone database, which a laptop has but a module lacks. Only a package that loads a time zone gets
   * it.
   */
  private timeZones(folder: string, name: string): PlannedFile[] {
    if (!this.filesIn(folder).some(({ text }) => text.includes("LoadLocation"))) return [];
    this.plan.standard.push("time/tzdata");
    return [
      { name: `${folder}/zones-${KIT_FILE_SUFFIX}`, text: `package ${name}\nimport _ "time/tzdata"\n`, origin: "kit" },
    ];
  }

  private embeddedIn(folder: string): NonNullable<GoPackage["embedded"]> {
    const inside = this.files.filter(({ name }) => name.startsWith(`${folder}/`) && !name.endsWith(".go"));
    const patterns = this.filesIn(folder).flatMap(({ text }) => embedPatternsIn(text));
    return patterns.flatMap((pattern) => {
      const found = inside.filter(({ name }) => isEmbedded(pattern, name.slice(folder.length + 1)));
      this.plan.data.push(...found.filter((file) => !this.plan.data.includes(file)));
      // The compiler reports a pattern that matches no file.
      return found.length === 0 ? [] : [[pattern, found]];
    });
  }

  /**
   * Returns the kit's replacements for the course's files in this package: the persister, the tester's helpers, and the
   * names that the course's tests declare.
   */
  private courseFiles(into: CoursePackage): PlannedFile[] {
    const { course } = this;
    const names = into.folder === this.raftFolder ? "raft" : NAMES_FOLDERS.get(this.fromRaft(into.folder));
    return [
      ...(into.folder === this.persisterFolder ? this.persister(into) : []),
      ...(into.folder === this.besideRaft(TESTER_FOLDER) ? course.tester(into) : []),
      ...(names === undefined ? [] : [course.names(into, names)]),
    ];
  }

  /**
   * Returns the kit's persister, or the course's original methods to replace those in the student's own, because the
   * courses grade with their original file.
   */
  private persister(into: CoursePackage): PlannedFile[] {
    const { saves, copies } = this.plan.skeleton.persister!;
    const own = this.filesIn(into.folder).find((file) => declares([file], "Persister"));
    if (own === undefined) return [this.course.persister(into, copies)];
    if (!hasCourseFields(own)) return [];
    // Under another module name, MIT's edition of 2023 may be mistaken for an older one.
    const hasSaves = saves.some((method) => own.declared.includes(`Persister.${method}`));
    const replaces = [...(hasSaves ? saves : ["Save"]), ...PERSISTER_READS].map((method) => `Persister.${method}`);
    // Other courses mix MIT's editions, so the submitted file is the best clue to whether its original copies the
    // slices.
    return [{ ...this.course.persister(into, /\breturn clone\(/.test(own.text)), replaces }];
  }

  private planSubmittedFile({ name, text, directives, imports }: GoFileSummary): PlannedFile {
    for (const { text: directive, line } of directives.filter((each) => FORBIDDEN_DIRECTIVE.test(each.text)))
      this.plan.problems.push({ file: name, line, text: `uses ${directive}, which isn't allowed in a submission` });
    const paths = imports.map((each): [string, string] => [each.text, this.resolveImport(name, each)]);
    return { name, text, origin: "submission", imports: Object.fromEntries(paths) };
  }

  /** Adds an imported package to the plan, and returns its path in the build. */
  private resolveImport(file: string, { text: path, line }: Mention): string {
    const imported = classifyImport(path, posix.dirname(file), parseModuleName(this.goMod));
    if (imported.kind === "stand-in" && imported.name === TESTER_FOLDER) {
      this.addPackage(this.besideRaft(TESTER_FOLDER));
      return `submission/${this.besideRaft(TESTER_FOLDER)}`;
    }
    if (imported.kind === "stand-in") return `raftlab/${imported.name}`;
    if (imported.kind === "standard" && this.world.isStandard(path)) {
      this.plan.standard.push(path);
      return path;
    }
    const folder = findCandidateFolders(path, posix.dirname(file), this.goMod).find(
      (each) => this.filesIn(each).length > 0 || GIVEN_FILES.has(this.fromRaft(each)),
    );
    if (folder !== undefined) {
      this.addPackage(folder);
      // A package is still unfinished at this point only if it imports the current one, directly or indirectly.
      if (!this.plan.packages.some((each) => each.path === `submission/${folder}`))
        this.plan.problems.push({ file, line, text: `imports "${path}", which creates an import cycle` });
      return `submission/${folder}`;
    }
    if (imported.kind === "own" && posix.basename(imported.folder) === API_FOLDER) return `raftlab/${this.apiStandIn}`;
    this.recordMissingImport(file, { text: path, line }, imported);
    return path;
  }

  /** Records an import that the build can't resolve, as the fault of the kit, the machine or the student. */
  private recordMissingImport(file: string, { text: path, line }: Mention, imported: Imported): void {
    const why = imported.kind === "own" ? ", which doesn't exist" : `; ${IMPORT_RULE}`;
    if (imported.kind === "own" && isCoursePackage(imported.folder)) this.plan.testerNames.push(path);
    else if (imported.kind === "outside")
      this.plan.gap ??= `can't download the package ${JSON.stringify(path)}, which ${file}:${line} imports`;
    else if (imported.kind === "standard" && this.world.mayBecomeStandard(path))
      this.plan.unknown.push({ file, line, name: `the package ${path}` });
    else this.plan.problems.push({ file, line, text: `imports ${JSON.stringify(path)}${why}` });
  }
}

/** @param sources the summaries of the Go files among `files` */
export function planBuild(
  files: readonly SubmittedFile[],
  sources: readonly GoFileSummary[],
  target: GoTarget,
  world: GoWorld,
): GoPlan {
  const planner = new Planner(files, sources, target !== "raft", world);
  if (target === "raft") planner.addRaft();
  else if (target === "kv") planner.addKeyValue();
  else planner.addService(target);
  return { ...planner.plan, standard: [...new Set(planner.plan.standard)].sort() };
}
