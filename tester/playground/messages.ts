/**
 * The messages between the playground's page and its web workers. The suite worker compiles the code and runs tests or
 * hand-driven runs. It starts runner workers, which execute single runs. A test's "page" here is the HTML timeline of
 * its run.
 */
import type { Role } from "../submission/compiler/compile";
import type { Program } from "../engine/runtime/program";
import type { Inspected } from "../engine/trace/inspected";
import type { Move } from "../engine/trace/moves";
import type { TraceEvent } from "../engine/trace/event";
import type { Site } from "../explain/locate/site";
import type { FromChild, RunRequest } from "../run/child/child-messages";
import type { RunOutcome, Verdict } from "../run/outcome";
import type { SeedChoice } from "../course/tiers";
import type { FileTexts } from "./file-texts";

/** The files that the workers need. The page loads them once. */
export interface Assets {
  worker: string;
  quickjs: WebAssembly.Module;
  esbuild: WebAssembly.Module;
  /** The kit's files that the tester reads at run time, by path. */
  kit: FileTexts;
}

export interface TestRequest {
  files: FileTexts;
  lab: string;
  /** The test's name, or "" for all tests. */
  test: string;
  seeds: SeedChoice;
  edits: string;
  /** The width of the report, in characters. */
  columns: number;
}

export interface DriveRequest extends Pick<TestRequest, "files" | "lab"> {
  servers: number;
  seed: number;
  moves: readonly Move[];
  /** If set, the worker returns the run as a saved test with this title. */
  title?: string;
}

/** The result of a hand-driven run. If the run was saved as a test, `file` is set and `events` is empty. */
export type DriveResult =
  | { problem: string }
  | { outcome: RunOutcome; events: TraceEvent[]; states: Inspected[]; file?: { path: string; text: string } };

/** A message from the page to the suite worker. `assets` is sent once, before the others. */
export type ToSuite =
  | { kind: "assets"; assets: Assets }
  | { kind: "test"; asked: TestRequest }
  /** Asks for the page of one of the latest tests. */
  | { kind: "page"; name: string }
  /** Each `drive` request gets one reply, in order. */
  | { kind: "drive"; asked: DriveRequest };

export interface ListedTest {
  name: string;
  title: string;
}

/** One test's line in the results. `title` is the name of the failed run, if that isn't the test's own. */
export interface TestRow extends ListedTest {
  verdict: Verdict | "not-run";
  /** What the tests of one group have in common, such as the rule that they break. It is "" for a pass. */
  cause: string;
  /** A few words after the title. */
  note: string;
  /** Set if the run has a page. */
  hasPage?: boolean;
  /** The details of a result without a page, with ANSI colors, or "". */
  report: string;
}

export type MarkedLine = Pick<Site, "file" | "line" | "isUnmarked">;

/** The summary of a suite. There is none if the submission doesn't compile. */
export interface SuiteSummary {
  role: Role;
  /** How many tests passed. */
  status: string;
  /** A line with the points, and then lines with remarks, such as how long the runs took. */
  summary: string;
  /** The runs that count toward a verdict. */
  runs: readonly Pick<RunOutcome, "token" | "traceHash">[];
}

export type FromSuite =
  /** Compile errors or an error in the tester, with ANSI colors. */
  | { kind: "text"; text: string }
  | { kind: "warnings"; text: string }
  | { kind: "tests"; tests: readonly ListedTest[] }
  | { kind: "result"; row: TestRow }
  /** Names the test that the student should look at first. Its page follows, if it has one. */
  | { kind: "first"; name: string }
  | { kind: "progress"; done: number; total: number }
  /** A test's page, and the line that its code frame marks. */
  | { kind: "page"; name: string; token: string; page: string; site?: MarkedLine | undefined }
  | { kind: "end"; ran?: SuiteSummary | undefined };

export interface FromDriver {
  kind: "driven";
  driven: DriveResult;
}

/** A message to a runner worker. Send `load` before a program's runs. The replies are the same as a child process's. */
export type ToRunner =
  | { kind: "load"; program: Program; inside: string; quickjs: WebAssembly.Module }
  /** `isEndless` is set if the run has been played before, and ended in an endless loop. */
  | { kind: "run"; request: RunRequest; isEndless: boolean };

export type FromRunner = Extract<FromChild, { kind: "reply" | "fault" }>;
