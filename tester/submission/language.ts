/** All that the kit knows about a language beside TypeScript. Its own folders fill this in, and language-list.ts lists it. */
import type { ProtocolInterface, RoleInterface } from "../engine/realm/entries";
import type { Bootable } from "../engine/realm/mailbox";
import type { Branch, Program } from "../engine/realm/program";
import type { TraceEvent } from "../engine/trace/event";
import type { Scope } from "../settings";
import type { Compiled } from "./compiler/problem";
import type { Loan } from "./lent";
import type { Place, SubmittedFile, Taken } from "./taken";
import type { Path, Tree } from "./tree";

/** Finds a submission among files that hold none in TypeScript. */
interface Finding {
  /** The ending of its sources, with the dot. */
  ending: string;
  /** The file without which there is no submission. */
  entryFile: string;
  place(tree: Tree): Place | undefined;
  /** @throws Refusal if nothing can be graded */
  take(tree: Tree, folder: Path): Taken | undefined;
  /** Returns the folder of the whole submission, if the given one is only its main part. */
  folderAround(folder: string): string | undefined;
  /** Whether a note on the files tells their owner nothing new. */
  isRoutine(note: string): boolean;
  /** Reads the file or folder of `--replica`. Returns undefined if it isn't in this language. @throws UsageError */
  loanAt(path: string): Loan | undefined;
}

/** The program that a lab part needs. */
export interface BuildOrder {
  role: RoleInterface;
  protocol: ProtocolInterface;
  /** Variables that the program finds in its environment, beside those of every run. */
  environment?: Readonly<Record<string, string>> | undefined;
}

/** A compiler or a linker. It may write only to `scratch`, and read only that, `reads` and the system's programs. */
export interface Tool {
  line: readonly string[];
  env: Readonly<Record<string, string>>;
  reads: readonly string[];
  scratch: string;
}

export type ToolEnd = { kind: "done" } | { kind: "refused"; printed: string } | { kind: "excess"; problem: string };

/** The gate's part in one build. Every program that reads a submission runs here, in the sandbox and within the limits. */
export interface Workshop {
  /** The code is one's own, so an earlier build of it may be used again. */
  isOwn: boolean;
  /** @throws KitFault if the tool was given up, or ended by somebody else */
  run(tool: Tool): Promise<ToolEnd>;
}

interface Building {
  /** Returns the version of this machine's compiler. @throws MachineFault if it has none that works */
  version(): Promise<string>;
  /** It checks the types too. @throws KitFault if the kit or the machine is in the way */
  build(files: readonly SubmittedFile[], order: BuildOrder, workshop: Workshop): Promise<Compiled>;
  /** Returns why a program can't take the lab part with these tests, although it builds. */
  gapIn(program: Program, lab: string, tests: readonly { snapshotEvery?: number | undefined }[]): string | undefined;
  /** Returns all that a run gets of the language's own part of a program. */
  identityOf(program: Program): unknown;
  /** The files of its control program, by name. */
  control: Readonly<Record<string, string>>;
  /** Reads what a bundle needs of an unpacked compiler for Linux. Names start at `root`. @throws UsageError */
  release(root: string): { files: [name: string, content: Buffer][]; license: string };
  /** The executable files among these. */
  releasePrograms: readonly string[];
}

interface Running {
  /** @throws Error if the engine refuses the program */
  load(program: Program): Bootable;
  /** A run gets so many times the usual CPU time. */
  cpuFactor: number;
  /** An event takes so many times as much of a search's budget. */
  eventWeight: number;
  /** Seeds of each test in the quick tier. */
  quickSeeds: number;
  /** Comparing a failure with other runs ends at this share of the CPU time that the lab part's own runs took. */
  comparingShare: number;
  /** Characters of the longest trace that a failed run hands back in a suite. A replay always gets its trace. */
  traceMax: number;
  /** Its programs usually poll, so only calls make a storm. */
  polls: boolean;
  /** A replica waits until its service has taken an entry, so a slow service matters even without snapshots. */
  waitsForService: boolean;
}

interface Inspecting {
  /** Reading a server's fields costs far less than a second run, so each run of a suite does it. */
  inspectsEachRun: boolean;
  /** The functions that a program notes in place of branches, by their numbers. */
  functionsOf(program: Program): Branch[] | undefined;
  /** Adds what only this language has to say about a failure. */
  reword<T extends { law: string; what: string; expected: string }>(violation: T, events: readonly TraceEvent[]): T;
  /** The usual cause of a run that takes too much time or memory. */
  oftenRunsAway: string;
}

/** The edition of the language's course for which a submission was written. */
export interface CourseEdition {
  /** `2025 and 2026` */
  years: string;
  /** The year since which the course numbers its labs as this edition does. A lab part's scope has the numbers. */
  numbering: number;
  /** Says which of the course's labs have no tests here. */
  untaken: string;
  /** Returns why it can't take a lab part with this role and these tests. It needs no build. */
  gapIn(lab: string, role: RoleInterface, tests: readonly { snapshotEvery?: number | undefined }[]): string | undefined;
}

export interface Language<Id extends string = string> extends Finding, Building, Running, Inspecting {
  /** The stored name of its part of a program and of its version in grades. It also names its option and folder in a bundle. */
  id: Id;
  name: string;
  /** The course that its students usually take. Their commands have its scope, unless the settings name one. */
  course: { scope: Scope; title: string };
  editionOf(files: readonly SubmittedFile[]): CourseEdition;
}
