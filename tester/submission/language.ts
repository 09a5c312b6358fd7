/**
 * The interface for a language other than TypeScript. tester/load-languages.ts registers the implementations. Such a
 * submission was written for another course: it fills in that course's skeleton (its starter code), and may include
 * that course's own tester.
 *
 * One type lists all that a language must provide, so no code compares a language's name. Its id is stored in programs
 * and grades. TypeScript has no entry, because its compiler needs esbuild, which a run's child process must not load.
 *
 * Another language would also need changes in two places: `raftlab merge` must compare each language's version, and
 * Gradescope's shell scripts set up each language by name.
 */
import type { ProtocolInterface, RoleInterface } from "../engine/runtime/entries";
import type { Bootable } from "../engine/runtime/mailbox";
import type { Program } from "../engine/runtime/program";
import type { TraceEvent } from "../engine/trace/event";
import type { Scope } from "../settings";
import type { Compiled, Problem } from "./compiler/problem";
import type { SubstituteReplica } from "./substitute-file";
import type { SourceLocation, SubmittedFile, FileSelection } from "./file-selection";
import type { Path, Tree } from "./tree";

/** Finds a submission in this language among files that contain no TypeScript submission. */
interface LanguageFinding {
  /** The extension of source files, including the dot. */
  ending: string;
  /** The file that identifies a submission. */
  entryFile: string;
  /** Finds the folder that holds a submission in this language, if there is one. */
  place(tree: Tree): SourceLocation | undefined;
  /**
   * Selects the submission's files from a folder.
   *
   * @throws Refusal if nothing can be graded
   */
  take(tree: Tree, folder: Path): FileSelection | undefined;
  /** Whether a selected file belongs to the course's tester. The build uses only what the student has added to it. */
  isCourseFile(file: SubmittedFile): boolean;
  /** Returns a sentence for a grade about the course's files that the build replaces. */
  replacedIn(files: readonly SubmittedFile[]): string;
  /** Returns the folder of the whole submission, if the given folder is only its main package. */
  folderAround(folder: string): string | undefined;
  /** Reads the file or folder of `--replica`. Returns undefined if it isn't in this language. @throws UsageError */
  substituteReplicaAt(path: string): SubstituteReplica | undefined;
}

export interface BuildRequest {
  role: RoleInterface;
  protocol: ProtocolInterface;
  /** Extra environment variables for the program, in addition to those of every run. */
  environment?: Readonly<Record<string, string>> | undefined;
  /** Whether the program reports its branches and probes. Such a program only repeats a run, and is never graded. */
  isInstrumented?: boolean | undefined;
}

/** What a test needs from a submission's skeleton. */
export interface TestNeeds {
  changesVoters?: boolean | undefined;
  snapshotEvery?: number | undefined;
  maxRaftState?: number | undefined;
  faults?: readonly string[] | undefined;
}

/**
 * A compiler or linker command. It may write only to `scratch`, and read only `scratch`, `reads` and the system's
 * programs.
 */
export interface Tool {
  /** The program and its arguments. */
  line: readonly string[];
  env: Readonly<Record<string, string>>;
  reads: readonly string[];
  scratch: string;
}

/** How a tool ended: it succeeded, it rejected the code and printed why, or it exceeded a resource limit. */
export type ToolEnd = { kind: "done" } | { kind: "refused"; printed: string } | { kind: "excess"; problem: Problem };

/**
 * Runs the tools of one build. Every program that reads a submission runs through it, sandboxed and with resource
 * limits.
 */
export interface ToolRunner {
  /** Whether the code is the user's own, in which case a cached build may be reused. */
  isOwn: boolean;
  /** @throws KitError if the tool was aborted, or killed by another process */
  run(tool: Tool): Promise<ToolEnd>;
}

interface Building {
  /** Returns the version of this machine's compiler. @throws MachineError if there is no working compiler */
  version(): Promise<string>;
  /** The file in which a course records its compiler's version. */
  versionFile: string;
  /** Reads that file in a folder, by default the course's or the handout's. @throws UsageError if it is invalid */
  recordedVersion(root?: string): string | undefined;
  /** The dev container feature that installs the compiler. It has the option `version`. */
  containerFeature: string;
  /** Compiles and type-checks a submission. @throws KitError if the kit or the machine prevents the build */
  build(files: readonly SubmittedFile[], request: BuildRequest, runner: ToolRunner): Promise<Compiled>;
  /** Returns why a program that builds still can't be graded with these tests, or undefined if it can. */
  gapIn(program: Program, tests: readonly TestNeeds[]): string | undefined;
  /** Returns all language-specific data of a program that can affect a run or its grade. */
  identityOf(program: Program): unknown;
  /** The files of the language's control program, which checks that a machine can grade. Keyed by name. */
  control: Readonly<Record<string, string>>;
  /**
   * Reads the files that a bundle needs from an unpacked compiler for Linux. Names are relative to `root`. @throws
   * UsageError
   */
  release(root: string): { files: [name: string, content: Buffer][]; license: string; version: string };
  /** The files of a release that must be executable. */
  releasePrograms: readonly string[];
}

interface LanguageRunning {
  /** @throws Error if the engine rejects the program */
  load(program: Program): Bootable;
  /** The factor by which a run's CPU time limit is multiplied. */
  cpuFactor: number;
  /**
   * The cost of one event, relative to TypeScript. It scales the budgets of walks and of the seeds that a lab part gets
   * in addition after a failure.
   */
  eventWeight: number;
  /**
   * The number of seeds that a test gets in the quick tier, unless it runs until it has reached the states that it
   * aims for.
   */
  quickSeeds: number;
  /** The time limit for shrinking a failure, as a fraction of the CPU time that the lab part's own runs took. */
  shrinkingShare: number;
  /**
   * The maximum length, in characters, of the trace that a failed run returns in a suite. A replay always returns its
   * trace.
   */
  traceMax: number;
  /** Whether the tester can stall (delay) one thread of a server in this language. See `Mailbox.chooseStall`. */
  hasThreads?: boolean;
}

/** What the search for a failure's line needs to know about a language's source text. */
export interface Syntax {
  /** Returns where the condition starts and ends in the first line of a branch or a loop. */
  conditionIn(line: string): [start: number, end: number] | undefined;
}

/** The fields of a violation that a language reads or changes. */
export interface RewordableViolation {
  law: string;
  /** The number of the event at which the law was violated. */
  n: number;
  /** Three texts of the report: what happened, what was expected, and what often causes it. */
  what: string;
  expected: string;
  often: string;
  error?: { text: string } | undefined;
  isInDoubt?: true | undefined;
}

/** What failure reports need in order to speak of code in this language. */
interface Inspecting {
  syntax: Syntax;
  /** Adds language-specific details to a violation. */
  reword<T extends RewordableViolation>(violation: T, events: readonly TraceEvent[]): T;
  /**
   * Gives the methods in a message the names that they have in this language.
   *
   * @param method a method that the message names by a bare word
   */
  withOwnNames: (text: string, method?: string) => string;
  /** Spells a name of the starter, such as `KVServer.kill`, as this language's skeletons do. */
  spell: (code: string) => string;
  /** Why a submission gets no grade if a violation that costs points has `isInDoubt`. */
  doubt: string;
  /** The usual cause of a run that takes too much time or memory. */
  runawayCause: string;
  /** What the kit can't check in this language. A student is told once for each lab part, when it first passes. */
  reminder: string;
}

/** The edition of the language's course for which a submission was written. */
export interface CourseEdition {
  /** The course and its years, such as `MIT 6.824 of 2020`. */
  title: string;
  /**
   * The first year in which the course numbered its labs as this edition does. A lab part's scope lists the numbers.
   */
  numbering: number | undefined;
  /** A message that lists the course's unsupported labs. */
  untaken: string;
  /**
   * Returns why a lab part with this role and these tests can't be graded in this edition, if it can't. It needs no
   * build.
   */
  gapIn(role: RoleInterface, tests: readonly TestNeeds[]): string | undefined;
}

export interface Language<Id extends string = string> extends LanguageFinding, Building, LanguageRunning, Inspecting {
  /**
   * The language's key in programs and grades, and the name of its command-line option and of its folder in a bundle.
   */
  id: Id;
  name: string;
  /**
   * The course that students of this language usually take. Its `scope` is their default, unless the settings give
   * another.
   */
  course: { scope: Scope; title: string };
  editionOf(files: readonly SubmittedFile[]): CourseEdition;
}
