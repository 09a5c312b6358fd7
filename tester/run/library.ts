/**
 * The functions of raftlab/kit that scripts call. A script's entry hands in their code (cli/library/load-library.ts), so
 * labs, which import the kit, stay small and also load in a browser.
 */
import { builtPath } from "../base/outputs";
import { UsageError } from "../base/usage-error";
import type { LabPart } from "../course/lab-part";
import type { ScenarioDefinition } from "../course/scenario";
import type { TraceEvent } from "../engine/trace/event";

/** How one run ended. */
export interface RunResult {
  /** `not-started` means that the run met a `todo`. `unknown` means that there is no verdict, and never counts as a pass. */
  verdict: "pass" | "fail" | "unknown" | "not-started";
  /** Names the run. `raftlab replay` takes it if the scenario is one of the course's. */
  token: string;
  /** The law or the demand that was broken first. */
  violation?: { law: string; title: string; what: string; expected: string; got: string; atUs: number } | undefined;
  /** The failure as a terminal shows it, or why there is no verdict. It is empty for a pass. */
  message: string;
  /** The trace: everything that happened, in order. */
  events: readonly TraceEvent[];
  /** The SHA-256 of the trace. Two runs were the same exactly when their hashes are. */
  traceHash: string;
}

/** The options of `checkHistory`. */
export interface HistoryOptions {
  /** A model of `raftlab check-history --model`. By default it is told from the operations. */
  model?: string;
  /** The most steps that the search may take for each key. */
  budget?: number;
}

/** The verdict on a history. At run time it has all fields of `raftlab check-history --json`. */
export interface HistoryResult {
  /** `unknown` means that the budget ran out, or that the history can't be understood. */
  verdict: "linearizable" | "not" | "unknown";
  /** The verdict in one sentence. */
  headline: string;
  /** Further sentences, such as the kind of anomaly or the lines that can't be read. */
  sentences: readonly string[];
  /** The number of operations in the history. */
  operations: number;
  /** For `not`: the key, and a few of its operations that no order explains. */
  violation?: { part: string; smallest: readonly { client: string; text: string }[] } | undefined;
}

/** The options of `gradeClass`. The folder's memory and the course's settings supply those that are left out. */
export interface ClassOptions {
  /** The folder for the grades. A later grading continues there. */
  out: string;
  /** Lab parts or single tests: `["2a", "2b/backup"]`. */
  labs?: readonly string[];
  /** The number of seeds for each test. The default is that of the grade tier. */
  seeds?: number;
  /** The secret from which hidden seeds are drawn. */
  salt?: string;
  /** With `fraction`, a test earns the share of its seeds that pass. */
  credit?: "all" | "fraction";
  /** The most points of a lab part that breaks a law of safety, or fails an audit or a walk. */
  safetyCap?: number | "none";
  /** The path of a roster. */
  roster?: string;
  /** The deadline. A string is read as `--due` reads it. */
  due?: Date | string;
  /** The zone of the times that name none, in the roster and in `due`: `"Europe/Berlin"`. The default is the machine's. */
  timeZone?: string;
  /** The percentage that each late day costs. */
  latePenalty?: number;
  /** Further output formats, as `--format` names them. */
  formats?: readonly string[];
  /** How many runs go on at once. */
  jobs?: number;
  /** The sandbox, as `--sandbox` takes it. The default is `auto`. */
  sandbox?: string;
  /** The time for each lab part of a submission. The default is 900. */
  timeoutSeconds?: number;
  /** Hears each sentence that the command would print. By default nothing is printed. */
  onMessage?: (sentence: string) => void;
  /** Stops the grading. The folder keeps what is done, and the promise rejects. */
  signal?: AbortSignal;
}

/** The grade of one submission. The folder's `grades.json` has the details. */
export interface SubmissionGrade {
  /** The name of its folder or zip. */
  submission: string;
  /** The total. It is undefined if there is no grade yet, because the machine or a time limit may be the cause. */
  earned: number | undefined;
  /** The highest possible total. */
  points: number;
  /** Its lab parts, each with its tests. */
  labs: readonly {
    lab: string;
    status: "graded" | "not-run" | "rejected" | "fault";
    earned: number;
    points: number;
    tests: readonly { scenario: string; verdict: string; earned: number; points: number }[];
  }[];
}

/**
 * Plays one run in this process. There is no sandbox, no time limit and no type check, so use it for code that you trust.
 * Calls take turns. It rejects with one sentence if the submission doesn't compile or the test is unknown.
 * @param submission the folder with the submission's files
 * @param test a replay token (`2a/re-election/7`), a test's name (`2a/re-election`), or a scenario
 * @param seed by default the token's seed, or 1
 * @param part the lab part whose service and laws a scenario gets: the name of one of the course's, or a value of `lab`
 */
export async function run(
  submission: string,
  test: string | ScenarioDefinition,
  seed?: number,
  part?: string | LabPart,
): Promise<RunResult> {
  return library().run(submission, test, seed, part);
}

/**
 * Judges whether a history of clients' operations is linearizable, as `raftlab check-history` does.
 * @param history the path of a file, or its contents as bytes
 */
export function checkHistory(history: string | Uint8Array, options: HistoryOptions = {}): HistoryResult {
  return library().checkHistory(history, options);
}

/**
 * Grades a class as `raftlab grade` does, writes the folder `options.out`, and returns the grades. It rejects with one sentence
 * for bad input, before anything is graded.
 * @param submissions a folder that holds a folder or a zip for each submission
 */
export async function gradeClass(submissions: string, options: ClassOptions): Promise<SubmissionGrade[]> {
  return library().gradeClass(submissions, options);
}

/** What the built file exports. */
export interface Library {
  run: typeof run;
  checkHistory: typeof checkHistory;
  gradeClass: typeof gradeClass;
}

let load: (() => Library) | undefined;

/** Says where the functions' code comes from. It is loaded when a script first calls one of them. */
export function useLibrary(loader: () => Library): void {
  load = loader;
}

/** tsx follows the `paths` of tsconfig.json to this source, past the script's entry. The built raftlab/kit then stands in. */
function builtKit(): Library {
  const manifest = "raftlab/package.json";
  let built: string;
  try {
    built = require.resolve(require.resolve(manifest).replace(/package\.json$/, builtPath("kit.js")));
  } catch (cause) {
    throw new UsageError("run, checkHistory and gradeClass are for scripts in a course folder or a built checkout.", {
      cause,
    });
  }
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- loaded only when a script needs it
  return require(built) as Library;
}

function library(): Library {
  return (load ?? builtKit)();
}
