import type { Code } from "../../engine/runtime/program";
import type { TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import type { RunReport } from "../../explain/run-report";
import type { Problem } from "../../run/result";
import type { CodeContext } from "../code-context";

/** A run for which a timeline page is built. */
export interface DrawnRun {
  runReport: RunReport;
  events: readonly TraceEvent[];
  /** The replicas' fields, if the run was inspected. */
  states?: readonly Inspected[] | undefined;
  /** The source code whose lines the page may show. */
  code?: Code | undefined;
  /**
   * Set for a grader's page. It has no whole files, and names a test's file by its path in the handout. It has no
   * command either, since the student and the staff both read it, and need different ones.
   */
  omitsFiles?: boolean | undefined;
  /** HTML for the top bar, which says who may see the page. */
  audienceTag?: string | undefined;
  codeContext?: CodeContext | undefined;
  /** The type check's warnings. */
  warnings?: readonly Problem[] | undefined;
  /** The submission's folder, as the user typed it. */
  impl: string;
}
