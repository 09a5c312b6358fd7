/**
 * The functions of raftlab/kit that scripts call. The script entry point injects their implementation
 * (cli/library/load-library.ts), so that labs, which also import the kit, stay small and can load in a browser.
 *
 * The entry point passes the code down, because no import rule could check an import by a computed path.
 *
 * The library has no global inputs. A scenario carries all that its runs need. A grading's time zone is a value too,
 * because setting `TZ` would let two calls change each other's times.
 */
import { builtPath } from "../base/outputs";
import { UsageError } from "../base/usage-error";
import type { LabPart } from "../course/lab-part";
import type { ScenarioDefinition } from "../course/scenario";
import type { TraceEvent } from "../engine/trace/event";

/** How one run ended. */
export interface RunResult {
  /**
   * `not-started` means that the run reached a `todo`. `unknown` means that there is no verdict, and never counts as a
   * pass.
   */
  verdict: "pass" | "fail" | "unknown" | "not-started";
  /** The run's name. `raftlab replay` accepts it if the scenario belongs to the course. */
  token: string;
  /** The first law or demand that the run violated. */
  violation?: { law: string; title: string; what: string; expected: string; got: string; atUs: number } | undefined;
  /** The failure as shown in a terminal, or why there is no verdict. Empty for a pass. */
  message: string;
  /** The trace: everything that happened, in order. */
  events: readonly TraceEvent[];
  /** The SHA-256 of the trace. Two runs are identical exactly when their hashes match. */
  traceHash: string;
}

/** The options of `checkHistory`. */
export interface HistoryOptions {
  /** The model, as for `raftlab check-history --model`. By default, it is detected from the operations. */
  model?: string;
  /** The maximum number of search steps per key. */
  budget?: number;
}

/** The verdict on a history. At run time, the object has all the fields of `raftlab check-history --json`. */
export interface HistoryResult {
  /** `unknown` means that the budget ran out or the history is malformed. */
  verdict: "linearizable" | "not" | "unknown";
  /** The verdict in one sentence. */
  headline: string;
  /** Details, such as the kind of anomaly or the lines that can't be parsed. */
  sentences: readonly string[];
  /** The number of operations in the history. */
  operations: number;
  /** For the verdict `not`: the key, and a small set of its operations that can't be linearized. */
  violation?: { part: string; smallest: readonly { client: string; text: string }[] } | undefined;
}

/**
 * The options of `gradeClass`. Omitted options come from those saved in the output folder, or from the course's
 * settings.
 */
export interface ClassOptions {
  /** The output folder. A later grading run resumes from it. */
  out: string;
  /** Lab parts or single tests: `["2a", "2b/backup"]`. An empty list selects the course's default lab parts. */
  labs?: readonly string[];
  /** The number of seeds per test. Defaults to the grade tier's count. */
  seeds?: number;
  /** The secret that generates the hidden seeds, or `"none"` for the public seeds. Defaults to the course's salt. */
  salt?: string;
  /** The path of a roster. */
  roster?: string;
  /** The deadline. A string has the same format as `--due`. */
  due?: Date | string;
  /**
   * The time zone for roster and `due` times that don't specify one, such as `"Europe/Berlin"`. Defaults to the
   * machine's time zone.
   */
  timeZone?: string;
  /** The percentage deducted per late day. */
  latePenalty?: number;
  /** Vouches that the files without a time were punctual, as `--on-time` does. */
  onTime?: boolean;
  /** Each submission counts as this many minutes earlier than it was. */
  graceMinutes?: number;
  /** Runs a lab part even if one that it depends on failed. */
  runAll?: boolean;
  /** Additional output formats, as for `--format`. */
  formats?: readonly string[];
  /** The number of parallel runs. */
  jobs?: number;
  /** The sandbox, as for `--sandbox`. The default is `auto`. */
  sandbox?: string;
  /** The time limit for each lab part of a submission. The default is 900. */
  timeoutSeconds?: number;
  /** Called with each message that the command would print. By default, nothing is printed. */
  onMessage?: (sentence: string) => void;
  /** Stops the grading and rejects the promise. Finished results stay in the folder. */
  signal?: AbortSignal;
}

/** The grade of one submission. The folder's `grades.json` has the details. */
export interface SubmissionGrade {
  /** The name of the submission's folder or zip. */
  submission: string;
  /**
   * The total points. Undefined if there is no grade: the machine failed, time ran out, or raftlab can't test a lab
   * part.
   */
  earned: number | undefined;
  /** The highest possible total. */
  points: number;
  /** The submission's lab parts, each with its tests. */
  labs: readonly {
    lab: string;
    status: "graded" | "not-run" | "rejected" | "fault";
    earned: number;
    points: number;
    tests: readonly { scenario: string; verdict: string; earned: number; points: number }[];
  }[];
}

/**
 * Executes one run in this process. There is no sandbox, time limit or type check, so use it only for code that you
 * trust. Concurrent calls run one at a time. Rejects with a short message if the submission doesn't compile or the test
 * is unknown.
 *
 * @param submission the folder with the submission's files
 * @param test a replay token (`2a/re-election/7`), a test's name (`2a/re-election`), or a scenario
 * @param seed defaults to the token's seed, or 1
 * @param part the lab part that supplies a scenario's service and laws: the name of one in the course, or a result of
 *   `lab`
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
 * Checks whether a history of client operations is linearizable, as `raftlab check-history` does.
 *
 * @param history the path of a file, or its contents as bytes
 */
export function checkHistory(history: string | Uint8Array, options: HistoryOptions = {}): HistoryResult {
  return library().checkHistory(history, options);
}

/**
 * Grades a class as `raftlab grade` does, writes the folder `options.out`, and returns the grades. For bad input, it
 * rejects with a short message before grading anything.
 *
 * @param submissions a folder with one subfolder or zip per submission
 */
export async function gradeClass(submissions: string, options: ClassOptions): Promise<SubmissionGrade[]> {
  return library().gradeClass(submissions, options);
}

export interface Library {
  run: typeof run;
  checkHistory: typeof checkHistory;
  gradeClass: typeof gradeClass;
}

let load: (() => Library) | undefined;

/** Sets the loader for the functions' implementation, which is loaded when a script first calls one of them. */
export function useLibrary(loader: () => Library): void {
  load = loader;
}

/**
 * The fallback for tsx, which resolves tsconfig.json's `paths` to this source and skips the entry point. Loads the
 * built kit.
 */
function loadBuiltKit(): Library {
  const manifest = "raftlab/package.json";
  let built: string;
  try {
    built = require.resolve(require.resolve(manifest).replace(/package\.json$/, builtPath("kit.js")));
  } catch (cause) {
    throw new UsageError("run, checkHistory and gradeClass work only in a course folder or a built checkout.", {
      cause,
    });
  }
  // oxlint-disable-next-line typescript/no-require-imports -- loaded only when a script needs it
  return require(built) as Library;
}

function library(): Library {
  return (load ?? loadBuiltKit)();
}
