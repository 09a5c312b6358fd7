/** Plans the build of a Go submission: its packages in dependency order, with the files that the kit adds. */
import { posix } from "node:path";
import type { Problem } from "../compiler/problem";
import { isLent } from "../lent";
import type { SubmittedFile } from "../taken";
import { MINOR_MIN } from "./constraints";
import { watchedChannels } from "./constructors";
import { ADDED, CourseFiles, declaredIn, type CoursePackage } from "./course-files";
import { editionOf, raftFolderIn, type Edition, type GoTarget } from "./edition";
import { embedPatternsIn, isEmbedded } from "./embeds";
import { isCoursePackage, lacksSnapshots } from "./gaps";
import { announcedCounters } from "./build/id-counters";
import { pollingFunctions, loopsIn } from "./loops";
import { COURSE_PREFIX, mainFile, serviceFiles } from "./main-package";
import { foldersFor, GO_MOD, languageIn } from "./module";
import { API_FOLDER, GIVEN_FILES, importedBy, KV_FOLDER, moduleIn, NAMES_FOLDERS, TESTER_FOLDER } from "./packages";
import { PERSISTER_GLUE, persisterChanges } from "./persister";
import { expectedTypes } from "./registrations";
import {
  changed,
  goroutinesIn,
  LIBRARY_STAND_INS,
  libraryStandIns,
  namedValues,
  replaced,
  startedNames,
  type Change,
} from "./rewrite";
import type { GoService } from "./service-table";
import { importsOf, packageOf, tokensOf, type Token } from "./tokens";

export interface GoPackage {
  /** The import path. */
  path: string;
  files: SubmittedFile[];
  /** The files that each `//go:embed` pattern of the package matches. */
  embedded?: [pattern: string, files: SubmittedFile[]][];
}

export interface GoPlan {
  /** Each package comes after those that it imports. The last is the kit's package main. */
  packages: GoPackage[];
  standard: string[];
  /** The minor language version in go.mod, if there is one. It determines the semantics of loop variables and timers. */
  language: number | undefined;
  /** The submission's files that are in the packages. */
  used: SubmittedFile[];
  /** The first line of each loop, keyed by `file:line`. */
  loops: Record<string, string>;
  problems: Problem[];
  /** Why the kit can't build this submission. It completes the sentence "raftlab …". */
  gap?: string;
  lacksSnapshots?: boolean;
}

/** The planner's access to the kit and the Go toolchain. */
export interface GoWorld {
  /** Returns the text of a file in the kit's own module. */
  kitFile(path: string): string;
  isStandard(path: string): boolean;
  /** If true, only imports are rewritten. If such a build compiles and the normal one doesn't, the kit is at fault. */
  isPlain?: boolean;
}

const RULE = "a submission may import only Go's standard library, the course's packages and its own packages";

/** Forbidden directives, which could reach into the runtime or the host. */
const REFUSED = /^\s*(\/\/go:(?:linkname|wasmimport|wasmexport|cgo_\w+))\b/;

const LOOP_MAX = 100;

/** Pins the Go version of the course's Raft, so that a student's go.mod can't change its behavior. It keeps the line numbers. */
const LENT_HEAD = `//go:build go1.${MINOR_MIN}\n//line :1:1\n`;

const COUNTERS = { computes: "raftlabCompute", polls: "raftlabPoll" } as const;

class Planner {
  readonly plan: GoPlan;
  private readonly goMod: string | undefined;
  private readonly raft: string;
  private readonly edition: Edition;
  /** The names of the functions that `go` statements start, in any package. */
  private readonly started: ReadonlySet<string>;
  /** The functions that read the clock or shared state. */
  private readonly looking: ReadonlySet<string>;
  private readonly begun = new Set<string>();
  private readonly course: CourseFiles;

  constructor(
    private readonly files: readonly SubmittedFile[],
    private readonly isService: boolean,
    private readonly world: GoWorld,
  ) {
    const goMod = files.find(({ name }) => name === GO_MOD);
    this.course = new CourseFiles(files, (path) => world.kitFile(path));
    this.raft = raftFolderIn(files);
    this.edition = editionOf(files);
    const tokens = files.filter(({ name }) => name.endsWith(".go")).map(({ text }) => tokensOf(text));
    this.started = new Set(tokens.flatMap(startedNames));
    this.looking = pollingFunctions(tokens);
    this.goMod = goMod?.text;
    const language = languageIn(this.goMod);
    this.plan = { packages: [], standard: [], language, used: goMod ? [goMod] : [], loops: {}, problems: [] };
  }

  /** Returns the folder of one of the course's other packages. */
  private besideRaft(name: string): string {
    return posix.join(posix.dirname(this.raft), name);
  }

  /** The inverse of {@link besideRaft}. */
  private fromRaft(folder: string): string {
    return posix.relative(`/${posix.dirname(this.raft)}`, `/${folder}`);
  }

  /** The stand-in for package raftapi. In 2025, a service returns its Raft through an interface that has a Kill method. */
  private get apiStandIn(): string {
    const hasKill = this.isService && [...declaredIn(this.filesIn(this.raft))].some((name) => name.endsWith(".Kill"));
    return hasKill ? `${API_FOLDER}/killable` : API_FOLDER;
  }

  private get persisterFolder(): string {
    return this.edition === 2025 ? this.besideRaft(TESTER_FOLDER) : this.raft;
  }

  private filesIn(folder: string): SubmittedFile[] {
    return this.files.filter(({ name }) => posix.dirname(name) === folder && name.endsWith(".go"));
  }

  addRaft(): void {
    if (!this.addNeeded(this.raft)) return;
    this.plan.lacksSnapshots = lacksSnapshots(this.filesIn(this.raft));
    const isVariadic = this.filesIn(this.raft).some(({ text }) => /^func\s+Make\s*\([^)]*\.\.\.[\w*]/m.test(text));
    const make = isVariadic ? "realm.Variadic(raft.Make)" : "raft.Make";
    this.addMain([], `realm.Raft(${make}, disk.RaftlabPersister(), boot)`);
  }

  addKeyValue(): void {
    const folder = this.besideRaft(KV_FOLDER);
    if (!this.addNeeded(this.raft) || !this.addNeeded(folder)) return;
    const server = "realm.KVServer(kvraft.StartKVServer(boot.Peers, boot.Me, disk.RaftlabPersister(), boot.Limit))";
    const clerk = "realm.NewClerk = func(ends []*labrpc.ClientEnd) realm.Clerk { return kvraft.MakeClerk(ends) }";
    this.addMain([`kvraft "submission/${folder}"`, '"raftlab/labrpc"'], server, clerk);
  }

  addService(table: GoService): void {
    const declares = (folder: string, name: string): boolean =>
      declaredIn(this.filesIn(this.besideRaft(folder))).has(name);
    const files = serviceFiles(table, declares);
    this.course.noteWords(files);
    this.plan.packages.push({ path: "main", files: files.map((file) => this.withImports(file)) });
  }

  /** Adds a package that the lab requires. Returns whether the submission has it. */
  private addNeeded(folder: string): boolean {
    const isThere = this.filesIn(folder).length > 0 || GIVEN_FILES.has(this.fromRaft(folder));
    if (isThere || folder === this.persisterFolder) this.addPackage(folder);
    else if (!this.begun.has(folder)) this.plan.problems.push({ text: `The submission has no package ${folder}.` });
    this.begun.add(folder);
    return isThere;
  }

  private addMain(imports: readonly string[], server: string, more = ""): void {
    const raft = `"submission/${this.raft}"`;
    const all = ['"raftlab/realm"', `raft ${raft}`, `disk "submission/${this.persisterFolder}"`, ...imports];
    const init = `_ = raft.Make\nrealm.NewServer = func(boot realm.Boot) any { return ${server} }\n${more}`;
    this.plan.packages.push({ path: "main", files: [mainFile(all, init)] });
  }

  /** Rewrites the imports of one of the kit's own files, and adds the imported packages to the plan. */
  private withImports({ name, text }: SubmittedFile): SubmittedFile {
    const changes = importsOf(tokensOf(text)).flatMap((token) => {
      const path = token.text.slice(1, -1);
      if (this.world.isStandard(path)) this.plan.standard.push(path);
      if (!path.startsWith(COURSE_PREFIX)) return [];
      const folder = this.besideRaft(path.slice(COURSE_PREFIX.length));
      this.addNeeded(folder);
      return [replaced(token, `"submission/${folder}"`)];
    });
    return { name, text: changed(text, changes) };
  }

  private addPackage(folder: string): void {
    if (this.begun.has(folder)) return;
    this.begun.add(folder);
    const own = this.filesIn(folder);
    const given = own.length === 0 ? GIVEN_FILES.get(this.fromRaft(folder)) : undefined;
    if (given !== undefined) {
      const files = [this.withImports(this.course.standIn(folder, given, COURSE_PREFIX))];
      return void this.plan.packages.push({ path: `submission/${folder}`, files });
    }
    const declared = declaredIn(own);
    const loops = { count: 0 };
    const files = own.map(({ name, text }) => ({
      name,
      text: (isLent(text) ? LENT_HEAD : "") + this.rewritten(name, text.replace(/^\ufeff/, ""), loops, declared),
    }));
    const name = own.length === 0 ? "tester" : packageOf(tokensOf(own[0].text.replace(/^\ufeff/, ""))) || "raft";
    const glue = glueOf(name, this.world.isPlain ? undefined : loops.count);
    files.push(
      { name: `${folder}/${ADDED}`, text: glue + (folder === this.persisterFolder ? PERSISTER_GLUE : "") },
      ...this.timeZones(folder, name),
      ...this.courseFiles({ folder, name, declared }),
    );
    this.plan.used.push(...own);
    this.plan.packages.push({ path: `submission/${folder}`, files, embedded: this.embeddedIn(folder) });
  }

  /** Embeds the time zone database, which a laptop has but a module lacks. Only a package that loads a time zone gets it. */
  private timeZones(folder: string, name: string): SubmittedFile[] {
    if (!this.filesIn(folder).some(({ text }) => text.includes("LoadLocation"))) return [];
    this.plan.standard.push("time/tzdata");
    return [{ name: `${folder}/zones-${ADDED}`, text: `package ${name}\nimport _ "time/tzdata"\n` }];
  }

  private embeddedIn(folder: string): NonNullable<GoPackage["embedded"]> {
    const inside = this.files.filter(({ name }) => name.startsWith(`${folder}/`) && !name.endsWith(".go"));
    const patterns = this.filesIn(folder).flatMap(({ text }) => embedPatternsIn(text));
    return patterns.flatMap((pattern) => {
      const found = inside.filter(({ name }) => isEmbedded(pattern, name.slice(folder.length + 1)));
      this.plan.used.push(...found.filter((file) => !this.plan.used.includes(file)));
      // The compiler reports a pattern that matches no file.
      return found.length === 0 ? [] : [[pattern, found]];
    });
  }

  private courseFiles(into: CoursePackage): SubmittedFile[] {
    const { course } = this;
    const names = into.folder === this.raft ? "raft" : NAMES_FOLDERS.get(this.fromRaft(into.folder));
    return [
      ...(into.folder === this.persisterFolder ? course.persister(into, this.edition === 2020) : []),
      ...(into.folder === this.besideRaft(TESTER_FOLDER) ? course.tester(into) : []),
      ...(names === undefined ? [] : course.names(into, names)),
    ];
  }

  private rewritten(file: string, source: string, loops: { count: number }, declared: ReadonlySet<string>): string {
    const tokens = tokensOf(source);
    const lines = source.split("\n");
    for (const [i, line] of lines.entries()) {
      const directive = REFUSED.exec(line)?.[1];
      if (directive !== undefined)
        this.plan.problems.push({ file, line: i + 1, text: `uses ${directive}, which isn't allowed in a submission` });
    }
    const imports = importsOf(tokens).flatMap((path) => this.importChanges(file, path));
    if (this.world.isPlain) return changed(source, imports);
    const counts = loopsIn(tokens, this.looking).map(({ start, kind }) => {
      if (!isLent(source)) this.plan.loops[`${file}:${start.line}`] = lines[start.line - 1].trim().slice(0, LOOP_MAX);
      const call = kind === "counted" ? "raftlabTurn();" : `${COUNTERS[kind]}(${loops.count++});`;
      return replaced(start, start.text === "goto" ? `${call} goto ` : `{ ${call}`);
    });
    const begins = goroutinesIn(tokens, this.started).map((brace) => replaced(brace, "{ raftlabBegin();"));
    const { changes, ending } = libraryStandIns(tokens);
    const saves = posix.dirname(file) === this.persisterFolder ? persisterChanges(tokens) : [];
    const watches = this.isService && posix.dirname(file) === this.raft ? watchedChannels(tokens) : [];
    const all = [...imports, ...counts, ...begins, ...saves, ...watches, ...namedValues(tokens), ...changes];
    const counters = this.edition === 2025 ? announcedCounters(tokens, declared) : "";
    return changed(source, all) + ending + expectedTypes(tokens, declared) + counters;
  }

  private importChanges(file: string, token: Token): Change[] {
    const path = token.text.slice(1, -1);
    const imported = importedBy(path, posix.dirname(file), moduleIn(this.goMod));
    if (imported.kind === "stand-in" && imported.name === TESTER_FOLDER) {
      this.addPackage(this.besideRaft(TESTER_FOLDER));
      return [replaced(token, `"submission/${this.besideRaft(TESTER_FOLDER)}"`)];
    }
    if (imported.kind === "stand-in") return [replaced(token, `"raftlab/${imported.name}"`)];
    if (imported.kind === "standard" && this.world.isStandard(path)) {
      this.plan.standard.push(path);
      return [];
    }
    const folder = foldersFor(path, posix.dirname(file), this.goMod).find(
      (each) => this.filesIn(each).length > 0 || GIVEN_FILES.has(this.fromRaft(each)),
    );
    if (folder !== undefined) {
      this.addPackage(folder);
      // A package is still unfinished at this point only if it imports the current one, directly or indirectly.
      if (!this.plan.packages.some((each) => each.path === `submission/${folder}`))
        this.plan.problems.push({ file, line: token.line, text: `imports "${path}", which creates an import cycle` });
      return [replaced(token, `"submission/${folder}"`)];
    }
    if (imported.kind === "own" && imported.folder === API_FOLDER)
      return [replaced(token, `"raftlab/${this.apiStandIn}"`)];
    const why = imported.kind === "own" ? ", which doesn't exist" : `; ${RULE}`;
    if (imported.kind === "own" && isCoursePackage(imported.folder))
      this.plan.gap ??= `lacks the course's package ${imported.folder}, which ${file}:${token.line} imports`;
    else this.plan.problems.push({ file, line: token.line, text: `imports ${JSON.stringify(path)}${why}` });
    return [];
  }
}

/**
 * Returns the Go helper functions that the rewritten files call. A plain build passes no `loops` and needs no helpers. The first
 * line lets the file use generics, regardless of the version in go.mod.
 */
function glueOf(name: string, loops: number | undefined): string {
  const head = `//go:build go1.21
package ${name}
import raftlabRealm "raftlab/realm"
var _ raftlabRealm.Boot
`;
  if (loops === undefined) return head;
  const standIns = [...new Set(LIBRARY_STAND_INS.values())].map((each) => `var raftlab${each} = raftlabRealm.${each}`);
  return `${head}var raftlabLoops [${loops + 1}]raftlabRealm.Loop
func raftlabExpect(values ...any) { raftlabRealm.Expect(values) }
func raftlabWatch(channel any) { raftlabRealm.Watch(channel) }
func raftlabCounter(pointer any) { raftlabRealm.Counter(pointer) }
func raftlabBegin() { raftlabRealm.Begin() }
func raftlabTurn() { raftlabRealm.Turn() }
func raftlabCompute(loop int) { raftlabRealm.Compute(&raftlabLoops[loop]) }
func raftlabPoll(loop int) { raftlabRealm.Poll(&raftlabLoops[loop]) }
${standIns.join("\n")}
`;
}

export function planOf(files: readonly SubmittedFile[], target: GoTarget, world: GoWorld): GoPlan {
  const planner = new Planner(files, target !== "raft", world);
  if (target === "raft") planner.addRaft();
  else if (target === "kv") planner.addKeyValue();
  else planner.addService(target);
  return { ...planner.plan, standard: [...new Set(planner.plan.standard)].sort() };
}
